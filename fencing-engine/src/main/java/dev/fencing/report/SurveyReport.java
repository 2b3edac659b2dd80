package dev.fencing.report;

import io.jstach.jstache.JStache;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Shows a survey: its beginning on the console, and all of it on a page. */
public final class SurveyReport {
    private static final int LISTED_JOBS = 8;
    private static final int LISTED_TABLES = 8;
    private static final int LISTED_PARTS = 2;
    private static final int LISTED_STATEMENTS = 4;
    private static final int DRAWN_JOBS = 25;
    private static final int DRAWN_TABLES = 30;
    private static final int ROW = 26;
    private static final int CHARACTER = 8;
    private static final int BETWEEN_COLUMNS = 220;
    private static final String CAVEAT =
            "The survey does not see reflection, other services, or schedulers and clients that it does not know.";

    private static final String COMPUTED =
            "This may claim or renew a job, but was not judged, because its table's name is computed: ";

    private SurveyReport() {}

    /** Returns the summary. {@code explain} gives the command that shows a page of the manual. */
    public static List<String> lines(Survey survey, UnaryOperator<String> explain) {
        List<String> lines = new ArrayList<>(List.of(survey.headline() + "."));
        addJobTables(survey, lines);
        survey.computed().stream().limit(LISTED_STATEMENTS).forEach(each -> lines.add(COMPUTED + each));
        more("", survey.computed().size() - LISTED_STATEMENTS, "more such statement")
                .ifPresent(lines::add);
        if (survey.jobs().size() > 1) {
            lines.addAll(List.of("", Survey.ORDER));
        }
        survey.jobs().stream().limit(LISTED_JOBS).forEach(entry -> {
            lines.add("");
            lines.add(entry.job().name() + " (" + entry.job().kind() + "), " + entry.protection());
            lines.add("  at " + entry.place());
            entry.uses().stream()
                    .limit(LISTED_PARTS)
                    .forEach(use ->
                            lines.add("  writes " + use.table().name() + " (" + use.notes() + ") in " + use.writer()));
            more("  ", entry.uses().size() - LISTED_PARTS, "more table").ifPresent(lines::add);
            entry.others(LISTED_PARTS).forEach(line -> lines.add("  " + line));
            lines.add("  advice: " + entry.advice());
        });
        more("", survey.jobs().size() - LISTED_JOBS, "more job").ifPresent(lines::add);
        List<Survey.Advised> advised = survey.advised();
        if (!advised.isEmpty()) {
            lines.addAll(List.of("", survey.howToProtect()));
        }
        advised.stream()
                .limit(LISTED_TABLES)
                .forEach(each ->
                        lines.add("  " + (each.table().isDeclared() ? each.name() + ", " : "") + each.declaration()
                                + " // " + CountPhrases.of(each.table().otherWriters(), "other writer")));
        more("  ", advised.size() - LISTED_TABLES, "more table").ifPresent(lines::add);
        if (!advised.isEmpty() && survey.jobTables().isEmpty()) {
            lines.add("If your workers claim their jobs from one of these tables, see " + explain.apply("claim-tables")
                    + " instead.");
        }
        lines.add("");
        List<SurveyedJobTable> unsure = survey.unsureJobTables();
        unsure.stream().limit(LISTED_TABLES).forEach(each -> lines.add(each.summary()));
        more("", unsure.size() - LISTED_TABLES, "more such table").ifPresent(lines::add);
        if (!survey.unknownEntries().isEmpty()) {
            lines.add("These methods write tables, and may be jobs too: "
                    + CountPhrases.list(survey.unknownEntries(), LISTED_PARTS));
        }
        survey.unread().stream().limit(LISTED_PARTS).forEach(each -> lines.add("Not read: " + each));
        more("", survey.unread().size() - LISTED_PARTS, "more unread input").ifPresent(lines::add);
        lines.add(CAVEAT);
        return lines.stream().map(Printable::oneLine).toList();
    }

    private static void addJobTables(Survey survey, List<String> lines) {
        List<SurveyedJobTable> tables = survey.sureJobTables();
        tables.stream().limit(LISTED_TABLES).forEach(table -> {
            lines.add("");
            lines.add(table.summary());
            Stream.of(
                            table.advice(LISTED_STATEMENTS).stream(),
                            table.faults().stream().limit(LISTED_STATEMENTS),
                            more("", table.faults().size() - LISTED_STATEMENTS, "more statement").stream(),
                            alsoWritten(survey, table, LISTED_STATEMENTS),
                            table.test())
                    .flatMap(each -> each)
                    .forEach(line -> lines.add("  " + line));
        });
        more("", tables.size() - LISTED_TABLES, "more job table").ifPresent(lines::add);
    }

    private static Stream<String> alsoWritten(Survey survey, SurveyedJobTable table, int limit) {
        List<String> written = survey.writtenWith(table);
        return written.isEmpty()
                ? Stream.empty()
                : Stream.of("its workers also write: " + CountPhrases.list(written, limit));
    }

