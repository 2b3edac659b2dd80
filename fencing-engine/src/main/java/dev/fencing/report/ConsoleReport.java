package dev.fencing.report;

import static dev.fencing.report.Printable.oneLine;

import dev.fencing.baseline.Baseline;
import dev.fencing.baseline.BaselineEntry;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.finding.Severity;
import dev.fencing.finding.WriteSite;
import dev.fencing.sqlrules.allowance.AssumptionOffer;
import dev.fencing.sqlrules.result.PrintedFixes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats a report like compiler output: position, severity, rule, message, source line, fix and link. */
public final class ConsoleReport {

    private record GroupKey(String path, Optional<String> table, Rule rule, Severity severity, String kindOfFix) {}

    private static final int MAX_LISTED = 10;

    /** From this many findings with one file, table, rule and kind of fix, only the first is printed in full. */
    private static final int GROUP_SIZE = 3;

    /** From this many findings with one {@link Cause} in three or more files, only the first is printed in full. */
    private static final int CAUSE_SIZE = 5;

    private static final String FOLDED = "A finding under \"also\" needs the same kind of fix as the one above it."
            + " The HTML and SARIF reports have each in full; on the command line, add --html FILE.";

    private ConsoleReport() {}

    /** One log entry, which may have several lines. That of a finding states its severity itself. */
    public record Message(Level level, String text, boolean isFinding) {

        public Message(Level level, String text) {
            this(level, text, false);
        }
    }

    /** The log level of a message. */
    public enum Level {
        ERROR,
        WARNING,
        INFO
    }

    /** Returns the messages for Maven's log. */
    public static List<Message> of(Report report) {
        return of(report, "mvn fencing:baseline", "mvn fencing:baseline -Dfencing.prune", Rule.EXPLAIN::concat);
    }

    /**
     * Returns the messages. {@code baselineCommand} is how the user accepts findings, {@code pruneCommand} removes
     * fixed ones from the baseline, and {@code explainCommand} gives the command that prints a page.
     */
    public static List<Message> of(
            Report report, String baselineCommand, String pruneCommand, UnaryOperator<String> explainCommand) {
        PrintedFixes fixes = new PrintedFixes();
        Map<Urgency, List<ReportedFinding>> byUrgency = report.findings().stream()
                .collect(Collectors.groupingBy(
                        each -> Urgency.of(each, report.coverage()), TreeMap::new, Collectors.toList()));
        List<Message> messages = new ArrayList<>();
        byUrgency.values().forEach(own -> messages.addAll(findings(own, each -> text(each, fixes, explainCommand))));
        if (messages.size() < report.findings().size()) {
            messages.add(new Message(Level.INFO, FOLDED));
        }
        outsideJobs(byUrgency, baselineCommand).ifPresent(messages::add);
        assumptions(report.findings()).forEach(messages::add);
        if (!report.stale().isEmpty()) {
            messages.add(new Message(
                    Level.WARNING,
                    oneLine("The baseline lists " + CountPhrases.of(new Baseline(report.stale()).size(), "finding")
                            + " no longer found in "
                            + CountPhrases.list(
                                    report.stale().stream()
                                            .map(BaselineEntry::path)
                                            .distinct()
                                            .toList(),
                                    MAX_LISTED)
                            + ". Prune it with " + pruneCommand + ".")));
        }
        long old = report.outdated()
                .filter(each -> each.version() < BaselineEntry.CURRENT)
                .size();
        if (old > 0) {
            messages.add(new Message(
                    Level.WARNING,
                    "The baseline lists " + CountPhrases.of(old, "finding")
                            + " in an old format, which can miss a new job or a changed statement, and can fail after a refactoring. Convert it with "
                            + pruneCommand + "."));
        }
        long moved = report.outdated().size() - old;
        if (moved > 0) {
            messages.add(new Message(
                    Level.INFO,
                    (moved == 1 ? "1 baseline entry has" : moved + " baseline entries have") + " moved with renamed or"
                            + " moved code. Record that with " + pruneCommand + ", which accepts nothing new."));
        }
        SarifReport.truncation(report.findings().size())
                .ifPresent(text -> messages.add(new Message(Level.WARNING, text)));
        List<String> opaque = report.coverage().opaque();
        opaque.stream()
                .limit(MAX_LISTED)
                .forEach(each -> messages.add(new Message(Level.WARNING, Printable.clean(each))));
        if (opaque.size() > MAX_LISTED) {
            messages.add(new Message(
                    Level.WARNING, "… and " + (opaque.size() - MAX_LISTED) + " more that could not be read."));
        }
        report.coverage().notes().forEach(note -> messages.add(new Message(Level.WARNING, Printable.clean(note))));
        report.coverage().guards().lines().forEach(line -> messages.add(new Message(Level.INFO, oneLine(line))));
        report.coverage().overrides().sentences().forEach(sentence -> messages.add(new Message(Level.INFO, sentence)));
        report.sites().stream()
                .map(ReportedSite::site)
                .filter(WriteSite::isAssumed)
                .map(WriteSite::note)
                .distinct()
                .forEach(each -> messages.add(new Message(Level.INFO, oneLine(each))));
        fixes.setUp().ifPresent(steps -> messages.add(new Message(Level.WARNING, steps)));
        messages.add(new Message(Level.INFO, summary(report)));
        return messages;
    }

