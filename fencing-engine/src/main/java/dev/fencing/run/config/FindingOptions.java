package dev.fencing.run.config;

import dev.fencing.finding.Rule;
import dev.fencing.finding.Severity;
import dev.fencing.input.Inputs;
import dev.fencing.input.file.Glob;
import dev.fencing.input.file.ReportPath;
import dev.fencing.report.Overrides;
import dev.fencing.run.config.FrontEnd.Option;
import dev.fencing.sqlrules.check.UnreadPart;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The options that change which findings are reported, and how.
 *
 * @param severities the severities that differ from the default, by rule id
 * @param excludes Ant-style patterns, relative to the module or to the root of the build
 */
public record FindingOptions(Map<String, Severity> severities, List<String> excludes) {

    public static final FindingOptions NONE = new FindingOptions(Map.of(), List.of());

    public FindingOptions {
        severities = Map.copyOf(severities);
        excludes = List.copyOf(excludes);
    }

    /**
     * Parses the options.
     *
     * @param severities entries such as {@code UnreadInput:error}; the last one for a rule applies
     * @throws ConfigurationException if a rule or severity is unknown, or an entry is malformed
     */
    public static FindingOptions parse(List<String> severities, List<String> excludes) {
        Map<String, Severity> changed = new HashMap<>();
        for (String entry : severities) {
            String[] parts = entry.split("[:=]", -1);
            if (parts.length != 2) {
                throw invalid("a malformed entry", entry, "write it like UnreadInput:error");
            }
            Rule rule = rule(parts[0].strip());
            changed.put(rule.id(), severity(parts[1].strip()));
            // A configured severity applies to all findings of a rule, so "error" also raises its warnings.
            if (!rule.hasWarnings()) {
                changed.remove(rule.id(), rule.defaultSeverity());
            }
        }
        if (excludes.stream().anyMatch(String::isBlank)) {
            throw new ConfigurationException(
                    Option.EXCLUDES, "has an empty entry: write a pattern such as **/data.sql.");
        }
        return new FindingOptions(
                changed, excludes.stream().map(String::strip).distinct().toList());
    }

    public boolean isOff(String ruleId) {
        return Stream.of(Rule.values())
                .anyMatch(rule -> rule.id().equals(ruleId)
                        && severities.getOrDefault(ruleId, rule.defaultSeverity()) == Severity.OFF);
    }

    /** Matches the patterns against the inputs of a check. A pattern that matches a folder excludes its contents. */
    public Overrides resolve(Inputs inputs, Path root, Path module) {
        Map<String, List<String>> excluded = new HashMap<>();
        for (String pattern : excludes) {
            List<String> matches = Stream.concat(
                            inputs.analysed().stream(), inputs.unread().stream().map(UnreadPart::path))
                    .filter(matching(pattern, root, module))
                    .distinct()
                    .sorted()
                    .toList();
            excluded.put(pattern, matches);
        }
        return new Overrides(severities, excluded);
    }

    /** Returns whether a pattern matches a path, as reports show it. */
    static Predicate<String> matching(String pattern, Path root, Path module) {
        Glob withContents = new Glob(pattern + "/");
        return path -> Stream.of(path, ReportPath.of(module, ReportPath.resolve(root, path)))
                .anyMatch(withContents::matches);
    }

    private static Rule rule(String id) {
        return Stream.of(Rule.values())
                .filter(rule -> rule.id().equalsIgnoreCase(id))
                .findFirst()
                .orElseThrow(() -> invalid(
                        "an unknown rule",
                        id,
                        Misspellings.nearest(
                                        id,
                                        Stream.of(Rule.values()).map(Rule::id).toList())
                                .map(near -> "the closest is " + near)
                                .orElse("run 'explain' to list the rules")));
    }

    private static Severity severity(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "error" -> Severity.ERROR;
            case "warning", "warn" -> Severity.WARNING;
            case "off" -> Severity.OFF;
            default -> throw invalid("an unknown severity", name, "use error, warning or off");
        };
    }

    private static ConfigurationException invalid(String problem, String value, String fix) {
        return new ConfigurationException(
                Option.SEVERITIES, "has " + problem + " '" + ShownText.of(value) + "': " + fix + ".");
    }
}
