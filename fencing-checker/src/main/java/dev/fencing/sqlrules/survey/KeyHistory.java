package dev.fencing.sqlrules.survey;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.check.UniqueKeyRules;
import java.util.ArrayList;
import java.util.List;

/** Follows the keys of one table through its migrations, which may drop or replace them. */
final class KeyHistory {
    private final TableName table;
    /** The definitions of the columns, constraints and indexes that still exist. */
    private final List<Tokens> definitions = new ArrayList<>();

    private final List<String> created;
    private List<String> primary;

    KeyHistory(TableName table, List<String> created) {
        this.table = table;
        this.created = created;
        this.primary = created;
    }

    TableKeys keys() {
        return new TableKeys(
                primary, columns -> definitions.stream().anyMatch(each -> UniqueKeyRules.hasUnique(each, 0, columns)));
    }

    void apply(Tokens statement) {
        if (statement.is(0, "DROP") && statement.is(1, "INDEX") && (!statement.hasAny("ON") || namesTable(statement))) {
            drop(statement, 0);
        } else if (statement.is(0, "ALTER") && namesTable(statement)) {
            TokenCursor.of(statement).split(0, statement.size()).forEach(this::alter);
        } else if (statement.is(0, "CREATE") && namesTable(statement) && !statement.hasAny("WHERE")) {
            boolean isTable = statement.part(0, statement.find(0, "(")).hasAny("TABLE");
            definitions.addAll(isTable ? firstList(statement) : List.of(statement));
            primary = isTable && !statement.hasAny("EXISTS") ? created : primary;
        }
    }

    private void alter(Tokens action) {
        int drop = action.find(0, "DROP");
        int key = action.find(0, "PRIMARY");
        if (action.isAny(drop + 1, "CONSTRAINT", "INDEX", "KEY", "PRIMARY")) {
            drop(action, drop);
            return;
        } else if (key < action.size()) {
            definitions.removeIf(each -> each.hasAny("PRIMARY"));
            primary = firstList(action.part(key, action.size())).stream()
                    .flatMap(each -> each.names().limit(1))
                    .toList();
        }
        definitions.add(action);
    }

    private void drop(Tokens action, int drop) {
        int at = action.is(drop + 1, "PRIMARY") ? drop + 1 : action.is(drop + 2, "IF") ? drop + 4 : drop + 2;
        if (at >= action.size()) {
            return;
        }
        String name = action.nameOf(action.get(action.is(at + 1, ".") && at + 2 < action.size() ? at + 2 : at));
        List<Tokens> dropped = definitions.stream()
                .filter(each ->
                        each.names().anyMatch(name::equals) || defaultName(each).equals(name))
                .toList();
        definitions.removeAll(dropped);
        if (dropped.stream().anyMatch(each -> each.hasAny("PRIMARY"))) {
            primary = List.of();
        }
    }

    /** Returns the name that PostgreSQL gives to the key in a definition. */
    private String defaultName(Tokens definition) {
        if (definition.hasAny("PRIMARY")) {
            return table.name() + "_pkey";
        }
        List<Tokens> listed = firstList(definition.part(definition.find(0, "UNIQUE"), definition.size()));
        List<String> columns = (listed.isEmpty() ? List.of(definition) : listed)
                .stream().flatMap(each -> each.names().limit(1)).toList();
        return table.name() + "_" + String.join("_", columns) + "_key";
    }

    private boolean namesTable(Tokens statement) {
        return statement.part(0, statement.find(0, "(", "ADD")).names().anyMatch(table.name()::equals);
    }

    private static List<Tokens> firstList(Tokens tokens) {
        TokenCursor cursor = TokenCursor.of(tokens);
        int open = tokens.find(0, "(");
        return open < tokens.size() && cursor.groupEnd(open) > open
                ? cursor.split(open + 1, cursor.groupEnd(open))
                : List.of();
    }
}
