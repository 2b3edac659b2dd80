package dev.fencing.java.claims.transactions;

import dev.fencing.finding.FixKind;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.jobs.spring.ProxyDoubt;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.types.Exceptions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The step that is missing from the proof of a write.
 *
 * @param details the methods, places and names that its texts show
 * @param exit the {@code return}, {@code throw} or call after which the transaction commits
 * @param check the method whose claim check is at fault
 */
public record Gap(GapKind kind, List<String> details, Optional<Position> exit, Optional<Member> check) {

    public static final Gap NO_CHECK = GapKind.NO_CHECK.of();

    public static final Gap NO_TRANSACTION = GapKind.NO_TRANSACTION.of();

    public static final Gap OTHER_CONNECTION = GapKind.OTHER_CONNECTION.of();

    public static final Gap OTHER_JOB = GapKind.OTHER_JOB.of();

    public static final Gap NOT_WON = GapKind.NOT_WON.of();
    public static final Gap AFTER_COMMIT = GapKind.AFTER_COMMIT.of();
    public static final Gap LOCK_LOST = GapKind.LOCK_LOST.of();

    public static final Gap CALLBACK = GapKind.CALLBACK.of();

    public static final Gap UNFOLLOWED = GapKind.UNFOLLOWED.of();

    public static final Gap TOO_NESTED = GapKind.TOO_NESTED.of();
    public static final Gap TOO_LONG = GapKind.TOO_LONG.of(Budget.LIMIT);
    public static final Gap UNKNOWN_ENTITY = GapKind.UNKNOWN_ENTITY.of();
    public static final Gap NOT_CLAIMED = GapKind.NOT_CLAIMED.of();
    public static final Gap RETURNS_OTHER_EPOCH = GapKind.RETURNS_OTHER_EPOCH.of();

    /** Returns a clause that follows "but". */
    public String problem() {
        return kind.problem.formatted(details.toArray());
    }

    public String fix() {
        return kind.fix.formatted(details.toArray());
    }

    public FixKind fixKind() {
        return kind.fixKind;
    }

    /** Whether a caller may have what is missing here. */
    public boolean dependsOnCaller() {
        return switch (kind) {
            case NO_CHECK, NO_TRANSACTION, OTHER_CONNECTION, BYPASSED_PROXY, LOCK_WITHOUT_TRANSACTION -> true;
            default -> false;
        };
    }

    /** Whether the job is not locked at all, so that the steps after the lock are still open. */
    public boolean asksForLock() {
        return kind == GapKind.UNLOCKED || kind == GapKind.LOADED_WITHOUT_LOCK;
    }

    /** Whether all is known about a change, and only the epoch that it stores is wrong. */
    public boolean lowersEpoch() {
        return kind == GapKind.NOT_RAISED;
    }

    /** Whether the locked entity may be outdated, and no single load is known to be the cause. */
    public boolean asksForQuery() {
        return kind == GapKind.POSSIBLY_LOADED_BEFORE;
    }

    /** Whether other code of the transaction drops a change, or is undone by it. */
    public boolean isInterference() {
        return kind == GapKind.OUTDATED || kind == GapKind.CLEARED;
    }

    /** Returns the gap for a path on which a statement has failed. The write may follow a successful check there. */
    public Gap afterFailure() {
        return kind == GapKind.RETURNS ? new Gap(GapKind.RETURNS_AFTER_FAILURE, details, exit, check) : this;
    }

    public static Gap ofProxy(Member method, ProxyDoubt doubt) {
        return switch (doubt) {
            case ProxyDoubt.Advised(Member advice) -> GapKind.ADVISED.of(advice.sourceName(), method.sourceName());
            case ProxyDoubt.IgnoredAnnotation _ -> GapKind.IGNORED_ANNOTATION.of(method.sourceName());
            case ProxyDoubt.Suspending _ -> GapKind.SUSPENDING.of(method.sourceName());
        };
    }

    public static Gap flawedCheck(Member method, String why) {
        return GapKind.FLAWED_CHECK.of(method.sourceName(), why).ofCheck(method);
    }

    public static Gap otherEpoch(Member method) {
        return GapKind.OTHER_EPOCH.of(method.sourceName()).ofCheck(method);
    }

    public static Gap regrouped(Member method) {
        return GapKind.REGROUPED.of(method.sourceName()).ofCheck(method);
    }

    public static Gap otherKey(Member method) {
        return GapKind.OTHER_KEY.of(method.sourceName()).ofCheck(method);
    }

    public static Gap returns(String code, Optional<Position> exit) {
        return GapKind.RETURNS.of(code, where(" at ", exit)).after(exit);
    }

    /** Explains {@link #LOCK_LOST}. Without its catch clause, a loop would abandon the remaining jobs. */
    public static Gap caught(Position clause, boolean isInLoop) {
        return caught(clause, isInLoop, List.of());
    }

    public static Gap caught(Position clause, boolean isInLoop, List<Position> others) {
        String places = others.stream().map(Position::describe).distinct().collect(Collectors.joining(", "));
        return GapKind.CAUGHT.of(
                clause.describe(),
                isInLoop ? "loop" : "try",
                others.isEmpty() ? "" : " Do the same at " + places + ".");
    }

    public static Gap commitsOn(String code, String thrown, Optional<Position> exit) {
        String type = Names.simple(thrown);
        return GapKind.COMMITS_ON
                .of(code, thrown.equals(Exceptions.EXCEPTION) ? "a checked exception" : type, where(" from ", exit))
                .after(exit);
    }

    public static Gap mayCommit(String code) {
        return GapKind.MAY_COMMIT.of(code);
    }

    private static String where(String preposition, Optional<Position> exit) {
        return exit.map(each -> preposition + each.describe()).orElse("");
    }

    private Gap after(Optional<Position> end) {
        return new Gap(kind, details, end, check);
    }

    private Gap ofCheck(Member method) {
        return new Gap(kind, details, exit, Optional.of(method));
    }
}
