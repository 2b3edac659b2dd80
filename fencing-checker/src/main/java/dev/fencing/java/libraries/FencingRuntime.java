package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.BeginsExecution;
import dev.fencing.java.libraries.Operation.Fences;
import dev.fencing.java.libraries.Operation.Passes;
import dev.fencing.java.libraries.Operation.Returns;
import dev.fencing.java.libraries.Operation.ReturnsOutcome;
import java.util.List;
import java.util.Set;

/** {@code fencing-runtime-core}, whose outcomes must be tested. */
public final class FencingRuntime {

    /** The proof of a claim, whose epoch is the one to write with. */
    public static final String TOKEN = "dev.fencing.runtime.FencingToken";

    /** The handle of a transaction that commits only while the claim is current. */
    public static final String TRANSACTION = "dev.fencing.runtime.FencedTransaction";

    /** A running job. */
    public static final String EXECUTION = "dev.fencing.runtime.Execution";

    /** The classes that issue claims. */
    public static final Set<String> ARBITERS = Set.of(
            "dev.fencing.runtime.Arbiter", "dev.fencing.runtime.NamedLeases", "dev.fencing.runtime.MessageClaims");

    /** Runs the jobs of a Spring application. */
    public static final String JOBS = "dev.fencing.runtime.spring.FencedJobs";

    /** The wrapper that fences the commits of a job without Spring. */
    public static final String DATA_SOURCE = "dev.fencing.runtime.FencingDataSource";

    /** A claimed job. */
    public static final String CLAIM = "dev.fencing.runtime.Claim";

    /** The exceptions that end a superseded execution, by their simple names. */
    public static final Set<String> SIGNALS = Set.of("FencedOutException", "ExecutionCancelledException");

    /** The outcomes of a fenced write and of an acknowledgement. */
    public static final Set<String> ANSWERS =
            Set.of("dev.fencing.runtime.WriteOutcome", "dev.fencing.runtime.Acknowledgement");

    /** A statement that is declared once and executed on a connection that the caller passes. */
    public static final String STATEMENT = "dev.fencing.runtime.FencedStatement";

    /** A read that locks or stamps its rows. */
    public static final String READ = "dev.fencing.runtime.FencedRead";

    /** The method of {@code JobTable.Builder} and {@code FencedRows} that names a shared counter. */
    public static final String SHARED_COUNTER = "sharedCounter";

    private static final Set<String> ISSUING = Set.of("claim", "claimDue", "tryAcquire");
    private static final String BOUND = "dev.fencing.runtime.BoundStatement";
    private static final String BATCH = "dev.fencing.runtime.FencedBatch";

    static final String TRANSACTIONS = "dev.fencing.runtime.spring.FencedTransactions";

    static final Library LIBRARY = Library.named("Fencing")
            .types(STATEMENT)
            .method(new Returns(STATEMENT), "update", "delete", "bulk", "upsert", "insert")
            .method(new Returns(BOUND), "bind")
            .method(new Returns(BATCH), "batch")
            .types(BOUND)
            .method(new Returns(BOUND), "set", "expect")
            .method(new Operation.Binds(new Operation.Values.One()), "set")
            .method(new ReturnsOutcome(), "execute")
            .types(BATCH)
            .method(new Returns(BATCH), "add")
            .method(new Operation.Binds(new Operation.Values.ByName(0)), "add")
            .method(new ReturnsOutcome(), "execute")
            .types(BOUND, BATCH)
            .method(new Fences(), "execute")
            .method(new Operation.Executes(Operation.Outcome.ROWS), "execute")
            .types("dev.fencing.runtime.Arbiter")
            .method(new ReturnsOutcome(), "renew", "complete", "fail", "retryLater", "release", "confirm")
            .types(EXECUTION)
            .method(new Passes(TRANSACTION), "inTransaction", "runInTransaction")
            .types(TRANSACTION)
            .method(new Returns("java.sql.Connection"), "connection")
            .types(CLAIM, EXECUTION, TRANSACTION)
            .method(new Returns(TOKEN), "token")
            .types("dev.fencing.runtime.CurrentJob")
            .method(new Returns("java.util.Optional", List.of(EXECUTION)), "execution")
            .types("dev.fencing.runtime.MessageClaim.Claimed")
            .method(new Returns(CLAIM), "claim")
            .types("dev.fencing.runtime.NamedLeases")
            .method(new Returns("dev.fencing.runtime.NamedLeases"), "of", "withMaxRunTime", "withMinInterval")
            .method(new BeginsExecution(), "runIfFree")
            .method(new Passes(EXECUTION), "runIfFree")
            .types("dev.fencing.runtime.NonJobWrite")
            .method(new Passes("java.sql.Connection"), "inTransaction")
            .types("dev.fencing.runtime.LeaseKeeper")
            .method(new Returns("dev.fencing.runtime.LeaseKeeper"), "of")
            .method(new BeginsExecution(), "run")
            .method(new Passes(EXECUTION), "run")
            .types(DATA_SOURCE)
            .method(new Returns(DATA_SOURCE), "of")
            .method(new Returns("java.sql.Connection"), "getConnection")
            .types(JOBS)
            .method(new Returns(JOBS), "withIsolation", "withMinInterval")
            .method(new BeginsExecution(), "runIfFree", "executeFencedIfFree")
            .method(new Passes(TRANSACTION), "runIfFree")
            .method(new Passes(EXECUTION), "executeFencedIfFree")
            .types(TRANSACTIONS)
            .method(new Returns(TRANSACTIONS), "withIsolation")
            .method(new Returns(TRANSACTION), "current")
            .method(new Passes(TRANSACTION), "inTransaction", "runInTransaction")
            .types(EXECUTION)
            .method(new Operation.ChecksClaim(), "throwIfCancelled", "confirm")
            .method(new Operation.ChecksClaim(), "complete", "fail", "retryLater", "release")
            .method(new Operation.ReportsCancellation(), "isCancelled")
            .types(EXECUTION, TRANSACTIONS)
            .method(new Operation.ChecksClaim(), "inTransaction", "runInTransaction")
            .types("dev.fencing.runtime.NamedLeases", JOBS)
            .method(new Operation.TakesLease(), "tryAcquire", "runIfFree", "executeFencedIfFree")
            .build();

    private FencingRuntime() {}

    /** Whether a method takes a claim and returns it. */
    public static boolean issuesClaim(String type, String method) {
        return ARBITERS.contains(type) && ISSUING.contains(method);
    }

    /** Whether a call tells the guards that its session is a non-job writer. */
    public static boolean marksNonJob(String type, String method) {
        return type.equals("dev.fencing.runtime.NonJobWrite")
                || (type.equals("dev.fencing.runtime.WriteScope") && method.equals("nonJob"))
                || (type.equals(TRANSACTIONS) && method.equals("declareNonJobWrite"));
    }

    /** Whether a call presents an epoch to the guards, for its callback or for what follows. */
    public static boolean presentsEpoch(String type, String method) {
        return type.equals("dev.fencing.runtime.PresentedEpoch")
                || type.equals(JOBS)
                || (type.startsWith("dev.fencing.runtime.")
                        && method.matches("(?:run)?(?:[iI]n)?Transaction|runFenced"));
    }
}
