package dev.fencing.run.config;

import dev.fencing.finding.Rule;
import dev.fencing.report.ConsoleReport;
import dev.fencing.report.Report;
import java.util.List;

/** How the user started a check. Messages take the names of options and commands from it. */
public enum FrontEnd {
    MAVEN,
    /** Its options have the names of Maven's. */
    GRADLE,
    COMMAND_LINE;

    /** An option that all front ends have. */
    public enum Option {
        TABLES("tables", "--tables"),
        CLAIM_TABLES("claimTables", "--claim-tables"),
        DIALECT("dialect", "--dialect"),
        GUARD_MODE("guardMode", "--guard-mode"),
        GUARD_TABLES("guardTables", "--guard-tables"),
        EXISTING_TABLES("existingTables", "--existing-tables"),
        REMOVE_GUARDS("removeGuards", "--remove-guards"),
        URL("url", "--url"),
        ENCODING("encoding", "--encoding"),
        BASELINE("baseline", "--baseline"),
        FAIL_ON("failOn", "--fail-on"),
        SEVERITIES("severities", "--severity"),
        EXCLUDES("excludes", "--exclude");

        private final String property;
        private final String flag;

        Option(String property, String flag) {
            this.property = property;
            this.flag = flag;
        }
    }

    /** Returns the option's name: {@code fencing.dialect} or {@code --dialect}. */
    public String name(Option option) {
        return choose("fencing." + option.property, option.flag);
    }

    /** Returns the option as it is typed in a command: {@code -Dfencing.dialect} or {@code --dialect}. */
    public String argument(Option option) {
        return choose("-D" + name(option), "-P" + name(option), option.flag);
    }

    /** Returns the options that name input files. */
    public String pathArguments() {
        return choose(
                "-Dfencing.migrations, -Dfencing.mappers or -Dfencing.sources",
                "-Pfencing.migrations, -Pfencing.mappers or -Pfencing.sources",
                "the PATH arguments");
    }

    /** Returns a report's console messages, which name the commands of this front end. */
    public List<ConsoleReport.Message> messages(Report report) {
        return ConsoleReport.of(report, baselineCommand(), pruneCommand(), this::explainCommand);
    }

    public String baselineCommand() {
        return choose("mvn fencing:baseline", "gradle fencingBaseline", "the command 'baseline'");
    }

    /** Returns the command that removes fixed findings from the baseline. */
    public String pruneCommand() {
        return choose(
                "mvn fencing:baseline -Dfencing.prune", "gradle fencingBaseline -Pfencing.prune", "'baseline --prune'");
    }

    /** Returns the command that checks a live database. */
    public String verifyCommand() {
        return choose("mvn fencing:verify-database", "gradle fencingVerifyDatabase", "verify-database");
    }

    /** Returns the command that prints a page of the manual. */
    public String explainCommand(String page) {
        return choose(Rule.EXPLAIN + page, "gradle fencingExplain -Pfencing.page=" + page, "'explain " + page + "'");
    }

    /** Returns the wording for this front end. */
    public String choose(String buildTool, String commandLine) {
        return choose(buildTool, buildTool, commandLine);
    }

    public String choose(String maven, String gradle, String commandLine) {
        return switch (this) {
            case MAVEN -> maven;
            case GRADLE -> gradle;
            case COMMAND_LINE -> commandLine;
        };
    }
}
