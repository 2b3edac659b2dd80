package dev.fencing.cli;

import dev.fencing.report.Report;
import dev.fencing.report.ReportedFinding;
import dev.fencing.rule.Finding;
import java.util.List;
import java.util.regex.Pattern;

/** Rewrites the Maven properties and goals in a message as command-line options and commands. */
final class OptionNames {

    /** A property or goal is not part of a path or of a quoted value. */
    private static final String START = "(?<![\\w/\\\\.'-])";

    private static final String PROPERTY = START + "(?:-D)?fencing\\.";
    private static final String PATH_PROPERTY = PROPERTY + "(?:migrations|mappers|sources)\\b";

    private record Rewrite(Pattern maven, String commandLine) {
        Rewrite(String maven, String commandLine) {
            this(Pattern.compile(maven), commandLine);
        }
    }

    private static final List<Rewrite> REWRITES = List.of(
            new Rewrite(" \\([^()]*-Dfencing\\.allowEmpty[^()]*\\)|, in <tables>,| in MAVEN_OPTS", ""),
            new Rewrite("mvn fencing:[^()]*\\(command line: ([^()]*)\\)", "'$1'"),
            new Rewrite(START + "(?:mvn )?fencing:baseline\\b", "the baseline command"),
            new Rewrite("mvn fencing:explain -Dpage=", "explain "),
            new Rewrite(PATH_PROPERTY + "(?:(?:,| or) " + PATH_PROPERTY + ")*", "the PATH arguments"),
            option("tables", "--tables"),
            option("claimTables", "--claim-tables"),
            option("dialect", "--dialect"),
            option("encoding", "--encoding"),
            option("baseline", "--baseline"),
            option("failOn", "--fail-on"),
            option("severities", "--severity"),
            option("excludes", "--exclude"));

    private OptionNames() {}

    static String translate(String message) {
        String result = message;
        for (Rewrite rewrite : REWRITES) {
            result = rewrite.maven().matcher(result).replaceAll(rewrite.commandLine());
        }
        return result;
    }

    /** Translates the fixes and notes. Paths and source excerpts are the user's text, and stay. */
    static Report translate(Report report) {
        return new Report(
                report.findings().stream().map(OptionNames::translate).toList(),
                report.baselined(),
                report.stale(),
                report.sites(),
                report.coverage()
                        .withNotes(report.coverage().notes().stream()
                                .map(OptionNames::translate)
                                .toList()));
    }

    private static ReportedFinding translate(ReportedFinding reported) {
        Finding finding = reported.finding();
        return finding.remedy()
                .filter(fix -> fix.contains("fencing.") || fix.contains("mvn "))
                .map(fix -> new ReportedFinding(
                        finding.saying(finding.message(), translate(fix)),
                        reported.severity(),
                        reported.lines(),
                        reported.fingerprint()))
                .orElse(reported);
    }

    private static Rewrite option(String property, String option) {
        return new Rewrite("(?:" + PROPERTY + "|(?<=[Oo]ption ))" + property + "\\b(?![./]\\w)", option);
    }
}
