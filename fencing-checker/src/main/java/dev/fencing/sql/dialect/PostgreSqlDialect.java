package dev.fencing.sql.dialect;

import dev.fencing.sql.Dialect;
import java.util.Optional;

/** PostgreSQL, and scripts for its client psql. */
final class PostgreSqlDialect implements Dialect {

    @Override
    public String id() {
        return "postgresql";
    }

    @Override
    public boolean nestsComments() {
        return true;
    }

    @Override
    public boolean escapeStrings() {
        return true;
    }

    @Override
    public DollarQuotes dollarQuotes() {
        return DollarQuotes.TAGGED;
    }

    @Override
    public boolean customOperators() {
        return true;
    }

    @Override
    public ClientCommands clientCommands() {
        return ClientCommands.PSQL;
    }

    @Override
    public Optional<String> sessionEpoch() {
        return Optional.of("current_setting('fencing.epoch')::bigint");
    }
}
