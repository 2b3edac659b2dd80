package dev.fencing.java.jobs.paths;

import dev.fencing.sql.tables.FencedTable;
import java.util.Optional;

/**
 * What a caller must know about a write that it reaches. It names no member, so each table has only a few.
 *
 * @param byOwnObject whether only the caller's own object covers it, whose proxy has returned when a task of it runs
 * @param onJobConnection whether the write is on the caller's thread and the application's pool, where a job fences it
 * @param managed whether it goes through JPA or Spring Data
 * @param open what decides whether the table is written, unless the class of the written object is known
 * @param receiver the class that {@code this} must have for the write to be reached, or empty
 * @param check whether the application's own transaction checks the claim
 */
public record Reach(
        FencedTable table,
        Cover cover,
        boolean byOwnObject,
        boolean onJobConnection,
        boolean managed,
        Optional<OpenType> open,
        String receiver,
        Check check) {

    /** Creates a write as its own member sees it. */
    public Reach(FencedTable table, boolean onJobConnection, boolean managed) {
        this(table, Cover.NONE, false, onJobConnection, managed, Optional.empty(), "", Check.NONE);
    }

    /** Whether a {@code @NonJobWriter} lies between the caller and the write. */
    public enum Cover {
        NONE,
        DECLARED,
        /** One does that says that a stale write does no harm. */
        BACKGROUND,
        /** None does. The write is on the caller's thread, but after the commit, when a writer there has returned. */
        AFTER_COMMIT,
        /** None does, and one around the caller would not apply. */
        IMPOSSIBLE
    }

    /** Whether the write commits only with a successful claim check. */
    public enum Check {
        NONE,
        /** That depends on code that javac does not see. */
        UNSEEN,
        PROVED
    }

    public boolean isCovered() {
        return cover == Cover.DECLARED || cover == Cover.BACKGROUND;
    }

    /** Whether a job's lease is all that fences the write. */
    public boolean reliesOnLease() {
        return onJobConnection && cover != Cover.BACKGROUND && check != Check.PROVED;
    }

    /** Whether the write is on the caller's thread, and no code on the way holds a claim. */
    public boolean staysWithCaller() {
        return cover == Cover.NONE || cover == Cover.AFTER_COMMIT;
    }

    /** Whether nothing around the caller can make the write acceptable. */
    boolean isLost() {
        return cover == Cover.IMPOSSIBLE && !onJobConnection && check != Check.PROVED;
    }

    /** Returns the write as seen from outside a non-job writer for its table. */
    public Reach covered() {
        return cover == Cover.NONE ? with(Cover.DECLARED) : this;
    }

    /** The same for the annotation of the object that is running. */
    public Reach coveredByOwnObject() {
        return cover == Cover.NONE
                ? new Reach(table, Cover.DECLARED, true, onJobConnection, managed, open, receiver, check)
                : this;
    }

    /** Returns a covered write as seen from outside a background writer, which answers for its own thread only. */
    Reach inBackground() {
        return cover == Cover.DECLARED && onJobConnection && !table.hasEpochColumn() ? with(Cover.BACKGROUND) : this;
    }

    /** Returns the write as seen from another object. */
    Reach throughProxy() {
        return byOwnObject ? new Reach(table, cover, false, onJobConnection, managed, open, receiver, check) : this;
    }

    Reach uncovered() {
        return with(Cover.NONE);
    }

    /** Returns the write as seen from where the scope of a non-job writer does not extend to it. */
    Reach beyondWriters() {
        return staysWithCaller() ? with(Cover.IMPOSSIBLE) : this;
    }

    /** The same for code at the end of the caller's transaction, which is still part of a request. */
    Reach afterCommit() {
        return table.requestsMayWrite() && staysWithCaller() ? with(Cover.AFTER_COMMIT) : beyondWriters();
    }

    Reach withJobConnection() {
        return new Reach(table, cover, byOwnObject, true, managed, open, receiver, check);
    }

    Reach offJobConnection() {
        return new Reach(table, cover, byOwnObject, false, managed, open, receiver, check);
    }

    public Reach of(Optional<OpenType> type) {
        return new Reach(table, cover, byOwnObject, onJobConnection, managed, type, receiver, check);
    }

    Reach with(Check other) {
        return new Reach(table, cover, byOwnObject, onJobConnection, managed, open, receiver, other);
    }

    Reach on(String type) {
        return new Reach(table, cover, byOwnObject, onJobConnection, managed, open, type, check);
    }

    /** Whether the rules for a write of an entity are still to be applied. */
    boolean isUnchecked() {
        return open.filter(OpenType::unchecked).isPresent();
    }

    Reach with(Cover other) {
        boolean covers = other == Cover.DECLARED || other == Cover.BACKGROUND;
        return new Reach(table, other, byOwnObject && covers, onJobConnection, managed, open, receiver, check);
    }
}
