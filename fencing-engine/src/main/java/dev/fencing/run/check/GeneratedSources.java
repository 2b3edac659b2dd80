package dev.fencing.run.check;

import dev.fencing.finding.Severity;
import dev.fencing.input.file.FileTree;
import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Location;
import dev.fencing.input.file.ReportPath;
import dev.fencing.input.java.JavaFile;
import dev.fencing.input.java.Metamodels;
import dev.fencing.report.Coverage;
import dev.fencing.report.Printable;
import dev.fencing.report.Report;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.FindingOptions;
import dev.fencing.run.config.FrontEnd;
import dev.fencing.run.config.FrontEnd.Option;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.ModuleConfig.Role;
import dev.fencing.sql.tables.DeclarationException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Java files that a module's build has generated. They are analysed after the check and give only a warning, so
 * that a verdict and a baseline do not depend on what has been built. The javac checks would have stopped the build at
 * an error in them, so any error shows that those are missing or switched off, in whatever way.
 *
 * @param files the files by their paths in reports
 * @param tables the tables that the module's check has known
 */
public record GeneratedSources(ModuleConfig module, Map<String, Path> files, List<String> tables) {

    private static final int MAX_SHOWN = 5;

    /**
     * Lists the files in some source folders, apart from excluded ones, those that the check has read, and their
     * copies.
     */
    public static GeneratedSources of(ModuleConfig module, List<Path> folders, Report checked) {
        CheckConfig config = module.config();
        Set<String> read =
                checked.coverage().inputs().stream().map(Coverage.Input::path).collect(Collectors.toSet());
        InputLedger ledger = new InputLedger(config.root(), StandardCharsets.UTF_8, config.project());
        Map<String, Path> files = new LinkedHashMap<>();
        for (Path folder : folders.stream().filter(Files::isDirectory).toList()) {
            for (Path file : FileTree.of(new Location(folder, false), ledger)) {
                // A step such as delombok copies the sources.
                Stream<Path> originals = config.usual().stream().map(root -> root.resolve(folder.relativize(file)));
                if (file.toString().endsWith(".java")
                        && Stream.concat(Stream.of(file), originals)
                                .map(ledger::path)
                                .noneMatch(read::contains)
                        && ledger.separate()
                                .load(file)
                                .filter(each -> new JavaFile(each.path(), each.text()).implementsRepository())
                                .isEmpty()) {
                    files.put(ledger.path(file), file);
                }
            }
        }
        files.keySet().removeIf(config.exclusion());
        return new GeneratedSources(module, files, checked.coverage().tables());
    }

    /**
     * Returns one warning for the errors in all generated sources, and for the tables that only they declare.
     *
     * @param build all modules
     */
    public static Optional<String> warning(
            List<GeneratedSources> all, Supplier<List<ModuleConfig>> build, Consumer<String> progress) {
        Map<String, GeneratedSources> byModule = new LinkedHashMap<>();
        all.stream().filter(each -> !each.files.isEmpty()).forEach(each -> byModule.put(each.module.name(), each));
        // Beside other generated code, in any module, metamodels stay in the analysis, because that code may use them.
        if (byModule.values().stream().allMatch(GeneratedSources::hasOnlyMetamodels)) {
            return Optional.empty();
        }
        List<String> problems = new ArrayList<>();
        try {
            BuildRun run = BuildRun.of(
                    build.get().stream()
                            .map(each -> Optional.ofNullable(byModule.get(each.name()))
                                    .map(GeneratedSources::alone)
                                    .orElseGet(() -> each.with(each.config(), Role.SKIPPED)))
                            .toList(),
                    progress);
            Set<String> known = new HashSet<>();
            all.forEach(each -> known.addAll(each.tables));
            byModule.forEach((name, each) -> problems.addAll(each.problems(run.report(name), known)));
        } catch (ConfigurationException | DeclarationException wrong) {
            problems.add("They cannot be read: " + wrong.getMessage());
        }
        FrontEnd frontEnd = all.get(0).module.config().frontEnd();
        return problems.isEmpty()
                ? Optional.empty()
                : Optional.of("Generated sources have problems that the javac checks have not stopped:\n"
                        + problems.stream()
                                .limit(MAX_SHOWN)
                                .map(line -> "  " + Printable.clean(line) + "\n")
                                .collect(Collectors.joining())
                        + (problems.size() > MAX_SHOWN ? "  and " + (problems.size() - MAX_SHOWN) + " more\n" : "")
                        + "Correct the code or its generator, or name these files in " + frontEnd.name(Option.EXCLUDES)
                        + ". The javac checks show the fixes, and fail the build: see "
                        + frontEnd.explainCommand("javac"));
    }

    private boolean hasOnlyMetamodels() {
        CheckConfig config = module.config();
        InputLedger ledger = new InputLedger(config.root(), StandardCharsets.UTF_8, config.project());
        List<JavaFile> loaded = files.values().stream()
                .flatMap(file -> ledger.load(file).stream())
                .map(each -> new JavaFile(each.path(), each.text()))
                .toList();
        return loaded.size() == files.size() && Metamodels.areAll(loaded);
    }

    /** Returns the module with these files. Its other sources are read, but need not be judged again. */
    private ModuleConfig alone() {
        CheckConfig config = module.config();
        List<String> excludes = config.usual().stream()
                .map(place -> ReportPath.of(config.root(), place))
                .toList();
        List<Path> locations =
                Stream.concat(config.usual().stream(), files.values().stream()).toList();
        return module.with(
                config.reading(locations, new FindingOptions(config.controls().severities(), excludes)), Role.CHECKED);
    }

    private List<String> problems(Report report, Set<String> known) {
        return Stream.concat(
                        report.coverage().tables().stream()
                                .filter(known::add)
                                .map(table ->
                                        "Only they declare " + table + ", so its writes are not checked. Add it to "
                                                + module.config().frontEnd().name(Option.TABLES) + "."),
                        report.shown().stream()
                                .filter(each -> each.severity() == Severity.ERROR
                                        && files.containsKey(each.finding().path()))
                                .map(each -> each.finding().path() + ":"
                                        + each.lines().line(each.finding().start()) + ": ["
                                        + each.rule().id() + "] "
                                        + each.finding().message()))
                .toList();
    }
}
