package dev.fencing.runtime.internal.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Where a claim found its job table. A job may switch its session to another schema or role, and its claim must still
 * be checked in the same table.
 *
 * @param jobs the table, named with its schema
 * @param role the role that made the claim, if the database lets a transaction switch to it
 * @param server the server on which the first claim of this route was made
 */
public record TableHome(JobSchema jobs, Optional<String> role, Optional<Server> server) {

    /** Looks the table up on the connection that has made a claim. */
    public static TableHome of(Connection connection, Dialect dialect, JobSchema jobs) throws SQLException {
        Optional<Server> server = Optional.of(dialect.server(connection));
        try (PreparedStatement query = connection.prepareStatement(jobs.sql(dialect.schemaAndRole()));
                ResultSet row = query.executeQuery()) {
            return row.next()
                    ? new TableHome(qualified(jobs, row.getString(1)), Optional.ofNullable(row.getString(2)), server)
                    : new TableHome(jobs, Optional.empty(), server);
        }
    }

    /** Whether two connections have found the very same table, and not one of the same name on a copy of the server. */
    public boolean isSameTable(TableHome other, Dialect dialect) {
        return jobs.name().equals(other.jobs.name())
                && server.map(Server::instance).equals(other.server.map(Server::instance))
                && isInReachOf(other.server.orElseThrow().database(), dialect);
    }

    /** Whether a session in this database can write the table, provided that it is on the table's server. */
    public boolean isInReachOf(String database, Dialect dialect) {
        return (dialect.has(Trait.WRITES_ACROSS_DATABASES) && jobs.name().contains("."))
                || database.equals(server.orElseThrow().database());
    }

    /** A schema with an unusual name is left out, because names are put into SQL literals too. */
    private static JobSchema qualified(JobSchema jobs, String schema) {
        if (jobs.name().contains(".") || !Identifier.isSchema(schema)) {
            return jobs;
        }
        return new JobSchema(
                schema + "." + jobs.name(),
                jobs.idColumn(),
                jobs.statusColumn(),
                jobs.epochColumn(),
                jobs.leaseColumn(),
                jobs.runAtColumn(),
                jobs.workerColumn(),
                jobs.statuses(),
                jobs.sharedCounter());
    }
}
