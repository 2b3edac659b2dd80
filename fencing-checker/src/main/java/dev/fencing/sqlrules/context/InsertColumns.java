package dev.fencing.sqlrules.context;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.schema.Column;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.schema.Table;
import dev.fencing.sql.syntax.lex.Lexer;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.TableReference;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Adds the column list to an INSERT that has none, if the schema knows the table's columns. */
public final class InsertColumns {

    private InsertColumns() {}

    public static Write.ToTable resolve(Write.ToTable write, Schema schema, Dialect dialect) {
        if (!(write instanceof Write.Insert insert)
                || insert.columns().isPresent()
                || !(insert.target().name() instanceof Target.Name.Known known)) {
            return write;
        }
        Optional<List<String>> columns = columns(known.table(), schema);
        if (columns.isEmpty()) {
            return write;
        }
        if (insert.source() instanceof Write.Source.Values values) {
            // The rows may have fewer values than the table has columns. They then fill the first columns, and the
            // remaining columns get their defaults.
            int most = values.rows().stream().mapToInt(List::size).max().orElse(0);
            int fewest = values.rows().stream().mapToInt(List::size).min().orElse(0);
            return most == fewest && most <= columns.get().size()
                    ? withColumns(insert, columns.get().subList(0, most), values)
                    : write;
        }
        Write.Source.Query query = (Write.Source.Query) insert.source();
        if (!query.items().isEmpty()) {
            return query.items().size() <= columns.get().size()
                    ? withColumns(insert, columns.get().subList(0, query.items().size()), query)
                    : write;
        }
        return expandStar(query, schema, dialect)
                .filter(expanded -> expanded.items().size() <= columns.get().size())
                .<Write.ToTable>map(expanded -> withColumns(
                        insert, columns.get().subList(0, expanded.items().size()), expanded))
                .orElse(write);
    }

    private static Write.Insert withColumns(Write.Insert insert, List<String> columns, Write.Source source) {
        return new Write.Insert(
                insert.at(),
                insert.writeScope(),
                insert.target(),
                Optional.of(List.copyOf(columns)),
                source,
                insert.onExisting());
    }

    /** Replaces the star in {@code SELECT * FROM table} with the table's columns. */
    private static Optional<Write.Source.Query> expandStar(Write.Source.Query query, Schema schema, Dialect dialect) {
        Tokens tokens = query.query();
        boolean star = tokens.is(0, "SELECT") && tokens.is(1, "*") && (tokens.is(2, "FROM") || tokens.is(2, "INTO"));
        List<TableReference> from = query.from();
        if (!star
                || from.size() != 1
                || from.get(0).name().isEmpty()
                || from.get(0).query().isPresent()) {
            return Optional.empty();
        }
        return columns(from.get(0).name().get(), schema)
                .filter(names -> !names.isEmpty() && names.stream().allMatch(InsertColumns::needsNoQuotes))
                .map(names -> expanded(query, names, dialect));
    }

    private static Write.Source.Query expanded(Write.Source.Query query, List<String> names, Dialect dialect) {
        Tokens tokens = query.query();
        Token star = tokens.get(1);
        SqlText text = SqlText.builder()
                .append(tokens.text().slice(tokens.start(), star.start()))
                .appendAt(String.join(", ", names), tokens.text().sourceOffset(star.start()))
                .append(tokens.text().slice(star.end(), tokens.end()))
                .build();
        Tokens expanded = Lexer.tokens(text, dialect);
        List<Tokens> items = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            items.add(expanded.part(1 + 2 * i, 2 + 2 * i));
        }
        return new Write.Source.Query(expanded, items, query.from());
    }

    private static boolean needsNoQuotes(String name) {
        return name.chars().allMatch(c -> c == '_' || Character.isLetterOrDigit(c))
                && !Character.isDigit(name.charAt(0));
    }

    private static Optional<List<String>> columns(TableName name, Schema schema) {
        List<Table> tables = schema.tables(name);
        return tables.size() == 1 && tables.get(0).columnsKnown()
                ? Optional.of(tables.get(0).columns().stream().map(Column::name).toList())
                : Optional.empty();
    }
}
