package dev.fencing.sql.writes.parse;

import dev.fencing.sql.syntax.clauses.TokenCursor;
import java.util.Optional;

/**
 * Parses the ALTER TABLE actions that remove or replace rows: truncating, dropping or exchanging a partition, and
 * discarding or importing a tablespace.
 *
 * <p>PostgreSQL's ATTACH and DETACH and MariaDB's CONVERT PARTITION and CONVERT TABLE are not writes. The rows stay in
 * their table, which only becomes or stops being a partition.
 */
record AlterTableWriteParser(BulkWriteParser statement, TokenCursor code, int end, TargetNameParser.Found table) {

    /** Adds the writes of the ALTER TABLE at {@code verb}. {@code kind} is the index of the keyword TABLE. */
    static void parse(ParseContext context, int verb, int kind, int end) {
        TokenCursor code = context.code();
        int name = code.is(kind + 1, "IF") ? kind + 3 : kind + 1;
        Optional<TargetNameParser.Found> table = TargetNameParser.at(code, name);
        if (table.isEmpty()) {
            return;
        }
        AlterTableWriteParser parser =
                new AlterTableWriteParser(new BulkWriteParser(context, code, verb, end), code, end, table.get());
        for (int i = table.get().end(); i < end; i = code.next(i)) {
            if (i == table.get().end() || code.is(i - 1, ",")) {
                parser.parseAction(i);
            }
        }
    }

    private void parseAction(int at) {
        if (code.is(at, "TRUNCATE") && isPartition(at + 1)) {
            statement.addNeverFenced(table, "TRUNCATE");
        } else if (code.is(at, "DROP") && isPartition(at + 1)) {
            statement.addNeverFenced(table, "DROP PARTITION");
        } else if (code.is(at, "EXCHANGE") && isPartition(at + 1)) {
            addBothTables(code.indexOf(at, end, "WITH"), "EXCHANGE PARTITION");
        } else if (code.isAny(at, "DISCARD", "IMPORT") && code.indexOf(at, end, "TABLESPACE") > 0) {
            statement.addNeverFenced(table, code.is(at, "IMPORT") ? "IMPORT TABLESPACE" : "DISCARD TABLESPACE");
        } else if (code.is(at, "SWITCH") && code.isAny(at + 1, "TO", "PARTITION")) {
            addBothTables(code.indexOf(at, end, "TO"), "SWITCH");
        }
    }

    /** Whether {@code PARTITION p} is at {@code at}. Without a name after it, PARTITION is the name of a column. */
    private boolean isPartition(int at) {
        return code.isAny(at, "PARTITION", "PARTITIONS", "SUBPARTITION", "SUBPARTITIONS")
                && at + 1 < end
                && !code.isAny(at + 1, ",", ";", "CASCADE", "RESTRICT");
    }

    /**
     * Adds a write for the altered table, and one for the table that is named after the keyword at {@code keyword}.
     * EXCHANGE PARTITION and SQL Server's SWITCH move rows between these two tables.
     */
    private void addBothTables(int keyword, String kind) {
        if (keyword < 0) {
            return;
        }
        int name = code.is(keyword + 1, "TABLE") ? keyword + 2 : keyword + 1;
        statement.addNeverFenced(table, kind);
        TargetNameParser.at(code, name).ifPresent(other -> statement.addNeverFenced(other, kind));
    }
}
