package dev.fencing.cli;

import dev.fencing.input.file.ReportPath;
import dev.fencing.report.BuildReport;
import dev.fencing.report.ConsoleReport;
import dev.fencing.report.Coverage;
import dev.fencing.report.ModuleReport;
import dev.fencing.report.Report;
import dev.fencing.report.SarifReport;
import dev.fencing.run.baseline.BaselineRun;
import dev.fencing.run.check.BuildRun;
import dev.fencing.run.check.GeneratedSources;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.FailOn;
import dev.fencing.run.config.FrontEnd;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.ReportFiles;
import dev.fencing.run.database.DatabaseRun;
import dev.fencing.run.database.EpochResetRun;
import dev.fencing.run.database.JobsRun;
import dev.fencing.run.database.LeaseSettings;
import dev.fencing.run.database.LiveDatabase;
import dev.fencing.run.migration.MigrationOptions;
import dev.fencing.run.migration.MigrationRun;
import dev.fencing.run.survey.SurveyRun;
import dev.fencing.sql.tables.DeclarationException;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Runs a task of the Gradle plugin, which bundles this jar. The request is a properties file on standard input, and is
 * no supported format. It returns the command line's codes, and standard error gets only the reason for a failure.
 */
record GradleCommand(GradleBuild build, Terminal terminal) {

    static int run(Properties request, Terminal terminal) {
        try {
            return new GradleCommand(new GradleBuild(request), terminal).run();
        } catch (ConfigurationException wrong) {
            terminal.err().println(wrong.inGradle());
        } catch (DeclarationException wrong) {
            terminal.err().println(wrong.getMessage());
        } catch (OutOfMemoryError exhausted) {
            terminal.err().println("The run exceeds the heap limit. Raise fencing.maxHeapSize.");
        } catch (IOException | RuntimeException | Error crash) {
            terminal.err().println("An internal error stopped Fencing: please report this stack trace.");
            crash.printStackTrace(terminal.err());
        }
        return Main.FAILED;
    }

    private int run() throws IOException {
        String command = build.required("command");
        switch (command) {
            case "check" -> {
                return check();
            }
            case "verify-database" -> {
                return verifyDatabase();
            }
            case "jobs", "reset-epochs" -> {
                return operate(command);
            }
            case "survey" ->
                SurveyRun.publish(
                        build.modules(),
                        build.required("title"),
                        Path.of(build.required("reports"), "survey.html"),
                        this::print);
            case "baseline" ->
                print(
                        build.option("prune").orElse("false").equals("false")
                                ? BaselineRun.write(build.modules(), this::print)
                                : BaselineRun.prune(build.modules(), this::print));
            case "migration" ->
                MigrationRun.of(
                                build.withDependencies(),
                                MigrationOptions.of(
                                                build.option("guardMode").orElse(null),
                                                build.option("guardTables").orElse(null),
                                                build.option("existingTables").orElse(null))
                                        .removing(build.option("removeGuards").orElse(null), List.of()),
                                LocalDateTime.now(ZoneOffset.UTC))
                        .print(this::print);
            case "explain" ->
                print(ExplainCommand.text(build.option("page")) + "\n\nFor the task that replaces a goal of Maven, see "
                        + FrontEnd.GRADLE.explainCommand("gradle"));
            default -> throw new IllegalArgumentException(command);
        }
        return Main.CLEAN;
    }

    private int check() {
        FailOn threshold = threshold();
        List<ModuleConfig> modules = build.modules();
        BuildRun run = BuildRun.of(modules, this::print);
        Map<String, Report> reports = new LinkedHashMap<>();
        modules.forEach(module -> reports.put(module.name(), run.report(module.name())));
        listReadPaths(List.copyOf(reports.values()));
        reports.values().removeIf(Report::isEmpty);
        List<ModuleReport> parts = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        reports.forEach((name, report) -> {
            String prefix = modules.size() == 1 ? "" : "[" + name + "] ";
            print(report, prefix);
            parts.add(ModuleReport.of(name, report, UnaryOperator.identity()));
            if (threshold.fails(report)) {
                failures.add(prefix + threshold.verdict(report));
            }
        });
        if (failures.isEmpty()) {
            List<GeneratedSources> generated = modules.stream()
                    .map(module -> GeneratedSources.of(module, build.generated(module), run.report(module.name())))
                    .toList();
            GeneratedSources.warning(generated, () -> modules, this::print).ifPresent(this::warn);
        }
        ReportFiles outputs = outputs("fencing.sarif", "index.html");
        outputs.write(new BuildReport(build.required("title"), parts), Main.version());
        outputs.writeInputs(reports.values());
        return finish(failures, outputs);
    }

