package dev.fencing.code.commit;

import java.util.Optional;

/** The steps that can be missing between the lock of a job's row and the commit of its change. */
public final class RowGaps {

    public static final Gap UNKNOWN_ENTITY = GapKind.UNKNOWN_ENTITY.of();

    public static final Gap UNKNOWN_STATUS = GapKind.UNKNOWN_STATUS.of();
    public static final Gap NOT_CLAIMED = GapKind.NOT_CLAIMED.of();
    public static final Gap OTHER_EPOCH = GapKind.RETURNS_OTHER_EPOCH.of();
    public static final Gap CHANGING_KEY = GapKind.CHANGING_KEY.of();

    private RowGaps() {}

    /** Whether other code of the transaction drops a change, or is undone by it. */
    public static boolean isInterference(Gap gap) {
        return gap.kind() == GapKind.OUTDATED || gap.kind() == GapKind.CLEARED;
    }

    public static Gap unlocked(Optional<Position> load) {
        return load.map(at -> GapKind.LOADED_WITHOUT_LOCK.of(at.describe())).orElse(GapKind.UNLOCKED.of());
    }

    public static Gap flawedLock(Position at, String why) {
        return GapKind.FLAWED_LOCK.of(at.describe(), why);
    }

    public static Gap noTransaction(Position at) {
        return GapKind.LOCK_WITHOUT_TRANSACTION.of(at.describe());
    }

    /** {@code isInTransaction} is false for a load that only shares a web request with the lock, or is not certain. */
    public static Gap loadedBefore(Position at, boolean isInTransaction) {
        return isInTransaction
                ? GapKind.LOADED_BEFORE.of(at.describe())
                : GapKind.POSSIBLY_LOADED_BEFORE.of(at.describe());
    }

    public static Gap extendedContext(Position at) {
        return GapKind.EXTENDED_CONTEXT.of(at.describe());
    }

    public static Gap outdated(Position at) {
        return GapKind.OUTDATED.of(at.describe());
    }

    public static Gap cleared(Position at) {
        return GapKind.CLEARED.of(at.describe());
    }

    public static Gap readOnly(Position at) {
        return GapKind.READ_ONLY.of(at.describe());
    }

    public static Gap handedOver(Position at) {
        return GapKind.HANDED_OVER.of(at.describe());
    }

    public static Gap embeddedOrKey(String attribute) {
        return GapKind.EMBEDDED_OR_KEY.of(attribute);
    }

    public static Gap notUpdatable(String attribute) {
        return GapKind.NOT_UPDATABLE.of(attribute);
    }

    public static Gap notRaised(String attribute, Position at) {
        return GapKind.NOT_RAISED.of(attribute, at.describe());
    }

    public static Gap unseen(String attribute) {
        return GapKind.UNSEEN.of(attribute);
    }

    public static Gap oldTicket(Position at, String why) {
        return GapKind.OLD_TICKET.of(at.describe(), why);
    }

    public static Gap otherEquality(Position at) {
        return GapKind.OTHER_EQUALITY.of(at.describe());
    }

    public static Gap nullTicket(Position at) {
        return GapKind.NULL_TICKET.of(at.describe());
    }

    public static Gap unknownEpoch(Position at) {
        return GapKind.UNKNOWN_EPOCH.of(at.describe());
    }
}
