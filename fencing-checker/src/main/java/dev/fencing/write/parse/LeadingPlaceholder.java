package dev.fencing.write.parse;

import dev.fencing.sql.syntax.Keywords;
import dev.fencing.sql.syntax.ObjectName;
import dev.fencing.sql.syntax.TokenCursor;
import dev.fencing.write.Target;
import java.util.Optional;

/**
 * A placeholder between a verb and its table, where some dialects limit a statement: {@code UPDATE ${top} jobs j SET},
 * {@code DELETE ${top} FROM jobs}.
 *
 * <p>It stands for the table itself unless what follows can only be the table.
 */
final class LeadingPlaceholder {

    private final TokenCursor code;
    private final int end;

    private LeadingPlaceholder(TokenCursor code, int end) {
        this.code = code;
        this.end = end;
    }

    /** Where the table of an UPDATE or DELETE is, if nothing but placeholders may stand between it and {@code at}. */
    static int skip(ParseContext reading, int at, int end) {
        LeadingPlaceholder reader = new LeadingPlaceholder(reading.code(), end);
        int table = at;
        while (reader.standsApart(table)) {
            table++;
        }
        return table > at && reader.isTable(reading, table) ? table : at;
    }

    private boolean standsApart(int at) {
        return at + 1 < end && ObjectName.isPlaceholder(code, at) && !code.touches(at, at + 1);
    }

    private boolean isTable(ParseContext reading, int at) {
        if (code.is(at, "FROM")) {
            return isOnlyTable(reading, at + 1);
        }
        Optional<TableNames.Found> name = TableNames.at(code, at);
        if (name.isEmpty() || name.get().end() > end) {
            return false;
        }
        if (name.get().simple().isEmpty()) {
            // An alias is one word, with no hole and no full stop.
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
        return hasAlias || isAliasBehind(reading, name.get().simple().get(), next);
    }

    /** {@code DELETE x FROM jobs}: whatever {@code x} is, it can only name the one table there is. */
    private boolean isOnlyTable(ParseContext reading, int from) {
        int behind = tablesEnd(from);
        JoinedTables tables = reading.from(from, behind);
        return tables.items().size() == 1
                && tables.items().get(0).table().isPresent()
                && !hasQualifyingPlaceholder(behind);
    }

    /** SQL Server's {@code UPDATE j SET … FROM jobs j}. */
    private boolean isAliasBehind(ParseContext reading, String alias, int next) {
        int set = code.indexOf(next, end, "SET");
        int from = set < 0 ? -1 : code.indexOf(set, end, "FROM");
        return from >= 0
                && reading.from(from + 1, tablesEnd(from + 1)).named(alias).isPresent();
    }

    private int tablesEnd(int from) {
        int where = code.indexOf(from, end, "WHERE");
        return where < 0 ? end : where;
    }

    /** {@code ${table}.id}: then a placeholder does name a table. */
    private boolean hasQualifyingPlaceholder(int from) {
        for (int i = from; i + 1 < end; i++) {
            if (ObjectName.isPlaceholder(code, i) && code.is(i + 1, ".") && code.touches(i, i + 1)) {
                return true;
            }
        }
        return false;
    }
}
