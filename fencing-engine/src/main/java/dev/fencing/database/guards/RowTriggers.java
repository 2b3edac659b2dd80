package dev.fencing.database.guards;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Builds the guard names and scripts for MySQL and H2, where a trigger's name must be unique in its whole schema.
 *
 * @param maxNameLength the maximum length of a trigger name
 * @param exact converts a name that the user declared in quotes to SQL
 * @param plain converts any other name to SQL
 */
record RowTriggers(int maxNameLength, UnaryOperator<String> exact, UnaryOperator<String> plain) {

    static final String EACH_ROW = "FOR EACH ROW";

    GuardTrigger trigger(GuardedTable table, RowEvent event, String body) {
        // An update is checked in an AFTER trigger, when no other trigger can change the row any more.
        return new GuardTrigger(
                name(table, event), (event == RowEvent.UPDATE ? "AFTER " : "BEFORE ") + event, EACH_ROW, body);
    }

    /**
     * Returns the statements that create a table's guard triggers. The statements also drop its existing guard
     * triggers, including any that remain from a time when the table was declared differently.
     *
     * @param body formats a trigger's body for {@code CREATE TRIGGER}
     */
    String install(GuardedTable table, List<GuardTrigger> triggers, UnaryOperator<String> body, String delimiter) {
        String target = tableName(table);
        StringBuilder sql = new StringBuilder();
        for (GuardTrigger trigger : triggers) {
            sql.append("\n" + drop(table, trigger.name()) + delimiter + "\n");
            sql.append("CREATE TRIGGER " + schema(table) + plain.apply(trigger.name()) + " " + trigger.event() + " ON "
                    + target + " " + trigger.condition() + body.apply(trigger.body()) + delimiter + "\n");
        }
        for (RowEvent event : RowEvent.values()) {
            if (!table.events().contains(event)) {
                sql.append(drop(table, name(table, event)) + delimiter + "\n");
            }
        }
        return sql.toString();
    }

    String tableName(GuardedTable table) {
        return schema(table)
                + table.spelling()
                        .table()
                        .map(exact)
                        // H2 also folds a letter such as ä, unless it stands in double quotes.
                        .or(() -> table.unquotedName()
                                .filter(name -> name.chars().anyMatch(c -> c >= 128))
                                .map(name -> "`" + name + "`"))
                        .orElseGet(() -> plain.apply(
                                table.unquotedName().orElse(table.name().name())));
    }

    String undo(List<GuardedTable> tables) {
        StringBuilder sql = new StringBuilder("\n");
        for (GuardedTable table : tables) {
            table.events().forEach(event -> sql.append(drop(table, name(table, event)) + ";\n"));
        }
        return sql.toString();
    }

    private String name(GuardedTable table, RowEvent event) {
        return GuardName.of(table.name(), event.suffix(), maxNameLength);
    }

    private String drop(GuardedTable table, String trigger) {
        return "DROP TRIGGER IF EXISTS " + schema(table) + plain.apply(trigger);
    }

    /** Returns the table's schema with a dot after it, or nothing. */
    String schema(GuardedTable table) {
        return table.schemaSql()
                .or(() -> table.spelling().schema().map(exact))
                .or(() -> table.name().schema().map(plain))
                .map(name -> name + ".")
                .orElse("");
    }
}
