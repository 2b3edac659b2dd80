package dev.fencing.report;

import dev.fencing.finding.Rule;
import dev.fencing.finding.Severity;
import dev.fencing.sqlrules.allowance.AssumptionOffer;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Writes SARIF 2.1.0 as one run, within the limits of GitHub code scanning. Columns count UTF-16 units. */
public final class SarifReport {

    /** GitHub rejects a run with more results. */
    static final int MAX_RESULTS = 25_000;

    /** The version in this key changes with the computation. */
    static final String FINGERPRINT = "fencingStatement/v2";

    /** Also written, so that code hosts keep matching the alerts that they already have. */
    static final String LEGACY_FINGERPRINT = "fencingStatement/v1";

    private static final String SCHEMA =
            "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json";

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\d++}");

    /** Maven writes two reports for each module, and these take longer to prepare than a report does. */
    private static final Map<Rule, String> HELP = helpPages();

    private final JsonWriter json;
    private final Options options;

    /** How many results of each file have had each fingerprint so far. */
    private final Map<String, Integer> seen = new HashMap<>();

    private SarifReport(JsonWriter json, Options options) {
        this.json = json;
        this.options = options;
    }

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
        return JsonWriter.document(json -> {
            json.put("$schema", SCHEMA);
            json.put("version", "2.1.0");
            json.objects("runs", List.of(report), each -> new SarifReport(json, options).run(each, version));
        });
    }

    private void run(BuildReport report, String version) {
        List<FindingRow> findings = report.findings().stream()
                .filter(row -> options.baselined() || !row.baselined())
                .toList();
        List<FindingRow> shown = FindingRow.mostUrgent(findings, MAX_RESULTS, MAX_RESULTS).stream()
                .sorted(Comparator.comparing(FindingRow::baselined))
                .toList();
        json.object("tool", () -> json.object("driver", () -> driver(version)));
        json.objects("invocations", List.of(report), each -> invocation(each, findings.size()));
        json.objects("results", shown, this::result);
        json.put("columnKind", "utf16CodeUnits");
    }

    private void driver(String version) {
        json.put("name", "Fencing");
        json.put("version", version);
        json.objects("rules", HELP.entrySet(), each -> rule(each.getKey(), each.getValue()));
    }

    private void rule(Rule rule, String help) {
        json.put("id", rule.id());
        json.put("name", rule.id());
        json.object("shortDescription", () -> json.put("text", rule.summary() + "."));
        json.object("fullDescription", () -> json.put("text", rule.summary() + "."));
        json.object("defaultConfiguration", () -> {
            // The standard's default is an enabled warning.
            if (rule.defaultSeverity() == Severity.ERROR) {
                json.put("level", "error");
            } else if (rule.defaultSeverity() == Severity.OFF) {
                json.put("enabled", false);
            }
        });
        json.object("help", () -> {
            json.put("text", help);
            json.put("markdown", help);
        });
    }

    private record Notification(String text, boolean isWarning) {}

    private void invocation(BuildReport report, int findings) {
        json.objects("toolExecutionNotifications", notifications(report, findings), each -> {
            message(each.text());
            if (!each.isWarning()) {
                json.put("level", "note");
            }
        });
        json.put(
                "executionSuccessful",
                report.modules().stream().noneMatch(module -> module.state() == ModuleReport.State.FAILED));
    }

    private static List<Notification> notifications(BuildReport report, int findings) {
        List<Notification> all = new ArrayList<>();
        truncation(findings).ifPresent(text -> all.add(new Notification(text, true)));
        for (ModuleReport module : report.unchecked()) {
            all.add(new Notification("Module " + module.name() + " was not checked. " + module.description(), true));
        }
        report.overrides().forEach(text -> all.add(new Notification(text, false)));
        for (WriteGroup group : report.writes()) {
            if (group.status() == WriteStatus.ASSUMED) {
                group.examples().stream()
                        .map(each -> group.path() + ":" + each.line() + " writes " + group.table() + ". " + each.note())
                        .forEach(text -> all.add(new Notification(text, false)));
            }
        }
        return all;
    }

    private void result(FindingRow row) {
        json.put("ruleId", row.rule().id());
        json.put("ruleIndex", List.of(Rule.values()).indexOf(row.rule()));
        // Some readers do not know the standard's default level, so it is written too.
        json.put(
                "level",
                switch (row.severity()) {
                    case ERROR -> "error";
                    case WARNING -> "warning";
                    case OFF -> "note";
                });
        message(row.message() + (row.fix().isEmpty() ? "" : "\nFix: " + row.fix()));
        json.objects("locations", List.of(row), this::findingLocation);
        String fingerprint = numbered(row.path(), row.fingerprint());
        json.object("partialFingerprints", () -> {
            json.put(LEGACY_FINGERPRINT, numbered(row.path(), row.legacyFingerprint()));
            json.put(FINGERPRINT, fingerprint);
        });
        if (!row.chains().isEmpty()) {
            json.objects("codeFlows", row.chains(), chain -> json.objects("threadFlows", List.of(chain), this::flow));
        }
        if (row.hasRelated()) {
            json.objects("relatedLocations", row.related(), this::callLocation);
        }
        if (row.baselined()) {
            json.objects("suppressions", List.of("Listed in the baseline"), reason -> {
                json.put("kind", "external");
                json.put("justification", reason);
            });
        }
        if (!row.offers().isEmpty()) {
            json.object("properties", () -> assumptions(row.offers()));
        }
    }

    /** Equal statements in one file are numbered, so that each result has its own fingerprint. */
    private String numbered(String path, String fingerprint) {
        return fingerprint + ":" + seen.merge(path + "\n" + fingerprint, 1, Integer::sum);
    }

    private void assumptions(List<AssumptionOffer> offers) {
        record Assumed(String premise, String path, int line) {}
        List<Assumed> distinct = offers.stream()
                .map(each -> new Assumed(each.premise(), each.path(), each.line()))
                .distinct()
                .toList();
        json.objects("assumptions", distinct, each -> {
            json.put("line", each.line());
            json.put("premise", each.premise());
            json.put("uri", uri(each.path(), options.pathPrefix()));
        });
    }

    private void flow(CallChain chain) {
        json.objects("locations", chain.calls(), call -> json.object("location", () -> callLocation(call)));
    }

    private void callLocation(CallChain.Call call) {
        if (!call.path().isEmpty()) {
            physicalLocation(call.path(), () -> json.put("startLine", call.line()));
        }
        message(call.member());
    }

    private void findingLocation(FindingRow row) {
        physicalLocation(row.path(), () -> {
            json.put("startLine", row.line());
            json.put("startColumn", row.column());
            json.put("endLine", row.endLine());
            json.put("endColumn", row.endColumn());
        });
    }

    private void physicalLocation(String file, Runnable region) {
        json.object("physicalLocation", () -> {
            json.object("artifactLocation", () -> json.put("uri", uri(file, options.pathPrefix())));
            json.object("region", region);
        });
    }

    /** A viewer would take a user's {@code [x](y)} for a link, and {@code {0}} for a placeholder. */
    private void message(String text) {
        String unlinked = text.contains("](") ? text.replaceAll("[\\\\\\[\\]]", "\\\\$0") : text;
        String plain = PLACEHOLDER.matcher(unlinked).find() ? unlinked.replaceAll("[{}]", "$0$0") : unlinked;
        json.object("message", () -> json.put("text", plain));
    }

    /** Returns the path as a relative URI. Colons are escaped too, so that no part is taken for a scheme. */
    static String uri(String path) {
        return URLEncoder.encode(path, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");
    }

    private static String uri(String file, String prefix) {
        return URI.create(uri(prefix.isBlank() ? file : prefix.strip().replace('\\', '/') + "/" + file))
                .normalize()
                .toString();
    }

    private static Map<Rule, String> helpPages() {
        Map<Rule, String> pages = new EnumMap<>(Rule.class);
        for (Rule rule : Rule.values()) {
            pages.put(rule, HelpPage.standalone(rule));
        }
        return pages;
    }
}
