package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.Pools;
import dev.fencing.runtime.internal.jdbc.Route;
import dev.fencing.runtime.internal.jdbc.Server;
import dev.fencing.runtime.internal.jdbc.TableHome;
import dev.fencing.runtime.internal.renewal.KeptClaim;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.ref.WeakReference;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a connection leads to the database in which a job was claimed. It does so unless it is known to lead
 * elsewhere, and only the servers can show that: one server has many names, and a cluster's driver changes its URL.
 * Thread-safe.
 */
final class LeaseDatabase {
    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.FencingDataSource");
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The first attempt may meet a connection to the primary that has failed. */
    private static final int ATTEMPTS = 3;

    /** What a connection said of itself, and what its server answered then, unless it refused. */
    private record Answer(@Nullable String url, @Nullable String catalog, Optional<Server> server) {}

    /** The answers by the driver's connection, so that each connection of a pool is asked once. */
    private static final Map<Connection, Answer> ANSWERS = Collections.synchronizedMap(new WeakHashMap<>());

    /** For each connection whose server has refused to answer, whether it may have a lease table. */
    private static final Map<Connection, Map<TableHome, Boolean>> ANONYMOUS =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** The connection of a lease's pool that this thread's job has got last. */
    private static final ThreadLocal<@Nullable WeakReference<Session>> HELD = new ThreadLocal<>();

    /** The databases of a cluster that have been reported as unfenced. */
    private static final Set<Server> REPORTED = ConcurrentHashMap.newKeySet();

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

    /** Notes a connection that this thread holds for a job. */
    static void noteHeld(FencingToken job, Session session) {
        if (ClaimState.of(job).route().flatMap(Route::pool).equals(session.source())) {
            HELD.set(new WeakReference<>(session));
        }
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
        if (!isSameWay && !isConfirmedByServer(session, url)) {
            return false;
        }
        // A qualified table is found from any catalog or schema. Otherwise the URL's options may select another schema.
        return home.jobs().name().contains(".")
                || (Objects.equals(route.catalog(), connection.getCatalog())
                        && (isSameWay || Objects.equals(route.schema(), connection.getSchema())));
    }

    private boolean isConfirmedByServer(Session session, @Nullable String url) throws SQLException {
        if (!session.isSupported() || session.dialect().getClass() != dialect.getClass()) {
            return false;
        }
        Answer known = ANSWERS.get(session.driver());
        boolean isKnown = known != null
                && Objects.equals(known.url(), url)
                && (known.server().isEmpty()
                        || Objects.equals(known.catalog(), session.connection().getCatalog()));
        Optional<Server> answer = known != null && isKnown ? known.server() : ask(session, url);
        if (answer.isEmpty()) {
            return mayHaveLeaseTable(session);
        }
        Server server = answer.get();
        Server claimedAt = home.server().orElseThrow();
        if (!isFencedIn(server.database())) {
            warnIfOnSameCluster(server, claimedAt);
            return false;
        }
        if (server.instance().equals(claimedAt.instance())) {
            return true;
        }
        // After a restart or a failover, both earlier answers may be outdated.
        Boolean verdict = verdicts.get(server);
        if (verdict == null) {
            Server current = isKnown ? ask(session, url).orElse(server) : server;
            verdict = !current.isReadOnly() && isCurrentServer(current);
            verdicts.put(current, verdict);
        }
        return verdict;
    }

    /**
     * The user of another database may lack the right to lock the lease's row. A cluster has no way to check that
     * user's claim on another connection, so fencing its writes would make them fail.
     */
    private boolean isFencedIn(String database) {
        return home.isInReachOf(database, dialect)
                && (dialect.clusterStep().isEmpty()
                        || database.isEmpty()
                        || database.equals(home.server().orElseThrow().database()));
    }

    /** Such a session can write the lease's database by qualified names, and a single server would fence it. */
    private void warnIfOnSameCluster(Server server, Server leases) {
        if (home.isInReachOf(server.database(), dialect)
                && server.instance().equals(leases.instance())
                && REPORTED.add(server)) {
            LOGGER.log(
                    Level.WARNING,
                    "A job uses a connection whose default database is " + server.database()
                            + ". On a cluster with several writers, it is not fenced: a job that has lost its lease can still commit on it,"
                            + " even to tables of " + leases.database() + ". If such writes must be fenced, make "
                            + leases.database()
                            + " the pool's default database, and grant its user SELECT and UPDATE on "
                            + home.jobs().name() + ".");
        }
    }

    private boolean isCurrentServer(Server server) throws SQLException {
        SQLException failure = null;
        for (int attempt = 0; attempt < ATTEMPTS && (failure == null || isBrokenConnection(failure)); attempt++) {
            try {
                Server leases = askLeasePool();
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

    /** A pool that is too small for a reserved connection may have none but the one that this thread holds. */
    private Server askLeasePool() throws SQLException {
        Session held = Optional.ofNullable(HELD.get()).map(WeakReference::get).orElse(null);
        boolean isNeeded = held != null
                && route.pool().isPresent()
                && route.pool().equals(held.source())
                && !held.connection().isClosed()
                && Pools.size(route.pool().get(), held.connection()).orElse(Integer.MAX_VALUE) <= 2;
        return held != null && isNeeded
                ? held.change(dialect::server)
                : claim.onOtherConnection(TIMEOUT, dialect::server);
    }

    private Optional<Server> ask(Session session, @Nullable String url) throws SQLException {
        // PostgreSQL's driver sends a query for the catalog too, which must not begin the application's transaction.
        Answer answer = session.ask(own -> new Answer(url, own.getCatalog(), Optional.of(dialect.server(own))))
                .orElse(new Answer(url, null, Optional.empty()));
        ANSWERS.put(session.driver(), answer);
        return answer.server();
    }

    /**
     * A server that does not say who it is may be another engine, or the lease's own under a user with fewer rights. It
     * is another one if its database has another name, or no lease table.
     */
    private boolean mayHaveLeaseTable(Session session) throws SQLException {
        Map<TableHome, Boolean> known = ANONYMOUS.computeIfAbsent(session.driver(), any -> new ConcurrentHashMap<>());
        Boolean mayHave = known.get(home);
        if (mayHave == null) {
            AtomicBoolean isPresent = new AtomicBoolean();
            if (session.ask(own -> isFencedIn(dialect.database(own))).orElse(true)) {
                session.ask(own -> {
                    try {
                        isPresent.set(!Jdbc.exists(own, home.jobs().sql("SELECT 1 FROM {jobs} WHERE 1 = 0")));
                        return true;
                    } catch (SQLException e) {
                        isPresent.set(Failures.isDenied(e) || Failures.isOutOfReach(e) || Failures.isLockTimeout(e));
                        throw e;
                    }
                });
            }
            mayHave = isPresent.get();
            known.put(home, mayHave);
        }
        return mayHave;
    }
}