    private static List<Message> findings(List<ReportedFinding> findings, Function<ReportedFinding, String> text) {
        Map<Cause, List<ReportedFinding>> causes =
                new HashMap<>(findings.stream().collect(Collectors.groupingBy(Cause::of)));
        causes.values().removeIf(group -> group.size() < CAUSE_SIZE || files(group) < GROUP_SIZE);
        Map<GroupKey, List<ReportedFinding>> inFiles = findings.stream()
                .filter(finding -> !causes.containsKey(Cause.of(finding)))
                .collect(Collectors.groupingBy(ConsoleReport::groupKey));
        List<Message> messages = new ArrayList<>();
        for (ReportedFinding finding : findings) {
            List<ReportedFinding> ofCause = causes.getOrDefault(Cause.of(finding), List.of());
            List<ReportedFinding> group =
                    ofCause.isEmpty() ? inFiles.getOrDefault(groupKey(finding), List.of()) : ofCause;
            Level level = finding.severity() == Severity.ERROR ? Level.ERROR : Level.WARNING;
            if (group.size() < GROUP_SIZE) {
                messages.add(new Message(level, text.apply(finding), true));
            } else if (group.get(0).equals(finding)) {
                List<ReportedFinding> others = group.subList(1, group.size());
                messages.add(new Message(
                        level,
                        text.apply(finding) + "\n  " + (ofCause.isEmpty() ? repeats(others) : elsewhere(others))
                                + related(others),
                        true));
            }
        }
        return messages;
    }

    /** The command accepts every finding, so it must come after the other errors are fixed. */
    private static Optional<Message> outsideJobs(
            Map<Urgency, List<ReportedFinding>> byUrgency, String baselineCommand) {
        int unused = byUrgency.getOrDefault(Urgency.UNUSED_CODE, List.of()).size();
        int inFiles = byUrgency.getOrDefault(Urgency.SQL_FILE, List.of()).size();
        List<String> parts = new ArrayList<>();
        if (unused > 0) {
            parts.add(CountPhrases.of(unused, "error") + " in code that nothing is seen to call");
        }
        if (inFiles > 0) {
            parts.add(CountPhrases.of(inFiles, "error") + " in migrations or SQL files");
        }
        boolean hasOthers = byUrgency.containsKey(Urgency.JOB) || byUrgency.containsKey(Urgency.OTHER);
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of(new Message(
                        Level.WARNING,
                        "Found " + String.join(", and ", parts) + ". If no job runs that, "
                                + (hasOthers ? "fix the other errors first, and then " : "")
                                + "accept it in a baseline with " + baselineCommand + "."));
    }

