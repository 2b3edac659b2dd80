package dev.fencing.sql.writes.parse;

import dev.fencing.sql.syntax.clauses.Keywords;
import dev.fencing.sql.syntax.clauses.ObjectName;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.writes.Target;
import java.util.Optional;

/**
 * Skips a placeholder for a row limit between a verb and its table, as in {@code UPDATE ${top} jobs j SET} or
 * {@code DELETE ${top} FROM jobs}.
 *
 * <p>A placeholder in that position may also be the table name, as in <code>UPDATE ${table} j SET</code>. It is
 * therefore skipped only if what follows must be the table, and cannot be an alias.
 */
record LeadingPlaceholder(TokenCursor code, int end) {

    /** Returns the index of the target table, skipping placeholders at {@code at} that cannot be the table. */
    static int skip(ParseContext context, int at, int end) {
        LeadingPlaceholder parser = new LeadingPlaceholder(context.code(), end);
        int table = at;
        while (parser.isSeparatePlaceholder(table)) {
            table++;
        }
        return table > at && parser.isTable(context, table) ? table : at;
    }

    private boolean isSeparatePlaceholder(int at) {
        return at + 1 < end && ObjectName.isPlaceholder(code, at) && !code.touches(at, at + 1);
    }

    private boolean isTable(ParseContext context, int at) {
        if (code.is(at, "FROM")) {
            return isOnlyTable(context, at + 1);
        }
        Optional<TargetNameParser.Found> name = TargetNameParser.at(code, at);
        if (name.isEmpty() || name.get().end() > end) {
            return false;
        }
        if (name.get().simple().isEmpty()) {
            // A qualified name, or one that contains a placeholder, cannot be an alias.
            return !(name.get().name() instanceof Target.Name.Partial partial)
                    || !partial.prefix().isEmpty()
                    || !partial.middle().isEmpty()
                    || !partial.suffix().isEmpty();
        }
        if (code.is(at, "AS") || Keywords.tableAlias(code, at, end).isEmpty()) {
            return false;
        }
        int next = name.get().end();
        boolean hasAlias = Keywords.tableAlias(code, next, end).isPresent();
        return hasAlias || isAliasInFromClause(context, name.get().simple().get(), next);
    }

    /**
     * Whether the FROM clause has exactly one table, and no placeholder is used as a table elsewhere. Then <code>
     * DELETE ${x} FROM jobs</code> deletes from {@code jobs}, whatever <code>${x}</code> is.
     */
    private boolean isOnlyTable(ParseContext context, int from) {
        int tablesEnd = tablesEnd(from);
        JoinedTables tables = context.from(from, tablesEnd);
        return tables.items().size() == 1
                && tables.items().get(0).table().isPresent()
                && !hasQualifyingPlaceholder(tablesEnd);
    }

    /** Whether the FROM clause defines the name as an alias, as in SQL Server's {@code UPDATE j SET … FROM jobs j}. */
    private boolean isAliasInFromClause(ParseContext context, String alias, int next) {
        int set = code.indexOf(next, end, "SET");
        int from = set < 0 ? -1 : code.indexOf(set, end, "FROM");
        return from >= 0
                && context.from(from + 1, tablesEnd(from + 1)).named(alias).isPresent();
    }

    private int tablesEnd(int from) {
        return code.find(from, end, "WHERE");
    }

    /** Whether a placeholder qualifies a column, as in {@code ${table}.id}, and therefore names a table. */
    private boolean hasQualifyingPlaceholder(int from) {
        for (int i = from; i + 1 < end; i++) {
            if (ObjectName.isPlaceholder(code, i) && code.is(i + 1, ".") && code.touches(i, i + 1)) {
                return true;
            }
        }
        return false;
    }
}
