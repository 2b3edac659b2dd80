package dev.fencing.report;

import com.contrastsecurity.sarif.ArtifactLocation;
import com.contrastsecurity.sarif.CodeFlow;
import com.contrastsecurity.sarif.Invocation;
import com.contrastsecurity.sarif.Location;
import com.contrastsecurity.sarif.Message;
import com.contrastsecurity.sarif.MultiformatMessageString;
import com.contrastsecurity.sarif.Notification;
import com.contrastsecurity.sarif.PartialFingerprints;
import com.contrastsecurity.sarif.PhysicalLocation;
import com.contrastsecurity.sarif.PropertyBag;
import com.contrastsecurity.sarif.Region;
import com.contrastsecurity.sarif.ReportingConfiguration;
import com.contrastsecurity.sarif.ReportingDescriptor;
import com.contrastsecurity.sarif.Result;
import com.contrastsecurity.sarif.Run;
import com.contrastsecurity.sarif.SarifSchema210;
import com.contrastsecurity.sarif.Suppression;
import com.contrastsecurity.sarif.ThreadFlow;
import com.contrastsecurity.sarif.ThreadFlowLocation;
import com.contrastsecurity.sarif.Tool;
import com.contrastsecurity.sarif.ToolComponent;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.fencing.rule.Rule;
import dev.fencing.rule.Severity;
import dev.fencing.rule.allowance.Offer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes SARIF 2.1.0 as one run, within the limits of GitHub code scanning. Columns count UTF-16 units. */
public final class SarifReport {

    /** GitHub rejects a run with more results. */
    static final int MAX_RESULTS = 25_000;

    /** The version in this key changes with the computation. */
    static final String FINGERPRINT = "fencingStatement/v2";

    /** Also written, so that code hosts keep matching the alerts that they already have. */
    static final String LEGACY_FINGERPRINT = "fencingStatement/v1";

    private static final String PLAIN =
            "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/-._~!$&'()*+,;=@";

    private static final URI SCHEMA =
            URI.create("https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json");

    /** Maven writes two reports for each module, and these take longer to prepare than a report does. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(SerializationFeature.INDENT_OUTPUT)
            .addMixIn(Result.class, LevelIsWritten.class)
            .build();

    private static final Set<ReportingDescriptor> RULES = rules();

    private SarifReport() {}

    /**
     * Adapts the file to its reader.
     *
     * @param baselined whether to include baselined findings as suppressed results, which some readers show as open
     * @param pathPrefix the folder of the build within its repository; empty if they are the same
     */
    public record Options(boolean baselined, String pathPrefix) {

        public static final Options DEFAULT = new Options(false, "");
    }

    public static String of(Report report, String version) {
        return of(BuildReport.of(report, ""), version, Options.DEFAULT);
    }

    /** Returns a warning if not all of that many findings fit in the file. */
    static Optional<String> truncation(long findings) {
        return findings <= MAX_RESULTS
                ? Optional.empty()
                : Optional.of("SARIF output is limited to " + MAX_RESULTS + " of the " + findings
                        + " findings, errors first. Exclude seed files or create a baseline.");
    }

    /**
     * Returns the report as JSON.
     *
     * @param version the version of Fencing
     */
    public static String of(BuildReport report, String version, Options options) {
        List<FindingRow> findings = report.findings().stream()
                .filter(row -> options.baselined() || !row.baselined())
                .toList();
        Map<String, Integer> seen = new HashMap<>();
        List<Result> results = new ArrayList<>();
        FindingRow.mostUrgent(findings, MAX_RESULTS, MAX_RESULTS).stream()
                .sorted(Comparator.comparing(FindingRow::baselined))
                .forEachOrdered(row -> results.add(result(row, seen, options)));
        ToolComponent driver =
                new ToolComponent().withName("Fencing").withVersion(version).withRules(RULES);
        Run run = new Run()
                .withTool(new Tool().withDriver(driver))
                .withColumnKind(Run.ColumnKind.UTF_16_CODE_UNITS)
                .withInvocations(List.of(invocation(report, findings.size())))
                .withResults(results);
        return json(new SarifSchema210()
                .with$schema(SCHEMA)
                .withVersion(SarifSchema210.Version._2_1_0)
                .withRuns(List.of(run)));
    }

