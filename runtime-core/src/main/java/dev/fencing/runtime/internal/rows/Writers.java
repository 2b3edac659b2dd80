package dev.fencing.runtime.internal.rows;

import dev.fencing.runtime.EpochCounter;

/**
 * Says which jobs write a set of rows. Epochs from different counters cannot be compared, so this decides which tokens
 * the rows accept.
 */
public sealed interface Writers {

    /** Not declared: several jobs may write the rows, each with its own counter. */
    record Undeclared() implements Writers {
        @Override
        public boolean areOrderedBy(EpochCounter counter) {
            return false;
        }
    }

    /** Each row is written by one job, so that job's counter orders all its writes. */
    record OneJob() implements Writers {
        @Override
        public boolean areOrderedBy(EpochCounter counter) {
            return true;
        }
    }

    /** The rows are written by jobs that all take their epochs from this shared counter. */
    record Sharing(String counterName) implements Writers {
        @Override
        public boolean areOrderedBy(EpochCounter counter) {
            return counter instanceof EpochCounter.Shared shared
                    && shared.name().equals(counterName);
        }
    }

    /** Whether all writes to the rows use epochs from this counter. */
    boolean areOrderedBy(EpochCounter counter);
}
