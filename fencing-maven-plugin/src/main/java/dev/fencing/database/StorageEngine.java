package dev.fencing.database;

import dev.fencing.guard.GuardedTable;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Rule;
import java.util.Optional;

/** A storage engine without transactions, such as MyISAM, and the declared table that uses it. */
record StorageEngine(GuardedTable declared, LiveTable table, String name) {

    Finding finding() {
        return new Finding(
                Rule.NonTransactionalTable,
                table.definition().path(),
                0,
                "CREATE TABLE".length(),
                Optional.of(declared.name().toString()),
                table.tableName() + " uses the " + name
                        + " engine, which cannot roll back, so the writes of a stale worker persist.",
                Optional.of("ALTER TABLE " + LiveColumn.quoted(table.name(), table.quote()) + " ENGINE = InnoDB;"));
    }
}
