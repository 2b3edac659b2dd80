package dev.fencing.rule;

import dev.fencing.rule.check.SqlChecker;

/**
 * Lets Fencing's other packages reach the {@link SqlChecker} inside a {@link FenceChecker}. Not part of the supported
 * API.
 */
public final class InternalAccess {

    private InternalAccess() {}

    public static SqlChecker engine(FenceChecker checker) {
        return checker.engine();
    }
}
