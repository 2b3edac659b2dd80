package dev.fencing.java.claims.transactions;

import dev.fencing.finding.FixKind;
import dev.fencing.java.program.resolve.Position;
import java.util.List;
import java.util.Optional;

/**
 * The reasons why the proof of a write can fail, each with its clause and its fix. A {@link Gap} fills in the details.
 */
public enum GapKind {
    NO_CHECK(
            "no claim check is known to run in its transaction",
            "First update the job's row, or select it FOR UPDATE, by its key, the claim's epoch and the held status. Skip this write if that finds no row.",
            FixKind.ADD_CHECK),
    NO_TRANSACTION(
            "it is not known to run in a transaction, so it may commit without the claim check",
            "Run the check and the write in one transaction: in a @Transactional method that another bean calls, in a TransactionTemplate, or after setAutoCommit(false)."),
    BEGUN_BY_CALLER(
            "its transaction begins in %s, and the proof starts only at the method that claims",
            "Move the claim check and this write into a @Transactional method of an injected bean.",
            FixKind.MEND_BOUNDARY),
    BESIDE_UNPROVED(
            "it is judged together with another write in the transaction of %s, which is not fenced",
            "Mend that other write. This one needs no change."),
    OTHER_CONNECTION(
            "it is not known to run on the connection of the transaction",
            "Send it on the connection or handle that the transaction provides. With Spring, call an injected template, mapper or repository of the default DataSource, without a wrapper."),
    OTHER_JOB(
            "the claim check that has succeeded is not known to be that of the write's own job",
            "Check each job where you write for it. Take its key, its epoch and the written values from one local variable, and none from a field."),
    NOT_WON(
            "it uses a job that was seen before the claim, and the claim may not have won that one",
            "Write only with what the claim returns."),
    AFTER_COMMIT(
            "it may run after a commit, where Spring joins the finished transaction and rolls nothing back",
            "Give its transaction the propagation REQUIRES_NEW."),
    LOCK_LOST(
            "an earlier failure, commit or savepoint may have released the lock of the claim check",
            "Check the claim again directly before this write. If a later failure does not roll it back, as with noRollbackFor, give the check and the write a short transaction of their own."),
    CALLBACK(
            "it is in a callback, listener or task that is not known to run inside the transaction",
            "Begin a transaction in the callback, and check the claim there."),
    STORED_FUNCTION(
            "a function in the field %s runs it, and the proof does not follow the calls of that function",
            "Remove the stored function, and call its code directly, for example from a switch. A worker must do so after its claim check, in the same transaction."),
    UNFOLLOWED(
            "the way from the claim check to the write could not be followed",
            "Check the claim and write in one short method, without recursion, and execute the statement where it is built."),
    TOO_NESTED(
            "the proof of its transaction has exceeded the limit on nested expressions",
            "Split the expression with local variables."),
    TOO_LONG(
            "the proof of its transaction has exceeded %s",
            "Move the claim check and the writes into a shorter method, with a transaction of its own."),
    BYPASSED_PROXY(
            "the call of %s may not pass a proxy, so its @Transactional begins no transaction",
            "Call it directly on a field that Spring injects. It must be a public method of another bean.",
            FixKind.MEND_BOUNDARY),
    IGNORED_ANNOTATION(
            "Spring may ignore the @Transactional of %s",
            "Put org.springframework.transaction.annotation.Transactional on the public method that has the code."),
    ADVISED(
            "the advice in %s may skip %s, or replace its result or its exception",
            "Exclude that method, and all others that run in this transaction, from the pointcut of the advice."),
    UNKNOWN_BOUNDARY(
            "%s is not known to begin a transaction on the application's own DataSource",
            "Use the default transaction manager, with the propagation REQUIRED or REQUIRES_NEW, and without readOnly.",
            FixKind.MEND_BOUNDARY),
    FLAWED_CHECK(
            "the claim check in %s %s",
            "Replace that check with a plain UPDATE of the job's row, by its whole key, the claim's epoch and the held status.",
            FixKind.MEND_CHECK),
    OTHER_EPOCH(
            "the claim check in %s is not known to compare the epoch of one claim",
            "Bind the epoch or ticket that the @ClaimStatement method has returned for this job.", FixKind.TAKE_EPOCH),
    REGROUPED(
            "the claim check in %s takes its job from a collection that is not known to be the claim's result",
            "Let the claim return records with @FencingEpoch. Loop over that result, and work, check and write for one job at a time."
                    + "\nIf the work needs batches, verify that each job is checked. Then give only this write @UnfencedWriteAllowed(tables = \"…\", reason = \"…\"), and add a takeover test.",
            FixKind.TAKE_EPOCH),
    OTHER_KEY(
            "the claim check in %s is not known to take its key and its epoch from the same claim",
            "Bind both from one object that the claim has returned.", FixKind.TAKE_EPOCH),
    RETURNS(
            "%s commits when it returns%s, even without a successful claim check",
            GapKind.AFTER_CHECK, FixKind.OBEY_CHECK),
    RETURNS_AFTER_FAILURE(
            RETURNS.problem,
            GapKind.AFTER_CHECK + " Catch no database error between the two, because it may release the lock.",
            FixKind.OBEY_CHECK),
    CAUGHT(
            "the catch at %s goes on after a database error, which may have released the job's lock",
            "Move the %2$s with the catch at %1$s outside any transaction. From there, call @Transactional methods of another bean, which lock and test the job before they write. A write that must outlast a failure needs its own method.%3$s"),
    ENDED(
            "the call at %s may end its transaction, and with it the lock of the claim check",
            "Move the code that needs that call out of this transaction. To roll everything back, throw an exception instead."),
    SEPARATE(
            "%s commits a transaction of its own, without a successful claim check in it",
            "Check the claim in that transaction too, before the write."),
    SEPARATE_CHECK(
            "%s checks the claim in a transaction of its own, and the lock ends with that",
            "Let the check join the transaction of the write, with the propagation REQUIRED or MANDATORY."),
    NESTED("%s may run inside another transaction, and then does not roll back on an exception", GapKind.AFTER_CHECK),
    COMMITS_ON("%s may commit on %s%s, before a claim check has succeeded", GapKind.AFTER_CHECK),
    MAY_COMMIT(
            "%s may commit it before a claim check has succeeded",
            "Check the claim first in each transaction, and write only if that finds its row."),
    TOO_DEEP(
            "the proof of its transaction has exceeded the limit of %s levels of calls",
            "Begin the transaction nearer to the claim check and the writes."),
    SUSPENDING(
            "%s is a suspend function, whose transaction ends when it suspends",
            "Move the claim check and the write into a @Transactional function without suspend, or into a TransactionTemplate."),
    UNKNOWN_ENTITY(
            "the changed entity is not known to be the one that a query of this transaction has locked",
            "Lock the job in this method, and change the object that the query returns, instead of one from a parameter, a field or another collection.",
            FixKind.MEND_CHECK),
    UNKNOWN_STATUS(
            "the claim's test of the status is not understood, so it is unknown which jobs it takes",
            "Compare the status with constants, or test it in the query.",
            FixKind.MEND_CHECK),
    NOT_CLAIMED(
            "the claim method may return a job that it has not claimed",
            "Return only the jobs whose epoch it has raised, or in which it has stored a new ticket.",
            FixKind.MEND_CHECK),
    RETURNS_OTHER_EPOCH(
            "the claim method is not known to return the epoch or ticket that it has stored",
            "Return a new record of the key and that value, read from the entity after the change. Wrap it only in an Optional or a list.",
            FixKind.MEND_CHECK),
    CHANGING_KEY(
            "a field that holds the key is assigned after the job was locked",
            "Keep the key in a local variable.",
            FixKind.MEND_CHECK),
    LOADED_WITHOUT_LOCK("the job was loaded at %s without a lock", GapKind.LOCK, FixKind.MEND_CHECK),
    UNLOCKED("no query of its transaction is known to lock the job", GapKind.LOCK, FixKind.MEND_CHECK),
    FLAWED_LOCK(
            "the query at %s %s",
            "Replace it with a query that selects only the job, without a join, and with @Lock(PESSIMISTIC_WRITE) or FOR UPDATE.",
            FixKind.MEND_CHECK),
    LOCK_WITHOUT_TRANSACTION(
            "the query at %s is not known to run in a transaction, so its lock ends at once",
            "Run the query and this change in one @Transactional method that another bean calls.", FixKind.MEND_CHECK),
    LOADED_BEFORE(
            "the job may have been loaded at %s, before the lock, which does not refresh it",
            "Move that load behind the lock.", FixKind.MEND_CHECK),
    POSSIBLY_LOADED_BEFORE(
            "the job may have been loaded at %s, before the lock, which does not refresh it",
            "Test and change the job with one update query instead, because that does not depend on loaded entities.",
            FixKind.MEND_CHECK),
    EXTENDED_CONTEXT(
            "the query at %s uses an extended persistence context, which may return the job as an earlier transaction has left it",
            "Remove type = EXTENDED from @PersistenceContext.", FixKind.MEND_CHECK),
    OUTDATED(
            "the statement at %s changes the table behind the loaded job, whose flush writes the old values back",
            "Make all changes through the entity, or all through statements.", FixKind.MEND_CHECK),
    CLEARED(
            "the call at %s may detach or reload the job, so that its change is lost",
            "Change the job and flush it before that call. With @Modifying, set flushAutomatically = true.",
            FixKind.MEND_CHECK),
    READ_ONLY(
            "the query at %s loads the job as read-only, so its change is never written",
            "Remove that hint.", FixKind.MEND_CHECK),
    HANDED_OVER(
            "the code at %s may change the locked job, or its list, in a way that is not known",
            "Give that code only values of the job, such as its key. Replace any change that it makes with assignments or setters.",
            FixKind.MEND_CHECK),
    EMBEDDED_OR_KEY(
            "%s is the key, or an embedded object with a column of the claim",
            "Change it with an update query.", FixKind.MEND_CHECK),
    NOT_UPDATABLE(
            "JPA does not write %s as it is assigned",
            "Map it to a plain, updatable column. A @Version cannot be the epoch.", FixKind.MEND_CHECK),
    NOT_RAISED(
            "%s is set at %s to a value that may not be greater than the stored one",
            "Only add to the value that the locking query has read. If a retry has to reset it, give the epoch a column of its own.",
            FixKind.MEND_CHECK),
    UNSEEN(
            "%s may be changed by a lifecycle callback, or by code that is not followed",
            "Change it only in the method that has locked the job.", FixKind.MEND_CHECK),
    OLD_TICKET(
            "the ticket that is stored at %s %s",
            "Store the result of UUID.randomUUID(), or null.", FixKind.MEND_CHECK),
    OTHER_EQUALITY(
            "the comparison at %s is not known to compare two values of one type",
            "Use == if one side is a primitive, or else equals on two values of the same type.", FixKind.MEND_CHECK),
    NULL_TICKET(
            "the comparison at %s also passes if both sides are null",
            "Call equals on the claim's value.", FixKind.MEND_CHECK),
    UNKNOWN_EPOCH(
            "the comparison at %s is not known to be with the epoch of this job's claim",
            "Take both the key of the locking query and the compared epoch from one object that the claim has returned.",
            FixKind.MEND_CHECK);

    private static final String AFTER_CHECK = "Run this write only after the claim check has found its row.";
    private static final String LOCK = "Load the job with a query that has @Lock(PESSIMISTIC_WRITE) or FOR UPDATE.";

    final String problem;
    final String fix;
    final FixKind fixKind;

    GapKind(String problem, String fix) {
        this(problem, fix, FixKind.OTHER);
    }

    GapKind(String problem, String fix, FixKind fixKind) {
        this.problem = problem;
        this.fix = fix;
        this.fixKind = fixKind;
    }

    public Gap of(String... details) {
        return new Gap(this, List.of(details), Optional.empty(), Optional.empty());
    }

    /** Returns a gap whose only detail is the place of some code. */
    public Gap of(Position code) {
        return of(code.describe());
    }
}
