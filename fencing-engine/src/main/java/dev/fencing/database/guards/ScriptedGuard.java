package dev.fencing.database.guards;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.tables.TableName;
import java.util.Optional;

/**
 * A guard that a script has created, and what later statements did to it.
 *
 * @param table the table that it is on, after any renaming
 * @param qualifier the table's schema as its {@code CREATE TRIGGER} wrote it, which may be a placeholder
 * @param name the trigger's name
 * @param definition its {@code CREATE TRIGGER}, in lower case and without whitespace or quotes, for comparison
 * @param function the function that it calls, on PostgreSQL
 * @param drop a statement that drops it, without a delimiter
 * @param createdBy its {@code CREATE TRIGGER}
 * @param replacedBy the statement that created it, if it took the place of an earlier guard
 * @param lostBy the statement that dropped it or its function, or that dropped or renamed its table
 * @param disabledBy the statement that disabled it
 */
public record ScriptedGuard(
        TableName table,
        Optional<String> qualifier,
        TableName name,
        String definition,
        Optional<TableName> function,
        String drop,
        Cause createdBy,
        Optional<Cause> replacedBy,
        Optional<Cause> lostBy,
        Optional<Cause> disabledBy) {

    /**
     * A statement that creates, drops, disables or changes a guard.
     *
     * @param action what it does to the guard, worded for a message, such as "drops the function of"
     */
    public record Cause(String path, Tokens at, String action) {}

    /** Whether the trigger exists, enabled or not. */
    public boolean exists() {
        return lostBy.isEmpty();
    }

    /** Whether it was generated for the fence that a table does not have. Its error message shows that. */
    public boolean isOfOtherFence(GuardedTable declared) {
        boolean isTransaction = declared.order() == GuardedTable.Order.TRANSACTION;
        String otherMessage = isTransaction ? GuardMessage.OF_PREDICATE : GuardMessage.OF_TRANSACTION;
        return declared.isFenced() && definition.contains(GuardState.normalised(otherMessage));
    }

    /**
     * Whether a foreign key's action fires it. It does not on MySQL and MariaDB, the only guards with a block as body.
     */
    public boolean seesCascades() {
        return !definition.contains(GuardState.normalised(RowTriggers.EACH_ROW + " BEGIN"));
    }

    /** Whether another guard has the same name and table, whatever its definition. */
    public boolean isSameTrigger(ScriptedGuard other) {
        return table.matches(other.table) && name.name().equals(other.name.name());
    }

    /**
     * Returns a copy of this guard that is marked as removed by the statement {@code cause}. If the guard was already
     * removed, the earlier statement stays recorded, because the user must correct that statement.
     */
    ScriptedGuard lost(Cause cause) {
        return new ScriptedGuard(
                table,
                qualifier,
                name,
                definition,
                function,
                drop,
                createdBy,
                replacedBy,
                lostBy.or(() -> Optional.of(cause)),
                disabledBy);
    }

    ScriptedGuard disabled(Optional<Cause> cause) {
        return new ScriptedGuard(
                table, qualifier, name, definition, function, drop, createdBy, replacedBy, lostBy, cause);
    }

    ScriptedGuard movedTo(TableName other) {
        String moved = function.isEmpty()
                ? drop
                : "DROP TRIGGER IF EXISTS " + name.name() + " ON "
                        + other.schema()
                                .map(schema -> PostgreSqlGuards.quoted(schema) + ".")
                                .orElse("")
                        + PostgreSqlGuards.quoted(other.name());
        return new ScriptedGuard(
                other, qualifier, name, definition, function, moved, createdBy, replacedBy, lostBy, disabledBy);
    }
}
