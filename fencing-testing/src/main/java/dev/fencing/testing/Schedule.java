package dev.fencing.testing;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What happens while worker A is paused. Worker B pauses when it has changed the job, or a table with the epoch
 * predicate, {@code changesOfB} times.
 */
record Schedule(String words, int changesOfB) {

    static final Schedule B_CLAIMS = new Schedule("another worker had claimed the job", 1);
    static final Schedule B_FINISHES = new Schedule("another worker had finished it", Integer.MAX_VALUE);
    static final Schedule CANCEL = new Schedule("it was cancelled", 0);
    static final Schedule EXPIRY_AND_CANCEL = new Schedule("it was cancelled with an expired lease", 0);

    /** Only shows whether the job can be taken at all. It proves no fence, because it may move a token. */
    static final Schedule ALL_TIMES_PASS = new Schedule("all its times had passed", 1);

    /** B stops in each state in which it holds the job, because A's check may be wrong for only one of them. */
    static List<Schedule> all(int changesOfJob) {
        return Stream.concat(
                        IntStream.range(1, Math.max(2, changesOfJob))
                                .mapToObj(each -> new Schedule(B_CLAIMS.words, each)),
                        Stream.of(B_FINISHES, CANCEL, EXPIRY_AND_CANCEL))
                .toList();
    }

    boolean cancels() {
        return changesOfB == 0;
    }
}
