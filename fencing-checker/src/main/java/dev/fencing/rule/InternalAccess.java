package dev.fencing.rule;

import dev.fencing.rule.check.SqlChecker;
import dev.fencing.rule.context.EpochCounters;

/**
 * Lets Fencing's other packages reach the {@link SqlChecker} inside a {@link FenceChecker}. Not part of the supported
 * API.
 */
public final class InternalAccess {

    private InternalAccess() {}

    public static FenceChecker of(SqlChecker engine) {
        return new FenceChecker(engine);
    }

    public static SqlChecker engine(FenceChecker checker) {
        return checker.engine();
    }

    public static FenceChecker withCounters(FenceChecker checker, EpochCounters counters) {
        return new FenceChecker(checker.engine().withCounters(counters));
    }
}
