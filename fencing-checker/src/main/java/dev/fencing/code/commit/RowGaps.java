package dev.fencing.code.commit;

import dev.fencing.rule.FixKind;
import java.util.Optional;

/** The steps that can be missing between the lock of a job's row and the commit of its change. */
public final class RowGaps {
    static final String LOCK = "Load the job with a query that has @Lock(PESSIMISTIC_WRITE) or FOR UPDATE.";

    static final String RAISE =
            "Only add to the value that the locking query has read. If a retry has to reset it, give the epoch a column of its own.";
    static final String QUERY =
            "Test and change the job with one update query instead, because that does not depend on loaded entities.";
    private static final String ONE_WAY = "Make all changes through the entity, or all through statements.";
    private static final String FLUSH =
            "Change the job and flush it before that call. With @Modifying, set flushAutomatically = true.";

    public static final Gap UNKNOWN_ENTITY = gap(
            "the changed entity is not known to be the one that a query of this transaction has locked",
            "Lock the job in this method, and change the object that the query returns, instead of one from a parameter, a field or another collection.");

    public static final Gap UNKNOWN_STATUS = gap(
            "the claim's test of the status is not understood, so it is unknown which jobs it takes",
            "Compare the status with constants, or test it in the query.");
    public static final Gap NOT_CLAIMED = gap(
            "the claim method may return a job that it has not claimed",
            "Return only the jobs whose epoch it has raised, or in which it has stored a new ticket.");
    public static final Gap OTHER_EPOCH = gap(
            "the claim method is not known to return the epoch or ticket that it has stored",
            "Return a new record of the key and that value, read from the entity after the change. Wrap it only in an Optional or a list.");
    public static final Gap CHANGING_KEY =
            gap("a field that holds the key is assigned after the job was locked", "Keep the key in a local variable.");

    private RowGaps() {}

    /** Whether other code of the transaction drops a change, or is undone by it. */
    public static boolean isInterference(Gap gap) {
        return gap.fix().equals(ONE_WAY) || gap.fix().equals(FLUSH);
    }

    public static Gap unlocked(Optional<Position> load) {
        return gap(
                load.map(at -> "the job was loaded at " + at.describe() + " without a lock")
                        .orElse("no query of its transaction is known to lock the job"),
                LOCK);
    }

    public static Gap flawedLock(Position at, String why) {
        return gap(
                "the query at " + at.describe() + " " + why,
                "Replace it with a query that selects only the job, without a join, and with @Lock(PESSIMISTIC_WRITE) or FOR UPDATE.");
    }

    public static Gap noTransaction(Position at) {
        return gap(
                "the query at " + at.describe() + " is not known to run in a transaction, so its lock ends at once",
                "Run the query and this change in one @Transactional method that another bean calls.");
    }

    /** {@code isInTransaction} is false for a load that only shares a web request with the lock, or is not certain. */
    public static Gap loadedBefore(Position at, boolean isInTransaction) {
        return gap(
                "the job may have been loaded at " + at.describe() + ", before the lock, which does not refresh it",
                isInTransaction ? "Move that load behind the lock." : QUERY);
    }

    public static Gap extendedContext(Position at) {
        return gap(
                "the query at " + at.describe()
                        + " uses an extended persistence context, which may return the job as an earlier transaction has left it",
                "Remove type = EXTENDED from @PersistenceContext.");
    }

    public static Gap outdated(Position at) {
        return gap(
                "the statement at " + at.describe()
                        + " changes the table behind the loaded job, whose flush writes the old values back",
                ONE_WAY);
    }

    public static Gap cleared(Position at) {
        return gap("the call at " + at.describe() + " may detach or reload the job, so that its change is lost", FLUSH);
    }

    public static Gap readOnly(Position at) {
        return gap(
                "the query at " + at.describe() + " loads the job as read-only, so its change is never written",
                "Remove that hint.");
    }

    public static Gap handedOver(Position at) {
        return gap(
                "the code at " + at.describe() + " may change the locked job, or its list, in a way that is not known",
                "Give that code only values of the job, such as its key. Replace any change that it makes with assignments or setters.");
    }

    public static Gap embeddedOrKey(String attribute) {
        return gap(
                attribute + " is the key, or an embedded object with a column of the claim",
                "Change it with an update query.");
    }

    public static Gap notUpdatable(String attribute) {
        return gap(
                "JPA does not write " + attribute + " as it is assigned",
                "Map it to a plain, updatable column. A @Version cannot be the epoch.");
    }

    public static Gap notRaised(String attribute, Position at) {
        return gap(
                attribute + " is set at " + at.describe() + " to a value that may not be greater than the stored one",
                RAISE);
    }

    public static Gap unseen(String attribute) {
        return gap(
                attribute + " may be changed by a lifecycle callback, or by code that is not followed",
                "Change it only in the method that has locked the job.");
    }

    public static Gap oldTicket(Position at, String why) {
        return gap(
                "the ticket that is stored at " + at.describe() + " " + why,
                "Store the result of UUID.randomUUID(), or null.");
    }

    public static Gap otherEquality(Position at) {
        return gap(
                "the comparison at " + at.describe() + " is not known to compare two values of one type",
                "Use == if one side is a primitive, or else equals on two values of the same type.");
    }

    public static Gap nullTicket(Position at) {
        return gap(
                "the comparison at " + at.describe() + " also passes if both sides are null",
                "Call equals on the claim's value.");
    }

    public static Gap unknownEpoch(Position at) {
        return gap(
                "the comparison at " + at.describe() + " is not known to be with the epoch of this job's claim",
                "Take both the key of the locking query and the compared epoch from one object that the claim has returned.");
    }

    private static Gap gap(String problem, String fix) {
        return new Gap(problem, fix, FixKind.MEND_CHECK);
    }
}