    /**
     * Tells the plugin which paths to watch. It gets no list, and so repeats the check, if a file was included from
     * elsewhere or may have been missed.
     */
    private void listReadPaths(List<Report> reports) {
        List<Path> paths = build.readPaths();
        // The name of a part of a file need not be a valid path, so names are compared as text.
        List<String> shown =
                paths.stream().map(path -> ReportPath.of(build.root(), path)).toList();
        boolean isComplete = reports.stream()
                .flatMap(report -> report.coverage().inputs().stream())
                .allMatch(input -> input.status() != Coverage.Status.UNREAD && isIn(shown, input.path()));
        if (isComplete) {
            ReportFiles.write(
                    Path.of(build.required("readList")),
                    paths.stream().map(Path::toString).collect(Collectors.joining("\n")));
        }
    }

    private static boolean isIn(List<String> paths, String input) {
        return paths.stream().anyMatch(path -> input.equals(path) || input.startsWith(path + "/"));
    }

    private int verifyDatabase() throws IOException {
        FailOn threshold = threshold();
        String url = url();
        Report report;
        try (URLClassLoader drivers = DatabaseOptions.drivers(build.libraries())) {
            report = DatabaseRun.of(build.modules(), new LiveDatabase(drivers, url, build.option("user"), password()));
        }
        print(report, "");
        ReportFiles outputs = outputs("database.sarif", "database.html");
        outputs.write(report, build.required("title"), Main.version());
        return finish(threshold.fails(report) ? List.of(threshold.verdict(report)) : List.of(), outputs);
    }

    private int operate(String command) throws IOException {
        try (URLClassLoader drivers = DatabaseOptions.drivers(build.libraries())) {
            LiveDatabase database = new LiveDatabase(drivers, url(), build.option("user"), password());
            LeaseSettings settings = new LeaseSettings(build.option("leaseTable"), build.option("sharedCounter"));
            JobsRun.Result result = command.equals("jobs")
                    ? new JobsRun(
                                    build.option("action").orElse("list"),
                                    build.option("job"),
                                    build.option("reason"),
                                    build.option("until"),
                                    isSet("stop"),
                                    build.option("after"))
                            .on(build.modules(), database, settings)
                    : EpochResetRun.of(build.modules(), database, settings, build.option("gap"), isSet("apply"));
            result.lines().forEach((result.isDone() ? terminal.out() : terminal.err())::println);
            return result.isDone() ? Main.CLEAN : Main.FINDINGS;
        }
    }

    /** Only {@code true} switches on an option that changes a database. */
    private boolean isSet(String option) {
        return build.option(option).filter("true"::equals).isPresent();
    }

    private String url() {
        return build.option("url")
                .orElseThrow(() ->
                        new ConfigurationException("No database is configured: set its JDBC URL with -Pfencing.url."));
    }

    private Optional<String> password() {
        return DatabaseOptions.orFromEnvironment(build.option("password"));
    }

    private int finish(List<String> failures, ReportFiles outputs) {
        String report = "Report: " + outputs.html();
        if (failures.isEmpty()) {
            print(report);
            return Main.CLEAN;
        }
        terminal.err().println("Fencing found " + String.join("; ", failures) + ". " + report);
        return Main.FINDINGS;
    }

    private FailOn threshold() {
        return FailOn.named(build.option("failOn").orElse("error"));
    }

    private ReportFiles outputs(String sarif, String html) {
        Path folder = Path.of(build.required("reports"));
        return new ReportFiles(
                folder.resolve(sarif),
                folder.resolve(html),
                build.option("junit").map(build.root()::resolve),
                SarifReport.Options.DEFAULT);
    }

    private void print(Report report, String prefix) {
        for (ConsoleReport.Message message : FrontEnd.GRADLE.messages(report)) {
            print((message.level() == ConsoleReport.Level.INFO ? prefix : "") + ReportOptions.withLevel(message));
        }
    }

    private void warn(String text) {
        print("warning: " + text);
    }

    private void print(String text) {
        terminal.out().println(text);
    }
}