    private static Invocation invocation(BuildReport report, int findings) {
        List<Notification> notifications = new ArrayList<>();
        truncation(findings).ifPresent(text -> notifications.add(notification(Notification.Level.WARNING, text)));
        report.unchecked()
                .forEach(module -> notifications.add(notification(
                        Notification.Level.WARNING,
                        "Module " + module.name() + " was not checked. " + module.description())));
        report.overrides().forEach(text -> notifications.add(notification(Notification.Level.NOTE, text)));
        report.writes().stream()
                .filter(group -> group.status() == WriteStatus.ASSUMED)
                .forEach(group -> group.examples()
                        .forEach(each -> notifications.add(notification(
                                Notification.Level.NOTE,
                                group.path() + ":" + each.line() + " writes " + group.table() + ". " + each.note()))));
        return new Invocation()
                .withExecutionSuccessful(
                        report.modules().stream().noneMatch(module -> module.state() == ModuleReport.State.FAILED))
                .withToolExecutionNotifications(notifications);
    }

    private static Notification notification(Notification.Level level, String text) {
        return new Notification().withLevel(level).withMessage(message(text));
    }

    private static Result result(FindingRow reported, Map<String, Integer> seen, Options options) {
        // Equal statements in one file are numbered, so that each result has its own fingerprint.
        int number = seen.merge(reported.path() + "\n" + reported.fingerprint(), 1, Integer::sum);
        int legacyNumber = seen.merge(reported.path() + "\n" + reported.legacyFingerprint(), 1, Integer::sum);
        return new Result()
                .withRuleId(reported.rule().id())
                .withRuleIndex(List.of(Rule.values()).indexOf(reported.rule()))
                .withLevel(
                        switch (reported.severity()) {
                            case ERROR -> Result.Level.ERROR;
                            case WARNING -> Result.Level.WARNING;
                            case OFF -> Result.Level.NOTE;
                        })
                .withMessage(message(reported.message() + (reported.fix().isEmpty() ? "" : "\nFix: " + reported.fix())))
                .withLocations(List.of(location(reported, options.pathPrefix())))
                .withCodeFlows(
                        reported.chains().isEmpty()
                                ? null
                                : reported.chains().stream()
                                        .map(chain -> flow(chain, options.pathPrefix()))
                                        .toList())
                .withRelatedLocations(
                        reported.hasRelated()
                                ? reported.related().stream()
                                        .map(each -> location(each, options.pathPrefix()))
                                        .collect(Collectors.toCollection(LinkedHashSet::new))
                                : null)
                .withProperties(
                        reported.offers().isEmpty() ? null : assumptions(reported.offers(), options.pathPrefix()))
                .withSuppressions(reported.baselined() ? Set.of(suppression()) : null)
                .withPartialFingerprints(new PartialFingerprints()
                        .withAdditionalProperty(LEGACY_FINGERPRINT, reported.legacyFingerprint() + ":" + legacyNumber)
                        .withAdditionalProperty(FINGERPRINT, reported.fingerprint() + ":" + number));
    }

    private static PropertyBag assumptions(List<Offer> offers, String prefix) {
        return new PropertyBag()
                .withAdditionalProperty(
                        "assumptions",
                        offers.stream()
                                .map(each -> new TreeMap<String, Object>(Map.of(
                                        "premise",
                                        each.premise(),
                                        "uri",
                                        uri(each.path(), prefix),
                                        "line",
                                        each.line())))
                                .distinct()
                                .toList());
    }