    /** Shows each annotation once, with what to verify and the errors that it helps to settle. */
    private static Stream<Message> assumptions(List<ReportedFinding> findings) {
        return findings.stream()
                .flatMap(each -> each.offers().stream())
                .distinct()
                .collect(Collectors.groupingBy(
                        each -> List.of(each.path(), each.advice()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(same -> {
                    List<String> errors = findings.stream()
                            .filter(each -> !Collections.disjoint(each.offers(), same))
                            .map(each -> each.place().toString())
                            .distinct()
                            .toList();
                    Stream<String> lines = Stream.of(
                                    Stream.of(
                                            "An assumption can settle " + CountPhrases.list(errors, MAX_LISTED) + "."),
                                    same.stream().map(AssumptionOffer::question),
                                    Stream.of(same.get(0).advice()))
                            .flatMap(each -> each);
                    return new Message(
                            Level.ERROR, lines.map(Printable::oneLine).collect(Collectors.joining("\n    ")));
                });
    }

    private static long files(List<ReportedFinding> findings) {
        return findings.stream().map(each -> each.finding().path()).distinct().count();
    }

    /** Lists the other findings of a cause, with one line for each file. */
    private static String elsewhere(List<ReportedFinding> others) {
        Map<String, List<ReportedFinding>> byFile = others.stream()
                .collect(Collectors.groupingBy(each -> each.finding().path(), LinkedHashMap::new, Collectors.toList()));
        StringBuilder text = new StringBuilder(oneLine("also: " + others.size() + " more "
                + others.get(0).rule().id() + " findings "
                + Cause.of(others.get(0)).describe() + ", in "
                + CountPhrases.of(byFile.size(), "file") + ":"));
        byFile.entrySet().stream()
                .limit(MAX_LISTED)
                .forEach(file -> text.append("\n        ")
                        .append(oneLine(file.getKey() + ":" + CountPhrases.list(lines(file.getValue()), MAX_LISTED))));
        if (byFile.size() > MAX_LISTED) {
            text.append("\n        and ").append(CountPhrases.of(byFile.size() - MAX_LISTED, "more file"));
        }
        return text.toString();
    }

    private static List<Integer> lines(List<ReportedFinding> findings) {
        return findings.stream()
                .map(each -> each.lines().line(each.finding().start()))
                .distinct()
                .toList();
    }

    private static GroupKey groupKey(ReportedFinding reported) {
        return new GroupKey(
                reported.finding().path(),
                reported.finding().table(),
                reported.rule(),
                reported.severity(),
                Cause.kindOfFix(reported.finding()));
    }

    private static String repeats(List<ReportedFinding> others) {
        Finding first = others.get(0).finding();
        List<Integer> lines = lines(others);
        return oneLine("also: " + others.size() + " more " + first.rule().id() + " findings"
                + first.table().map(table -> " for " + table).orElse("") + " in this file, on "
                + (lines.size() == 1 ? "line " : "lines ") + CountPhrases.list(lines, MAX_LISTED));
    }

    private static String text(ReportedFinding reported, PrintedFixes fixes, UnaryOperator<String> explainCommand) {
        Place place = reported.place();
        StringBuilder text = new StringBuilder(oneLine(place + ": "
                + reported.severity().name().toLowerCase(Locale.ROOT) + ": ["
                + reported.rule().id() + "] " + AssumptionOffer.message(reported.finding(), reported.offers())));
        if (!place.source().isBlank()) {
            text.append('\n')
                    .append(Printable.withCaret(place.source(), place.sourceColumn())
                            .indent(4)
                            .stripTrailing());
        }
        reported.finding()
                .evidence()
                .order()
                .ifPresent(order -> text.append("\n  order: ").append(oneLine(order.describe())));
        fixes.next(reported.finding(), place.line())
                .ifPresent(fix -> text.append("\n  fix: ")
                        .append(Printable.clean(fix).strip().replace("\n", "\n       ")));
        return text + "\n  see: " + explainCommand.apply(reported.rule().id()) + related(List.of(reported));
    }

    private static String related(List<ReportedFinding> causes) {
        List<ReportedFinding> followers =
                causes.stream().flatMap(each -> each.followers().stream()).toList();
        StringBuilder text = new StringBuilder();
        followers.stream()
                .limit(MAX_LISTED)
                .forEach(each -> text.append("\n  related: ")
                        .append(oneLine(each.place() + ": " + JoinedFindings.labelOfFollower(each) + ".")));
        if (followers.size() > MAX_LISTED) {
            text.append("\n  related: ").append(CountPhrases.of(followers.size() - MAX_LISTED, "more place"));
        }
        return text.toString();
    }

    private static String summary(Report report) {
        Coverage coverage = report.coverage();
        Map<WriteStatus, Long> writes = report.writes();
        String statuses = writes.entrySet().stream()
                .map(each -> each.getValue() + " " + each.getKey().label())
                .collect(Collectors.joining(", ", " (", ")"));
        int unread = coverage.opaque().size() + coverage.unreadable();
        String unit = coverage.count(Coverage.Kind.DEFINITION) > 0 ? "definition" : "file";
        long total = writes.values().stream().mapToLong(Long::longValue).sum();
        String findings = CountPhrases.findings(
                report.errors(), report.warnings(), report.baselined().size());
        return "Scanned " + coverage.scanned() + ": " + CountPhrases.of(total, "write")
                + " to " + CountPhrases.of(coverage.tables().size(), "declared table")
                + (writes.isEmpty() ? "" : statuses) + "; " + findings + "."
                + (unread == 0 ? "" : " Could not fully read " + CountPhrases.of(unread, unit) + ".")
                + (coverage.lacksClassPath()
                        ? " Without a class path, calls into unknown libraries were not checked."
                        : "")
                + OtherLanguages.summary(coverage.inputs())
                        .map(sentence -> " " + sentence)
                        .orElse("")
                + coverage.guards()
                        .summary()
                        .map(sentence -> " " + oneLine(sentence))
                        .orElse("");
    }
}
