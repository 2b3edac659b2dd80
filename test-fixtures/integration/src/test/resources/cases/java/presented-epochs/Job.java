import dev.fencing.annotations.FencingEpoch;

/** One type for enqueueing, finding and claiming. */
record Job(long id, String title, @FencingEpoch int epoch) {

    static Job pending(long id) {
        return new Job(id, "", 0);
    }

    Job titled(String other) {
        return copy(other, epoch);
    }

    Job next() {
        return copy(title, epoch + 1);
    }

    private Job copy(String other, @FencingEpoch int value) {
        return new Job(id, other, value);
    }
}
