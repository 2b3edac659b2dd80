package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.Acknowledgement;
import dev.fencing.runtime.FencedOutException;
import dev.fencing.runtime.FencingListener;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.InternalAccess;
import dev.fencing.runtime.internal.claim.Acknowledger;
import dev.fencing.runtime.internal.claim.ClaimState;
import dev.fencing.runtime.internal.claim.JobStore;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Route;
import dev.fencing.runtime.internal.jdbc.TableHome;
import dev.fencing.runtime.internal.renewal.KeptClaim;
import dev.fencing.runtime.internal.store.ClaimMark;
import dev.fencing.runtime.internal.store.JobStatements;
import dev.fencing.runtime.internal.takeover.Sessions;
import dev.fencing.runtime.internal.takeover.Takeover;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;

/** A claim, with what is needed to check it from any session of its database. Thread-safe. */
final class HeldClaim {

    /** A read above READ COMMITTED fails if it meets a renewal. The next renewal is a third of a lease away. */
    private static final int READ_ATTEMPTS = 3;

    private final JobStore store;
    private final Acknowledger acknowledger;
    private final Takeover takeover;
    private final FencingToken token;
    private final Optional<KeptClaim> execution;
    private final ClaimState state;
    private final TableHome home;
    private final JobStatements statements;
    private final Optional<LeaseDatabase> database;

    HeldClaim(JobStore store, Takeover takeover, FencingToken token, Optional<KeptClaim> execution) {
        this.store = store;
        this.acknowledger = new Acknowledger(store);
        this.takeover = takeover;
        this.token = token;
        this.execution = execution;
        this.state = ClaimState.of(token);
        this.home = state.home().orElseGet(() -> new TableHome(store.jobs(), Optional.empty(), Optional.empty()));
        this.statements = store.statements().in(home);
        this.database = execution.flatMap(
                kept -> state.route().map(route -> new LeaseDatabase(store.dialect(), route, home, kept)));
    }

    Acknowledger acknowledger() {
        return acknowledger;
    }

    Takeover takeover() {
        return takeover;
    }

    Dialect dialect() {
        return store.dialect();
    }

    DataSource dataSource() {
        return store.dataSource();
    }

    FencingListener listener() {
        return store.listener();
    }

    Sessions sessions() {
        return Sessions.of(store.dialect());
    }

    FencingToken token() {
        return token;
    }

    Optional<KeptClaim> execution() {
        return execution;
    }

    ClaimState state() {
        return state;
    }

    TableHome home() {
        return home;
    }

    ClaimMark mark() {
        return ClaimMark.of(home.jobs(), token);
    }

    JobStatements statements() {
        return statements;
    }

    Acknowledger acknowledger(JobStatements sent) {
        return new Acknowledger(store.with(sent));
    }

    /** Whether the job has not yet sent its completion, failure or release. */
    boolean isRunning() {
        return state.phase() == ClaimState.Step.RUNNING;
    }

    /** Whether the connection leads to the database of the job's table. */
    boolean isReachedBy(Session session) throws SQLException {
        return database.isEmpty() || database.get().isReachedBy(session);
    }

    /** Whether an inner job must check this claim too. A job that starts after this one has ended is independent. */
    boolean encloses(Session session) throws SQLException {
        return state.phase() != ClaimState.Step.ENDED && isReachedBy(session);
    }

    /** Describes a connection that is known to lead to this claim's database, whichever pool it is from. */
    Session sessionOf(Connection transaction) {
        return new Session(transaction, state.route().flatMap(Route::pool));
    }

    /** Locks the job's row in the connection's transaction, and throws unless the claim is current. */
    void confirm(Connection transaction) throws SQLException {
        require(statements.confirm(transaction, token));
    }

    /**
     * Checks the claim on one of the keeper's connections, for a session that has the unchecked mark. A worker that
     * takes the job over after this check finds that mark. The read locks, so that it waits for one that has already
     * looked and has yet to commit.
     */
    void confirmAside() throws SQLException {
        KeptClaim kept = execution.orElseThrow();
        for (int attempt = 1; ; attempt++) {
            try {
                require(kept.onOtherConnection(state.lease(), other -> statements.confirm(other, token)));
                return;
            } catch (SQLException e) {
                if (attempt == READ_ATTEMPTS || !Failures.isRolledBack(e)) {
                    throw e;
                }
            }
        }
    }

    void require(Acknowledgement answer) {
        if (!acknowledger.report(answer).isAccepted()) {
            throw cancel(InternalAccess.fencedOut(answer));
        }
    }

    /** Throws if the execution is known to be cancelled. It takes no round trip. */
    void throwIfLost() {
        execution.ifPresent(kept -> kept.cancellation().throwIfCancelled());
    }

    /** Cancels the execution and throws if the refusal is for this claim. Otherwise returns the refusal. */
    FencedOutException cancel(FencedOutException refused) {
        return execution.isPresent() ? execution.get().cancelIfOwn(refused) : refused;
    }
}
