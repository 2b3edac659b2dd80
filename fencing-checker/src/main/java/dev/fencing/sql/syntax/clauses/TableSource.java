package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Tokens;
import java.util.List;
import java.util.Optional;

/**
 * One table, subquery or function in a FROM clause.
 *
 * @param tokens the source with its alias and hints, without its join condition
 * @param name the name of a table or function
 * @param body the content of the parentheses: a subquery, a function's arguments or a nested join
 * @param alias in lower case
 * @param columns the column list that renames the source's columns, in lower case; empty if there is none
 * @param members the sources of a join in parentheses
 */
public record TableSource(
        Kind kind,
        Tokens tokens,
        Optional<ObjectName> name,
        Tokens body,
        Optional<String> alias,
        List<String> columns,
        Join join,
        List<TableSource> members) {

    public TableSource {
        columns = List.copyOf(columns);
        members = List.copyOf(members);
    }

    /** What an item of a FROM clause is. */
    public enum Kind {
        /** A table, view or common table expression. */
        TABLE,
        /** A subquery in parentheses. Parse its {@code body} with {@link Query#of}. */
        SUBQUERY,
        FUNCTION,
        /** A table variable of SQL Server, as in {@code FROM @rows}. */
        VARIABLE,
        /** A join in parentheses. It has no members if it is empty or nested deeper than {@link Limit#JOIN_DEPTH}. */
        JOIN,
        /** Unknown syntax, up to the next comma or join. */
        OPAQUE
    }

    /**
     * Whether token index {@code at} starts Oracle's {@code TABLE (SELECT …)}, which reads a nested table. Old code
     * spells it {@code THE (SELECT …)}.
     */
    public static boolean isCollection(TokenCursor code, int at) {
        return code.isAny(at, "TABLE", "THE") && code.closing(at + 1) > 0 && code.is(at + 2, "SELECT");
    }

    /** Returns the table's name; empty if this is not a table, or part of its name is computed at run time. */
    public Optional<ObjectName> table() {
        return name.filter(known -> kind == Kind.TABLE && known.pattern().isEmpty());
    }

    /**
     * Returns the name by which the query refers to this FROM item, in lower case: its alias, or else its table's name.
     */
    public Optional<String> exposedName() {
        return alias.or(() -> table().map(ObjectName::name));
    }

    /**
     * Whether the table or subquery has one of the words as a hint, such as {@code UPDLOCK} in {@code t WITH
     * (UPDLOCK)}. An alias with the same spelling does not count.
     */
    public boolean hasHint(String... words) {
        TokenCursor code = TokenCursor.of(tokens);
        int from = code.rangeOf(kind == Kind.TABLE ? name.orElseThrow().tokens() : body)
                .to();
        for (int i = from; i < code.size(); i++) {
            boolean isAlias = code.enclosing(i) < 0 && !code.is(i - 1, "WITH");
            if (code.isAny(i, words) && !isAlias) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the source has a clause such as {@code FOR SYSTEM_TIME}. The FOR of MySQL's index hints, as in {@code USE
     * INDEX FOR JOIN (…)}, is not one.
     */
    public boolean mayReadOldVersions() {
        TokenCursor code = TokenCursor.of(tokens);
        int clause =
                code.findFirst(0, code.size(), i -> code.is(i, "FOR") && !code.isAny(i + 1, "JOIN", "ORDER", "GROUP"));
        return clause < code.size();
    }
}
