package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnConnection;
import dev.fencing.runtime.internal.jdbc.Route;
import dev.fencing.runtime.internal.jdbc.Server;
import dev.fencing.runtime.internal.jdbc.TableHome;
import dev.fencing.runtime.internal.renewal.KeptClaim;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a connection leads to the database in which a job was claimed. It does so unless it is known to lead
 * elsewhere, and only the servers can show that: one server has many names, and a cluster's driver changes its URL.
 * Thread-safe.
 */
final class LeaseDatabase {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The first attempt may meet a connection to the primary that has failed. */
    private static final int ATTEMPTS = 3;

    /** What a connection said of itself, and what its server answered then. */
    private record Answer(@Nullable String url, @Nullable String catalog, Server server) {}

    /** The answers by the driver's connection, so that each connection of a pool is asked once. */
    private static final Map<Connection, Answer> ANSWERS = Collections.synchronizedMap(new WeakHashMap<>());

    private final Dialect dialect;
    private final Route route;
    private final TableHome home;
    private final KeptClaim claim;

    /** Whether each other server with a database of the same name has turned out to be the lease's, in this run. */
    private final Map<Server, Boolean> verdicts = new ConcurrentHashMap<>();

    LeaseDatabase(Dialect dialect, Route route, TableHome home, KeptClaim claim) {
        this.dialect = dialect;
        this.route = route;
        this.home = home;
        this.claim = claim;
    }

    /** @throws SQLException if that cannot be decided */
    boolean isReachedBy(Session session) throws SQLException {
        Connection connection = session.connection();
        String url;
        try {
            url = connection.getMetaData().getURL();
        } catch (SQLFeatureNotSupportedException otherDriver) {
            return false;
        }
        boolean isSameWay = Objects.equals(url, route.url())
                || (route.pool().isPresent() && route.pool().equals(session.source()));
        if (!isSameWay && !hasSameAddress(url) && !isConfirmedByServer(session, url)) {
            return false;
        }
        // A qualified table is found from any catalog or schema. Otherwise the URL's options may select another schema.
        return home.jobs().name().contains(".")
                || (Objects.equals(route.catalog(), connection.getCatalog())
                        && (isSameWay || Objects.equals(route.schema(), connection.getSchema())));
    }

    private boolean hasSameAddress(@Nullable String url) {
        String own = route.url();
        return url != null && own != null && url.split("[?;]", 2)[0].equals(own.split("[?;]", 2)[0]);
    }

    private boolean isConfirmedByServer(Session session, @Nullable String url) throws SQLException {
        if (!session.isSupported() || session.dialect().getClass() != dialect.getClass()) {
            return false;
        }
        Connection connection = session.connection();
        Answer known = ANSWERS.get(driverOf(connection));
        boolean isKnown = known != null
                && Objects.equals(known.url(), url)
                && Objects.equals(known.catalog(), connection.getCatalog());
        Server server = known != null && isKnown ? known.server() : ask(session, url);
        Server claimedAt = home.server().orElseThrow();
        if (!server.database().isEmpty() && !server.database().equals(claimedAt.database())) {
            return false;
        }
        if (server.instance().equals(claimedAt.instance())) {
            return true;
        }
        // After a restart or a failover, both earlier answers may be outdated.
        Boolean verdict = verdicts.get(server);
        if (verdict == null) {
            Server current = isKnown ? ask(session, url) : server;
            verdict = !current.isReadOnly() && isCurrentServer(current);
            verdicts.put(current, verdict);
        }
        return verdict;
    }

    private boolean isCurrentServer(Server server) throws SQLException {
        SQLException failure = null;
        for (int attempt = 0; attempt < ATTEMPTS && (failure == null || isBrokenConnection(failure)); attempt++) {
            try {
                Server leases = claim.onOtherConnection(TIMEOUT, dialect::server);
                // If the lease's pool still leads to a primary that was replaced, this server may be its successor.
                return server.instance().equals(leases.instance()) || leases.isReadOnly();
            } catch (SQLException e) {
                failure = e;
            }
        }
        throw new SQLTransientException(
                "Fencing cannot tell whether this connection leads to the database of " + claim.token()
                        + ", because the lease's pool did not answer. The statement was not sent.",
                failure);
    }

    private static boolean isBrokenConnection(SQLException failure) {
        return failure.getSQLState() != null && Failures.mayHaveTakenEffect(failure);
    }

    private Server ask(Session session, @Nullable String url) throws SQLException {
        // PostgreSQL's driver sends a query for the catalog too, which must not begin the application's transaction.
        Answer answer = session.change(own -> new Answer(url, own.getCatalog(), dialect.server(own)));
        ANSWERS.put(driverOf(session.connection()), answer);
        return answer.server();
    }

    private static Connection driverOf(Connection connection) throws SQLException {
        // Asking a wrapper for the driver's connection would tell it to expect unseen writes.
        return Jdbc.unwrap(connection, OwnConnection.Bypassable.class).isPresent()
                ? connection
                : Jdbc.unwrap(connection, Connection.class).orElse(connection);
    }
}