    private static CodeFlow flow(CallChain chain, String prefix) {
        List<ThreadFlowLocation> steps = chain.calls().stream()
                .map(call -> location(call, prefix))
                .map(location -> new ThreadFlowLocation().withLocation(location))
                .toList();
        return new CodeFlow().withThreadFlows(List.of(new ThreadFlow().withLocations(steps)));
    }

    private static Location location(CallChain.Call call, String prefix) {
        return (call.path().isEmpty()
                        ? new Location()
                        : location(call.path(), new Region().withStartLine(call.line()), prefix))
                .withMessage(message(call.member()));
    }

    private static Location location(FindingRow place, String prefix) {
        Region region = new Region()
                .withStartLine(place.line())
                .withStartColumn(place.column())
                .withEndLine(place.endLine())
                .withEndColumn(place.endColumn());
        return location(place.path(), region, prefix);
    }

    private static Location location(String file, Region region, String prefix) {

        return new Location()
                .withPhysicalLocation(new PhysicalLocation()
                        .withArtifactLocation(new ArtifactLocation().withUri(uri(file, prefix)))
                        .withRegion(region));
    }

    /** Returns the path as a relative URI. Colons are escaped too, so that no part is taken for a scheme. */
    static String uri(String path) {
        StringBuilder uri = new StringBuilder();
        for (byte b : path.getBytes(StandardCharsets.UTF_8)) {
            char c = (char) (b & 0xff);
            if (PLAIN.indexOf(c) >= 0) {
                uri.append(c);
            } else {
                uri.append(String.format("%%%02X", (int) c));
            }
        }
        return uri.toString();
    }

    private static String uri(String file, String prefix) {
        return URI.create(uri(prefix.isBlank() ? file : prefix.strip().replace('\\', '/') + "/" + file))
                .normalize()
                .toString();
    }

    private static Set<ReportingDescriptor> rules() {
        Set<ReportingDescriptor> rules = new LinkedHashSet<>();
        for (Rule rule : Rule.values()) {
            String help = HelpPage.standalone(rule);
            rules.add(new ReportingDescriptor()
                    .withId(rule.id())
                    .withName(rule.id())
                    .withShortDescription(text(rule.summary() + "."))
                    .withFullDescription(text(rule.summary() + "."))
                    .withHelp(text(help).withMarkdown(help))
                    .withDefaultConfiguration(configuration(rule.defaultSeverity())));
        }
        return rules;
    }

    private static ReportingConfiguration configuration(Severity severity) {
        return switch (severity) {
            case ERROR -> new ReportingConfiguration().withLevel(ReportingConfiguration.Level.ERROR);
            case WARNING -> new ReportingConfiguration().withLevel(ReportingConfiguration.Level.WARNING);
            case OFF ->
                new ReportingConfiguration()
                        .withLevel(ReportingConfiguration.Level.WARNING)
                        .withEnabled(false);
        };
    }

    private static Suppression suppression() {
        return new Suppression().withKind(Suppression.Kind.EXTERNAL).withJustification("Listed in the baseline");
    }

    /** A viewer would take a user's {@code [x](y)} for a link, and {@code {0}} for a placeholder. */
    private static Message message(String text) {
        String plain = text.contains("](") ? text.replaceAll("[\\\\\\[\\]]", "\\\\$0") : text;
        return new Message()
                .withText(
                        Pattern.compile("\\{\\d++}").matcher(plain).find() ? plain.replaceAll("[{}]", "$0$0") : plain);
    }

    private static MultiformatMessageString text(String text) {
        return new MultiformatMessageString().withText(text);
    }

    private static String json(SarifSchema210 sarif) {
        try {
            return JSON.writeValueAsString(sarif) + "\n";
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException("A report of plain values can be written as JSON", impossible);
        }
    }

    /** The model omits a level that is the standard's default, but some readers do not know that default. */
    interface LevelIsWritten {

        @JsonInclude(JsonInclude.Include.ALWAYS)
        Result.Level getLevel();
    }
}
