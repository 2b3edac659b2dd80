package dev.fencing.finding;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The fix of a finding as a value, from which {@link Finding#remedy} is made. The rules for SQL do not know who runs a
 * statement, so they offer a part for each kind of caller. The Java analysis chooses among them.
 *
 * @param subject the declarations that would mend the finding, and perhaps others: the places that lack a mark, or the
 *     statuses that would have to be held
 * @param setUp what the application needs before the fix can run
 */
public record Fix(List<Part> parts, List<String> subject, Set<SetUpStep> setUp) {

    /** For code in which no action is always safe. Its finding only links to the rule's page. */
    public static final Fix NONE = new Fix(List.of(), List.of());

    /** The code for which a part is meant. */
    public enum Caller {
        ANY(""),
        OPERATOR("-- Or, if no worker runs it, annotate its method with "),
        REAPER("-- Or, in a reaper, only add: "),
        /** A job that writes a row more than once. */
        REPEATING_JOB("-- ");

        private final String introduction;

        Caller(String introduction) {
            this.introduction = introduction;
        }
    }

    /**
     * A step or a remark, which begins on a line of its own.
     *
     * @param isShared whether it names the place that it changes, so that it mends all findings that have it
     */
    public record Part(Caller caller, String text, boolean isShared) {
        public Part(Caller caller, String text) {
            this(caller, text, false);
        }
    }

    public Fix(List<Part> parts, List<String> subject) {
        this(parts, subject, Set.of());
    }

    /** Returns a step that a run prints once, however many findings it mends. */
    public static Fix shared(String text) {
        return new Fix(List.of(new Part(Caller.ANY, text, true)), List.of());
    }

    /** Adds the steps of another fix that this one lacks. */
    public Fix then(Fix next) {
        return new Fix(
                Stream.concat(parts.stream(), next.parts.stream()).distinct().toList(),
                subject,
                Stream.concat(setUp.stream(), next.setUp.stream()).collect(Collectors.toSet()));
    }

    public Fix needing(Set<SetUpStep> steps) {
        return new Fix(parts, subject, steps);
    }

    /** An empty text is no fix, so that a copy of a finding without one has none either. */
    public static Fix of(String text) {
        return text.isEmpty() ? NONE : new Fix(List.of(new Part(Caller.ANY, text)), List.of());
    }

    public Fix about(List<String> declarations) {
        return new Fix(parts, declarations, setUp);
    }

    public Fix and(Caller caller, String text) {
        return then(new Fix(List.of(new Part(caller, text)), List.of()));
    }

    /** Returns the parts before the first that is meant for a particular caller. */
    public Fix usual() {
        return new Fix(
                parts.stream().takeWhile(each -> each.caller() == Caller.ANY).toList(), subject);
    }

    public Fix withUsual(String text) {
        Stream<Part> others = parts.stream().skip(usual().parts.size());
        return new Fix(
                Stream.concat(Stream.of(new Part(Caller.ANY, text)), others).toList(), subject);
    }

    /** Returns it without the remark or alternative at its end. */
    public Fix withoutLastPart() {
        return parts.size() < 2 ? this : new Fix(parts.subList(0, parts.size() - 1), subject);
    }

    public Optional<String> partFor(Caller caller) {
        return parts.stream()
                .filter(each -> each.caller() == caller)
                .map(Part::text)
                .findFirst();
    }

    public String text() {
        return parts.stream()
                .map(each -> each.caller().introduction + each.text())
                .collect(Collectors.joining("\n"));
    }
}