    private static Optional<String> more(String indent, int count, String noun) {
        return count > 0
                ? Optional.of(indent + "and " + CountPhrases.of(count, noun) + " in the report")
                : Optional.empty();
    }

    public static String html(Survey survey, String title) {
        List<Survey.Entry> jobs = survey.jobs().stream().limit(DRAWN_JOBS).toList();
        // Each drawn job gets its first table, before any gets a second.
        Set<Survey.Table> chosen = IntStream.range(0, DRAWN_TABLES)
                .boxed()
                .flatMap(i ->
                        jobs.stream().flatMap(job -> job.uses().stream().skip(i).limit(1)))
                .map(Survey.Use::table)
                .distinct()
                .limit(DRAWN_TABLES)
                .collect(Collectors.toSet());
        List<Survey.Table> tables =
                survey.tables().stream().filter(chosen::contains).toList();
        int height = ROW * Math.max(jobs.size(), tables.size());
        List<Node> left = IntStream.range(0, jobs.size())
                .mapToObj(i -> new Node(
                        jobs.get(i).job().name(),
                        jobs.get(i).tone(),
                        middle(i, jobs.size(), height),
                        jobs.get(i).uses().stream()
                                .filter(use -> chosen.contains(use.table()))
                                .map(use -> new Line(
                                        middle(tables.indexOf(use.table()), tables.size(), height),
                                        jobs.get(i).isFenced()
                                                ? "allowed"
                                                : use.written().form().isRisky() ? "violating" : "unverified"))
                                .toList()))
                .toList();
        List<Node> right = IntStream.range(0, tables.size())
                .mapToObj(i -> new Node(tables.get(i).name(), "", middle(i, tables.size(), height), List.of()))
                .toList();
        return SurveyPageRenderer.of()
                .execute(new SurveyPage(title, survey, Survey.ORDER, CAVEAT, height, left, right));
    }

    private static int middle(int row, int rows, int height) {
        return (2 * row + 1) * height / (2 * rows);
    }

    /** A line of advice, and the code to paste with which it may end. */
    record Advice(String text, String code) {
        private static final Pattern CODE = Pattern.compile(": (?=@ClaimTable|ALTER |SET |takeover\\.)");

        static Advice of(String line) {
            Matcher start = CODE.matcher(line);
            return start.find()
                    ? new Advice(line.substring(0, start.end()), line.substring(start.end()))
                    : new Advice(line, "");
        }
    }

    record Linked(String anchor, SurveyedJobTable.Judged statement) {}

    record Card(int index, SurveyedJobTable table, List<String> lines) {
        List<Advice> items() {
            return lines.stream().map(Advice::of).toList();
        }

        List<Linked> code() {
            return linked(table.statements());
        }

        List<Linked> faults() {
            return linked(table.faulty());
        }

        StatePicture picture() {
            return StatePicture.of(
                    table.name(),
                    code().stream()
                            .map(each -> new StatePicture.Item(
                                    each.statement().step(),
                                    each.statement().verdict().tone(),
                                    each.anchor()))
                            .toList());
        }

        private List<Linked> linked(List<SurveyedJobTable.Judged> statements) {
            return statements.stream()
                    .distinct()
                    .map(each -> new Linked(
                            "statement-" + index + "-" + table.statements().indexOf(each), each))
                    .toList();
        }
    }

    record Line(int end, String tone) {}

    record Node(String name, String tone, int y, List<Line> lines) {
        String label() {
            return Printable.shortened(name, 48);
        }
    }

    @JStache(path = "dev/fencing/report/survey.mustache")
    record SurveyPage(
            String title, Survey survey, String order, String caveat, int height, List<Node> left, List<Node> right) {
        /** The picture is only as wide as its labels need, so that it fits a narrow screen. */
        int start() {
            return -room(left);
        }

        int width() {
            return room(left) + BETWEEN_COLUMNS + room(right);
        }

        private static int room(List<Node> nodes) {
            return CHARACTER
                    * (2
                            + nodes.stream()
                                    .mapToInt(each -> each.label().length())
                                    .max()
                                    .orElse(0));
        }

        List<Card> jobTables() {
            return survey.sureJobTables().stream()
                    .map(table -> new Card(
                            survey.jobTables().indexOf(table),
                            table,
                            Stream.concat(
                                            table.advice(Integer.MAX_VALUE).stream(),
                                            Stream.concat(alsoWritten(survey, table, Integer.MAX_VALUE), table.test()))
                                    .toList()))
                    .toList();
        }

        List<String> computed() {
            return survey.computed().stream().map(each -> COMPUTED + each).toList();
        }

        boolean hasAdvised() {
            return !survey.advised().isEmpty();
        }

        boolean partial() {
            return left.size() < survey.jobs().size()
                    || right.size() < survey.tables().size();
        }
    }
}
