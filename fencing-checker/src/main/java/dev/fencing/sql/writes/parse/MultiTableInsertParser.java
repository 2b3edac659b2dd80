package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Range;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.writes.Write;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Parses Oracle's {@code INSERT ALL WHEN … THEN INTO a … INTO b … SELECT …} as one insert per table. All inserts share
 * the source query.
 */
final class MultiTableInsertParser {

    private final ParseContext context;
    private final TokenCursor code;
    private final Range query;

    /** Maps each column name of the source query to the expression that it selects. */
    private final Map<String, Tokens> selected = new HashMap<>();

    private final Query parsed;

    private MultiTableInsertParser(ParseContext context, Range query) {
        this.context = context;
        this.code = context.code();
        this.query = query;
        this.parsed = Query.of(code.part(query));
        parsed.first().items().forEach(item -> item.name().ifPresent(name -> selected.putIfAbsent(name, item.value())));
    }

    /** Adds the writes of the INSERT at {@code verb}. Returns false if it names no table. */
    static boolean parse(ParseContext context, int verb, int end) {
        Range query = new Range(context.code().find(verb, end, "SELECT"), end);
        return new MultiTableInsertParser(context, query).parseIntoClauses(verb + 1);
    }

    private boolean parseIntoClauses(int from) {
        boolean found = false;
        for (int i = from; i < query.from(); i = code.next(i)) {
            Optional<TargetNameParser.Found> table =
                    code.is(i, "INTO") ? TargetNameParser.at(code, i + 1) : Optional.empty();
            if (table.isPresent()) {
                parseIntoClause(i, table.get());
                found = true;
            }
        }
        return found;
    }

    private void parseIntoClause(int into, TargetNameParser.Found table) {
        Optional<List<String>> columns = code.columnList(table.end());
        int at = columns.isPresent() ? code.next(table.end()) : table.end();
        Write.Source source = code.is(at, "VALUES") && code.closing(at + 1) > 0
                ? new Write.Source.Query(
                        code.part(query),
                        resolveColumns(code.split(at + 2, code.closing(at + 1))),
                        InsertSourceParser.tables(context, parsed.first()),
                        true)
                : InsertSourceParser.parse(context, query);
        context.add(new Write.Insert(
                code.part(into, query.to()),
                context.writeScope(),
                context.target(table, Optional.empty()),
                columns,
                source,
                new Write.OnExisting.Fails()));
    }

    /** Replaces each value that names a column of the source query with that column's expression. */
    private List<Tokens> resolveColumns(List<Tokens> values) {
        return values.stream()
                .map(value -> {
                    if (value.size() != 1 || !value.get(0).isName()) {
                        return value;
                    }
                    // In a UNION, each branch may select a different value for the column. Use the whole query as the
                    // value, which the proofs do not accept as an epoch.
                    return parsed.hasSetOperator()
                            ? code.part(query)
                            : selected.getOrDefault(value.get(0).lowerCase(), value);
                })
                .toList();
    }
}
