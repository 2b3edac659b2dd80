package dev.fencing.runtime;

/** Reads the update counts of a batch, which JDBC allows a driver to omit. */
final class BatchCounts {

    private BatchCounts() {}

    /**
     * Returns the update count of one statement in a batch.
     *
     * @throws UnreportedCountException if the driver did not report it
     */
    static int reported(int[] counts, int index) throws UnreportedCountException {
        int count = counts[index];
        if (count < 0) {
            throw new UnreportedCountException(index);
        }
        return count;
    }
}
