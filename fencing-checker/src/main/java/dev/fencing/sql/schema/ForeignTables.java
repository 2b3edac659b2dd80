package dev.fencing.sql.schema;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Optional;

/**
 * Finds the remote table that a foreign table refers to, as in {@code CREATE FOREIGN TABLE x (…) SERVER shop OPTIONS
 * (table_name 'inventory')} or MySQL's {@code ENGINE = FEDERATED CONNECTION = 'shop/inventory'}.
 */
final class ForeignTables {

    private static final List<String> TABLE = List.of("table_name", "table", "tabname");
    private static final List<String> SCHEMA = List.of("schema_name", "schema", "dbname");

    private ForeignTables() {}

    /** Returns the remote table of a CREATE TABLE statement; empty for an ordinary table. */
    static Optional<TableName> remoteTable(Tokens create) {
        for (int i = 2; i < create.size(); i++) {
            if (create.is(i, "SERVER") && create.is(1, "FOREIGN")) {
                return remoteTable(create, i);
            }
            if (create.is(i, "CONNECTION")) {
                return text(create, create.is(i + 1, "=") ? i + 2 : i + 1)
                        .map(connection -> connection.substring(connection.lastIndexOf('/') + 1))
                        .filter(name -> !name.isBlank())
                        .map(TableName::of);
            }
        }
        return Optional.empty();
    }

    private static Optional<TableName> remoteTable(Tokens create, int server) {
        Optional<String> table = Optional.empty();
        Optional<String> schema = Optional.empty();
        for (int i = server + 2; i < create.size(); i++) {
            String option = create.get(i).value();
            if (TABLE.stream().anyMatch(option::equalsIgnoreCase)) {
                table = text(create, i + 1);
            } else if (SCHEMA.stream().anyMatch(option::equalsIgnoreCase)) {
                schema = text(create, i + 1);
            }
        }
        Optional<String> of = schema;
        return table.map(name -> new TableName(of, name));
    }

    private static Optional<String> text(Tokens tokens, int at) {
        if (at >= tokens.size()) {
            return Optional.empty();
        }
        Token token = tokens.get(at);
        return token.kind() == TokenKind.STRING ? Optional.of(token.value()) : Optional.empty();
    }
}
