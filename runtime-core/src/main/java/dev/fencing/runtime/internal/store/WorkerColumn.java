package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.JobId;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the worker column of a lease row says, as in {@code pid-7@web-1 ^5e1f0k ~k3f9a0c9d4/30 #5e1f09c2
 * [run:c:1k3f9a2:b80x:mjp3k2l1:0] (attempt 2)}. Each claim replaces all of it, so a claim of an earlier release, or one
 * that must not be resumed, leaves no record of a run. Earlier releases take the tick and the ticket for part of the
 * name.
 *
 * @param name the worker's own name
 * @param tick present only if a cron timer has begun the run
 * @param ticket empty if the claim has been revoked, or is that of an earlier release
 * @param run present only if the claim has asked for its run to be resumed
 */
public record WorkerColumn(
        String name, Optional<Tick> tick, Optional<Ticket> ticket, Optional<Run> run, Mark mark, int attempt) {

    /** What has been done about a run since its claim. With a pause, the name is the operator's reason. */
    public enum Mark {
        NONE(""),
        /** An instance has logged that the run is unfinished. */
        REPORTED(" (reported)"),
        STOPPED(" (stopped)"),
        PAUSED(" (paused)"),
        PAUSED_AFTER_SUCCESS(" (paused, done)");

        private final String text;

        Mark(String text) {
            this.text = text;
        }
    }

    /**
     * The job that has begun a run. Each part is a hash.
     *
     * @param schedule four characters for each of its timers
     */
    public record Owner(String application, String method, String schedule) {

        /** The owner of a run that no annotated method has begun. */
        public static final Owner NONE = new Owner("", "00000000", "");

        public static final int TIMER_LENGTH = 4;

        /** A job keeps its identity as long as it keeps either its method or one of its timers. */
        public boolean isSameJob(Owner other) {
            return application.equals(other.application)
                    && (method.equals(other.method) || !Collections.disjoint(timers(), other.timers()));
        }

        private List<String> timers() {
            return IntStream.range(0, schedule.length() / TIMER_LENGTH)
                    .mapToObj(i -> schedule.substring(i * TIMER_LENGTH, (i + 1) * TIMER_LENGTH))
                    .toList();
        }
    }

    /**
     * A run that may be resumed.
     *
     * @param repeatsFailures whether it may also be repeated after it has thrown
     * @param isByOperator whether it starts no minimum interval
     * @param firstStart by the clock of the worker, whose timer has chosen the day
     * @param earlierStarts how many starts of the job in a row have come to nothing before this run
     */
    public record Run(
            Owner owner, boolean repeatsFailures, boolean isByOperator, Instant firstStart, int earlierStarts) {

        private String text() {
            return " #" + owner.method() + " [run:" + (repeatsFailures ? "f" : "c") + (isByOperator ? "o" : "") + ":"
                    + owner.application() + ":"
                    + owner.schedule() + ":" + Long.toString(Math.max(0, firstStart.toEpochMilli()), 36) + ":"
                    + earlierStarts + "]";
        }
    }

    /** The width of the column in the shipped tables. */
    public static final int USUAL_WIDTH = 100;

    /** The attempt of an operator's run that has no {@link Run} to show who began it. */
    public static final int EXTRA_ATTEMPT = 0;

    /** The SQL condition that the column has a {@link Run}. */
    static final String HAS_RUN = "COALESCE({worker}, '') LIKE '% [run:%'";

    /** The SQL condition that the column has the reason for a pause. */
    static final String HAS_PAUSE = "COALESCE({worker}, '') LIKE '% (paused%) (attempt 5)'";

    private static final String CUT = "...";

    private static final Pattern FORMAT = Pattern.compile(
            "(?<name>.*?)(?<tick>" + Tick.FORMAT + ")?(?<ticket>" + Ticket.FORMAT + ")?"
                    + "(?: #(?<method>[0-9a-f]{8}) \\[run:(?<kind>[cf]o?):(?<application>[0-9a-z]*)"
                    + ":(?<schedule>[0-9a-z]*):(?<start>[0-9a-z]{1,12}):(?<starts>\\d{1,9})])?"
                    + "(?<mark> \\((?:reported|stopped|paused|paused, done)\\))?"
                    + "(?: \\(attempt (?<attempt>\\d{1,9})\\))?",
            Pattern.DOTALL);

    /** Returns a column that is not yet that of a claim. */
    public static WorkerColumn of(String name, Optional<Run> run, Mark mark, int attempt) {
        return new WorkerColumn(name, Optional.empty(), Optional.empty(), run, mark, attempt);
    }

    /** Reads a column of any release. Text in another format is all name. */
    public static WorkerColumn parse(String text) {
        Matcher parts = FORMAT.matcher(text);
        if (!parts.matches()) {
            throw new AssertionError("Any text matches.");
        }
        Optional<Run> run = Optional.ofNullable(parts.group("method"))
                .map(method -> new Run(
                        new Owner(parts.group("application"), method, parts.group("schedule")),
                        parts.group("kind").startsWith("f"),
                        parts.group("kind").endsWith("o"),
                        Instant.ofEpochMilli(Long.parseLong(parts.group("start"), 36)),
                        Integer.parseInt(parts.group("starts"))));
        int attempt = parts.group("attempt") == null ? 1 : Integer.parseInt(parts.group("attempt"));
        Mark mark = Stream.of(Mark.values())
                .filter(each -> each.text.equals(parts.group("mark")))
                .findFirst()
                .orElse(Mark.NONE);
        WorkerColumn column = new WorkerColumn(
                parts.group("name"),
                Optional.ofNullable(parts.group("tick")).map(Tick::parse),
                Optional.ofNullable(parts.group("ticket")).map(Ticket::parse),
                run,
                mark,
                attempt);
        // A reason is an operator's text, whatever it looks like.
        return column.isPaused()
                ? of(text.substring(0, parts.start("mark")), Optional.empty(), mark, 1)
                : column.marked(mark);
    }

    /** Returns the whole text for a pause. */
    public static String ofPause(String reason, Mark mark) {
        return of(reason, Optional.empty(), mark, 1).text(Integer.MAX_VALUE);
    }

    /** Whether nobody needs to be told of the run any longer. */
    public boolean isReported() {
        return mark != Mark.NONE;
    }

    boolean isPaused() {
        return mark == Mark.PAUSED || mark == Mark.PAUSED_AFTER_SUCCESS;
    }

    boolean isOperators() {
        return mark == Mark.STOPPED || isPaused();
    }

    /**
     * Whether a due time in the future stems from an earlier success. A stored row may have one from the start of its
     * run.
     */
    boolean keepsInterval() {
        return attempt == EXTRA_ATTEMPT
                || mark == Mark.STOPPED
                || run.filter(Run::isByOperator).isPresent();
    }

    public boolean isBegunBy(Owner job) {
        return run.filter(begun -> begun.owner().isSameJob(job)).isPresent();
    }

    /** Whether the column shows that a job of another application than this job's has begun the run. */
    public boolean isForeignTo(Owner job) {
        return run.map(Run::owner)
                .filter(owner -> !owner.equals(Owner.NONE) && !job.equals(Owner.NONE))
                .filter(owner -> !owner.application().equals(job.application()))
                .isPresent();
    }

    public WorkerColumn marked(Mark other) {
        return new WorkerColumn(name, tick, ticket, run, other, other == Mark.STOPPED ? 1 : attempt);
    }

    public WorkerColumn withTick(Optional<Tick> other) {
        return new WorkerColumn(name, other, ticket, run, mark, attempt);
    }

    public WorkerColumn withTicket(Optional<Ticket> other) {
        return new WorkerColumn(name, tick, other, run, mark, attempt);
    }

    public WorkerColumn withEarlierStarts(int count) {
        return new WorkerColumn(
                name,
                tick,
                ticket,
                run.map(begun -> new Run(
                        begun.owner(), begun.repeatsFailures(), begun.isByOperator(), begun.firstStart(), count)),
                mark,
                attempt);
    }

    /**
     * Returns the text for a column of this width. A long name loses its beginning. If the notes alone are too long,
     * the tick is left out, and then the record of the run, which is then reported instead of being resumed.
     */
    public String text(int width) {
        // Stored rows mark an operator's action with the fifth attempt, and HAS_PAUSE looks for that.
        int shown = isOperators() ? 5 : attempt;
        String end = mark.text + (shown == 1 ? "" : " (attempt " + shown + ")");
        String claim = ticket.map(Ticket::text).orElse("");
        String withRun = claim + run.map(Run::text).orElse("") + end;
        String withTick = tick.map(Tick::text).orElse("") + withRun;
        String notes = Stream.of(withTick, withRun)
                .filter(each -> each.length() <= width)
                .findFirst()
                .orElse(claim + end);
        int room = width - notes.length();
        if (name.codePointCount(0, name.length()) > room && room >= CUT.length()) {
            // Without the mark, the rest of a process id would look like another one.
            return CUT + last(name, room - CUT.length()) + notes;
        }
        return last(name + notes, width);
    }

    private static String last(String text, int characters) {
        int surplus = text.codePointCount(0, text.length()) - characters;
        return surplus > 0 ? text.substring(text.offsetByCodePoints(0, surplus)) : text;
    }

    public String printableName() {
        return name.isEmpty() ? "an unnamed worker" : JobId.of(name).printable();
    }
}
