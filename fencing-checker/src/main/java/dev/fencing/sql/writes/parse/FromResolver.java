package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Limit;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.FromClause;
import dev.fencing.sql.syntax.clauses.Join;
import dev.fencing.sql.syntax.clauses.ObjectName;
import dev.fencing.sql.syntax.clauses.TableSource;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.clauses.WithClause.CommonTable;
import dev.fencing.sql.writes.TableReference;
import dev.fencing.sql.writes.parse.JoinedTables.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Resolves the sources of a parsed FROM clause to tables, common table expressions and derived columns.
 *
 * @param depth the number of enclosing derived tables
 */
record FromResolver(ParseContext context, Map<String, CommonTable> ctes, int depth) {

    /**
     * Resolves the tables of the clause, stopping at the first syntax that the FROM parser does not know. That may be
     * the next clause of the write, such as SQL Server's OUTPUT.
     */
    JoinedTables resolve(FromClause clause) {
        Tokens unknown = clause.items().stream()
                .filter(source -> source.kind() == TableSource.Kind.OPAQUE)
                .map(TableSource::tokens)
                .findFirst()
                .orElseGet(() -> clause.tokens()
                        .part(clause.tokens().size(), clause.tokens().size()));
        return new JoinedTables(
                items(clause.items()), context.code().rangeOf(unknown).from());
    }

    private List<Item> items(List<TableSource> sources) {
        List<Item> items = new ArrayList<>();
        int chain = 0;
        for (int i = 0; i < sources.size() && sources.get(i).kind() != TableSource.Kind.OPAQUE; i++) {
            TableSource source = sources.get(i);
            chain += source.join().type() == Join.Type.NONE ? 1 : 0;
            if (source.kind() == TableSource.Kind.JOIN
                    && source.members().isEmpty()
                    && !source.body().isEmpty()) {
                context.exceeds(Limit.JOIN_DEPTH);
            }
            List<Tokens> conditions =
                    new ArrayList<>(source.join().on().stream().toList());
            // Rewrite USING only for the first join. In a JOIN b ON … JOIN c USING (id), the column id may belong to a
            // or to b.
            if (!source.join().using().isEmpty()
                    && i > 0
                    && sources.get(i - 1).join().type() == Join.Type.NONE) {
                conditions.addAll(equalities(sources.get(i - 1), source));
            }
            Optional<TargetNameParser.Found> table = table(source);
            items.add(new Item(source, table, chain, conditions, items(source.members()), reference(source, table)));
        }
        return items;
    }

    private Optional<TargetNameParser.Found> table(TableSource source) {
        TokenCursor code = context.code();
        int start = code.rangeOf(source.tokens()).from();
        if (RemoteTables.isAt(code, start)) {
            return RemoteTables.at(code, start);
        }
        return source.name()
                .filter(name -> source.kind() == TableSource.Kind.TABLE)
                .map(name -> TargetNameParser.of(code, name));
    }

    /**
     * Rewrites {@code a JOIN b USING (id)} as the condition {@code a.id = b.id}, whose tokens have the source position
     * of {@code id}.
     */
    private List<Tokens> equalities(TableSource left, TableSource right) {
        if (left.exposedName().isEmpty() || right.exposedName().isEmpty()) {
            return List.of();
        }
        TokenCursor code = context.code();
        int open = code.rangeOf(right.tokens()).to() + 1;
        List<Tokens> equalities = new ArrayList<>();
        for (Tokens column : code.split(open + 1, code.closing(open))) {
            if (column.size() == 1 && column.get(0).isName()) {
                int at = column.start();
                Token dot = new Token(TokenKind.SYMBOL, at, at, ".");
                equalities.add(column.standingFor(List.of(
                        new Token(
                                TokenKind.QUOTED_NAME,
                                at,
                                at,
                                left.exposedName().get()),
                        dot,
                        column.get(0),
                        new Token(TokenKind.SYMBOL, at, at, "="),
                        new Token(
                                TokenKind.QUOTED_NAME,
                                at,
                                at,
                                right.exposedName().get()),
                        dot,
                        column.get(0))));
            }
        }
        return equalities;
    }

    private TableReference reference(TableSource source, Optional<TargetNameParser.Found> table) {
        if (source.kind() == TableSource.Kind.SUBQUERY) {
            return derived(source.alias(), source.body(), source.columns());
        }
        Optional<CommonTable> cte =
                table.flatMap(TargetNameParser.Found::simple).map(ctes::get);
        if (cte.isPresent()) {
            List<String> columns = source.columns().isEmpty() ? cte.get().columns() : source.columns();
            return derived(source.exposedName(), cte.get().query(), columns);
        }
        if (table.isPresent()) {
            return new TableReference(table.get().known(), source.alias(), Optional.empty(), List.of());
        }
        List<TableReference.Column> columns = switch (source.kind()) {
            case FUNCTION -> TableFunctions.columns(source);
            case VARIABLE ->
                List.of(TableFunctions.wildcardColumn(source.tokens().part(0, 1)));
            default -> List.of();
        };
        // A table function without an alias is referred to by its own name, as in json_each.value.
        Optional<String> function =
                columns.isEmpty() ? Optional.empty() : source.name().map(ObjectName::name);
        return new TableReference(Optional.empty(), source.alias().or(() -> function), Optional.empty(), columns);
    }

    private TableReference derived(Optional<String> alias, Tokens query, List<String> columns) {
        return new TableReference(
                Optional.empty(),
                alias,
                Optional.of(query),
                new DerivedColumns(context, ctes, depth).of(query, columns));
    }
}
