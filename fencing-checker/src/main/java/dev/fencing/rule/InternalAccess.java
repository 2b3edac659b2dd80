package dev.fencing.rule;

import dev.fencing.rule.check.SqlChecker;

/** Gives Fencing's other packages the engine of a {@link FenceChecker}. Not part of the supported API. */
public final class InternalAccess {

    private InternalAccess() {}

    public static SqlChecker engine(FenceChecker checker) {
        return checker.engine();
    }
}
