package dev.fencing.runtime.internal.jdbc;

import dev.fencing.runtime.InternalAccess;
import dev.fencing.runtime.UnreportedCountException;

/** Reads the update counts of a batch, which JDBC allows a driver to omit. */
public final class BatchCounts {

    private BatchCounts() {}

    /**
     * Returns the update count of one statement in a batch.
     *
     * @throws UnreportedCountException if the driver did not report it
     */
    public static int reported(int[] counts, int index) throws UnreportedCountException {
        int count = counts[index];
        if (count < 0) {
            throw InternalAccess.unreportedCount(index);
        }
        return count;
    }
}
