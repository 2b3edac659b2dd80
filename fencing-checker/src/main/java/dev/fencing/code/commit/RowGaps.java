package dev.fencing.code.commit;

import java.util.Optional;

/** The steps that can be missing between the lock of a job's row and the commit of its change. */
public final class RowGaps {
    static final String LOCK =
            "Load the job with a query that has @Lock(PESSIMISTIC_WRITE) or FOR UPDATE, in the transaction that tests and changes it.";

    static final String RAISE =
            "Only add to the value that the locking query has read. If a retry has to reset it, give the epoch a column of its own.";
    private static final String ONE_WAY = "Make all changes through the entity, or all through statements.";
    private static final String FLUSH =
            "Change the job and flush it before that call. With @Modifying, set flushAutomatically = true.";

    public static final Gap UNKNOWN_ENTITY = new Gap(
            "the changed entity is not known to be the one that a query of this transaction has locked",
            LOCK + " Change the result of that query, and do not pass it through a field or another collection.");

    public static final Gap UNKNOWN_STATUS = new Gap(
            "the claim's test of the status is not understood, so it is unknown which jobs it takes",
            "Compare the status with constants, or test it in the query.");
    public static final Gap NOT_CLAIMED = new Gap(
            "the claim method may return a job that it has not claimed",
            "Return only the jobs whose epoch it has raised, or in which it has stored a new ticket.");
    public static final Gap OTHER_EPOCH = new Gap(
            "the claim method is not known to return the epoch or ticket that it has stored",
            "Return the entity, or read the new value from it after the change and pass that to the constructor of the result.");
    public static final Gap CHANGING_KEY = new Gap(
            "a field that holds the key is assigned after the job was locked", "Keep the key in a local variable.");

    private RowGaps() {}

    /** Whether other code of the transaction drops a change, or is undone by it. */
    public static boolean isInterference(Gap gap) {
        return gap.fix().equals(ONE_WAY) || gap.fix().equals(FLUSH);
    }

    public static Gap unlocked(Optional<Position> load) {
        return new Gap(
                load.map(at -> "the job was loaded at " + at.describe() + " without a lock")
                        .orElse("no query of its transaction is known to lock the job"),
                LOCK);
    }

    public static Gap flawedLock(Position at, String why) {
        return new Gap("the query at " + at.describe() + " " + why, LOCK);
    }

    public static Gap noTransaction(Position at) {
        return new Gap(
                "the query at " + at.describe() + " is not known to run in a transaction, so its lock ends at once",
                "Lock, test and change the job in one transaction: in a @Transactional method that another bean calls, or in a TransactionTemplate.");
    }

    public static Gap loadedBefore(Position at) {
        return new Gap(
                "the job may have been loaded at " + at.describe()
                        + ", before the lock, and a query does not refresh a loaded entity",
                "Lock the job before anything else loads it or an entity that refers to it, or flush and clear the EntityManager first. Unless spring.jpa.open-in-view is false, all transactions of a web request share their entities.");
    }

    public static Gap extendedContext(Position at) {
        return new Gap(
                "the query at " + at.describe()
                        + " uses an extended persistence context, which may return the job as an earlier transaction has left it",
                "Remove type = EXTENDED from @PersistenceContext.");
    }

    public static Gap outdated(Position at) {
        return new Gap(
                "the statement at " + at.describe()
                        + " changes the table behind the loaded job, whose flush writes the old values back",
                ONE_WAY);
    }

    public static Gap cleared(Position at) {
        return new Gap(
                "the call at " + at.describe() + " may detach or reload the job, so that its change is lost", FLUSH);
    }

    public static Gap readOnly(Position at) {
        return new Gap(
                "the query at " + at.describe() + " loads the job as read-only, so its change is never written",
                "Remove that hint.");
    }

    public static Gap handedOver(Position at) {
        return new Gap(
                "the code at " + at.describe() + " may change the locked job, or its list, in a way that is not known",
                "Assign the fields of the entity, or call its setters.");
    }

    public static Gap embeddedOrKey(String attribute) {
        return new Gap(
                attribute + " is the key, or an embedded object with a column of the claim",
                "Change it with an update query.");
    }

    public static Gap notUpdatable(String attribute) {
        return new Gap(
                "JPA does not write " + attribute + " as it is assigned",
                "Map it to a plain, updatable column. A @Version cannot be the epoch.");
    }

    public static Gap notRaised(String attribute, Position at) {
        return new Gap(
                attribute + " is set at " + at.describe() + " to a value that may not be greater than the stored one",
                RAISE);
    }

    public static Gap unseen(String attribute) {
        return new Gap(
                attribute + " may be changed by a lifecycle callback, or by code that is not followed",
                "Change it only in the method that has locked the job.");
    }

    public static Gap oldTicket(Position at, String why) {
        return new Gap(
                "the ticket that is stored at " + at.describe() + " " + why,
                "Store the result of UUID.randomUUID(), or null.");
    }

    public static Gap otherEquality(Position at) {
        return new Gap(
                "the comparison at " + at.describe() + " is not known to compare two values of one type",
                "Use == if one side is a primitive, or else equals on two values of the same type.");
    }

    public static Gap nullTicket(Position at) {
        return new Gap(
                "the comparison at " + at.describe() + " also passes if both sides are null",
                "Also require the held status, or call equals on the claim's value.");
    }

    public static Gap unknownEpoch(Position at) {
        return new Gap(
                "the comparison at " + at.describe()
                        + " is not known to be with the epoch of the claim whose key the query was given",
                "Lock the job by its key. Pass the claim, or its key and a @FencingEpoch parameter, to the method that begins the transaction.");
    }
}
