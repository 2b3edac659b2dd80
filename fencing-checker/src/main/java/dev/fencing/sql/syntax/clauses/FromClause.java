package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The tables of a FROM clause, of {@code DELETE … USING}, or of a MySQL multi-table UPDATE.
 *
 * @param tokens the clause without its keyword
 * @param items the tables, subqueries and functions in order; a join in parentheses is one item
 */
public record FromClause(Tokens tokens, List<TableSource> items) {

    public FromClause {
        items = List.copyOf(items);
    }

    /**
     * Parses a FROM clause without its keyword. Unknown syntax becomes a source of kind
     * {@link TableSource.Kind#OPAQUE}, and parsing resumes at the next comma or join.
     */
    public static FromClause of(Tokens clause) {
        TokenCursor code = TokenCursor.of(clause);
        return new FromClause(code.tokens(), new FromParser(code, 0).parse());
    }

    public boolean isEmpty() {
        return tokens.isEmpty();
    }

    /**
     * Returns all tables, subqueries and functions of the clause as a flat list. A join in parentheses is replaced by
     * the sources inside it.
     */
    public List<TableSource> sources() {
        List<TableSource> sources = new ArrayList<>();
        flatten(items, sources);
        return sources;
    }

    private static void flatten(List<TableSource> items, List<TableSource> into) {
        for (TableSource item : items) {
            if (item.members().isEmpty()) {
                into.add(item);
            } else {
                flatten(item.members(), into);
            }
        }
    }

    /**
     * Whether the parser understood the whole FROM clause, so that {@link #sources()} lists everything that it reads.
     */
    public boolean isComplete() {
        return sources().stream()
                .noneMatch(
                        source -> source.kind() == TableSource.Kind.OPAQUE || source.kind() == TableSource.Kind.JOIN);
    }

    /**
     * Returns the clause's only table, subquery or function; empty if there are several, or part of the clause was not
     * understood.
     */
    public Optional<TableSource> onlySource() {
        List<TableSource> sources = sources();
        return sources.size() == 1 && isComplete() ? Optional.of(sources.get(0)) : Optional.empty();
    }

    /**
     * Returns the table, subquery or function that a qualifier refers to, such as the {@code i} of {@code i.sku}. The
     * qualifier must be in lower case.
     */
    public Optional<TableSource> named(String qualifier) {
        return sources().stream()
                .filter(source -> source.exposedName().equals(Optional.of(qualifier)))
                .findFirst();
    }
}
