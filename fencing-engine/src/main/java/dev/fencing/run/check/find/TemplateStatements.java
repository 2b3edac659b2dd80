package dev.fencing.run.check.find;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.input.format.TemplateGroup;
import dev.fencing.sqlrules.result.ResultFilters;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Connects a JDBI method without SQL to its template, which is in the group {@code <Class>.sql.stg} beside the class.
 * The Java analysis reads no such files, so it reports the SQL of each of these methods as unknown.
 */
final class TemplateStatements {
    private static final Pattern BARE_ANNOTATION = Pattern.compile("@Sql(?:Update|Batch)");

    /** Matches a method's name, which follows a type, unlike an annotation's name. */
    private static final Pattern METHOD = Pattern.compile("[\\w>\\]]\\s++(\\w++)\\s*+\\(");

    private TemplateStatements() {}

    /**
     * Drops that warning if the template was checked and its group writes no protected table. Otherwise it stays,
     * because the bindings of a template are not checked.
     */
    static CheckResult resolve(CheckResult result, Map<String, String> texts) {
        Set<String> concerned = Stream.concat(
                        result.findings().stream().map(Finding::path),
                        result.sites().stream().map(WriteSite::path))
                .collect(Collectors.toSet());
        return ResultFilters.filter(
                result,
                finding -> finding.rule() != Rule.UnverifiableSql
                        || concerned.contains(group(finding, texts))
                        || !hasTemplate(finding, texts));
    }

    /** Returns the path of the group, which Maven and Gradle keep among the resources. */
    private static String group(Finding finding, Map<String, String> texts) {
        String beside = finding.path().replaceFirst("\\.java$", "") + ".sql.stg";
        return texts.containsKey(beside) ? beside : beside.replace("src/main/java/", "src/main/resources/");
    }

    private static boolean hasTemplate(Finding finding, Map<String, String> texts) {
        String source = texts.get(finding.path());
        String group = texts.get(group(finding, texts));
        if (source == null || group == null) {
            return false;
        }
        Matcher annotation = BARE_ANNOTATION.matcher(source).region(finding.start(), finding.end());
        if (!annotation.matches()) {
            return false;
        }
        Matcher method = METHOD.matcher(source).region(finding.end(), source.length());
        return method.find() && method.group(1) != null && TemplateGroup.definesWrite(group, method.group(1));
    }
}
