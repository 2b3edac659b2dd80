package dev.fencing.driver;

import dev.fencing.baseline.Baseline;
import dev.fencing.driver.FrontEnd.Option;
import dev.fencing.input.InputReader;
import dev.fencing.input.Inputs;
import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Location;
import dev.fencing.input.file.Project;
import dev.fencing.input.mybatis.MapperFiles;
import dev.fencing.input.mybatis.MapperStatement;
import dev.fencing.report.Counted;
import dev.fencing.report.Coverage;
import dev.fencing.report.Overrides;
import dev.fencing.report.Report;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.FenceChecker;
import dev.fencing.rule.check.UnreadPartCheck;
import dev.fencing.rule.parse.SqlParser;
import dev.fencing.rule.result.ResultMerger;
import dev.fencing.schema.Schema;
import dev.fencing.source.JavaFile;
import dev.fencing.source.JavaSources;
import dev.fencing.source.ProjectClassPath;
import dev.fencing.table.DeclarationException;
import dev.fencing.table.Declarations;
import dev.fencing.table.FencedTable;
import dev.fencing.table.MappedClass;
import dev.fencing.table.TableOptions;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the check and returns its report. */
public final class CheckRun {

    private CheckRun() {}

    /** Returns the error for a run without tables, with no full stop. */
    static String nothingDeclared(FrontEnd frontEnd) {
        return "No table is declared, so there is nothing to protect: declare one with @FencedTable"
                + frontEnd.choose(", in <tables>,", "") + " or with " + frontEnd.argument(Option.TABLES)
                + "=inventory:writer_epoch";
    }

    /**
     * Reads and checks the configured inputs.
     *
     * @throws ConfigurationException if an option is invalid, no table is declared, or no input is found
     */
    public static Report of(CheckConfig config) {
        return of(config, line -> {});
    }

    /** The same, passing a line to {@code progress} every ten seconds, from another thread. */
    public static Report of(CheckConfig config, Consumer<String> progress) {
        Baseline baseline = Baselines.read(Baselines.source(config));
        Report report = withoutBaseline(config, progress).suppressing(baseline);
        return report.stale().isEmpty() ? report : report.withStaleOnly(new BaselineScope(config, report)::owns);
    }

    static Report withoutBaseline(CheckConfig config, Consumer<String> output) {
        try (Progress progress = new Progress(output, Progress.INTERVAL);
                ProjectClassPath classPath = new ProjectClassPath(
                        Stream.concat(config.declaring().built().stream(), config.declaring().others().stream())
                                .toList())) {
            return readAndCheck(config, classPath, progress);
        } catch (OutOfMemoryError exhausted) {
            // The inputs can be garbage collected by now, so there is memory for the message.
            throw HeapLimit.exceeded(config);
        }
    }

    private static Report readAndCheck(CheckConfig config, ProjectClassPath classPath, Progress progress) {
        Inputs found = inputs(config);
        Overrides overrides = config.controls().resolve(found, config);
        // Other excluded files are still read: they may declare tables, define constants or change the schema.
        Inputs inputs = found.withoutScripts(overrides.excludedPaths());
        progress.now("parsing " + Counted.of(inputs.sources().size(), "Java file"));
        JavaSources sources = sources(config, inputs, overrides.excludedPaths(), classPath);
        Declarations here = declaredHere(config, sources);
        DeclaredNames names = new DeclaredNames(config, found);
        Declarations declarations = names.of(declarations(config, here));
        List<String> notes = new ArrayList<>(names.warnings(declarations));
        config.declaring().warning().ifPresent(notes::add);
        inputs.sources().stream()
                .filter(file -> file.malformed().isPresent())
                .forEach(file -> notes.add(file.path() + " is not valid " + file.encoding() + ": set its encoding with "
                        + config.frontEnd().argument(Option.ENCODING) + "."));
        if (config.complete()) {
            notes.addAll(UnseenTables.in(
                    names.of(here),
                    declarations,
                    sources.fencedWrites(),
                    inputs.texts().values(),
                    config.frontEnd()));
        }
        LocalDate today = LocalDate.now(ZoneId.systemDefault());
        FenceChecker checker = new FenceChecker(declarations, today);
        progress.now("reading the schema from migrations");
        Schema schema = new MigrationCheck(inputs, checker).schema();
        notes.addAll(ClaimColumns.unknown(declarations, schema, config.frontEnd()));
        List<MapperStatement> otherStatements = otherStatements(config, declarations);
        JavaSources.Checked checked = checker.acrossStatements(each -> check(
                inputs,
                otherStatements,
                sources,
                declarations,
                today,
                new MigrationCheck(inputs, each, config.dialect()),
                each.knowing(schema),
                progress));
        CheckResult analysed = checked.result();
        progress.now("preparing the report");
        InputAccount account = new InputAccount(
                inputs, analysed, sources.ofUnknownEntities(inputs.entityWrites(), declarations, today));
        BrokenGuards guards = BrokenGuards.in(inputs, declarations);
        CheckResult foreign = ForeignDeclarations.in(inputs, declarations);
        RefusedWrites refused = RefusedWrites.in(config, inputs, declarations, analysed);
        CheckResult result = UnreadPartCheck.addTo(analysed, account.toReport(), declarations, today)
                .and(refused.result())
                .and(foreign)
                .and(guards.result());
        Coverage coverage = account.coverage(
                        result,
                        names(declarations),
                        MissingEpochColumns.in(result, declarations, schema, found.scripts()),
                        sources.unreadable(),
                        notes,
                        overrides)
                .withGuards(guards.status());
        if (!config.allowEmpty()) {
            requireSomething(declarations, coverage, foreign);
        }
        return Report.of(result, refused.texts(), coverage).withEntryPoints(checked.entryPoints(), inputs.texts());
    }

    static Inputs inputs(CheckConfig config) {
        return read(Locations.of(config), config.project(), config);
    }

    private static Inputs read(List<Location> locations, Project project, CheckConfig config) {
        return InputReader.read(
                locations,
                project,
                config.root(),
                Encoding.named(config.encoding()),
                DialectOption.of(config.dialect()));
    }

    /** Only for a table without an epoch column does it matter who calls the mapper of another module. */
    private static List<MapperStatement> otherStatements(CheckConfig config, Declarations declarations) {
        return config.used().isEmpty() || declarations.fenced().stream().allMatch(FencedTable::hasEpochColumn)
                ? List.of()
                : MapperFiles.ofOtherModules(
                        new InputLedger(config.root(), Encoding.named(config.encoding()), config.project()),
                        DialectOption.of(config.dialect()));
    }

    /** An excluded file is treated like a file of another module: known to its callers, but not evaluated itself. */
    private static JavaSources sources(
            CheckConfig config, Inputs inputs, Set<String> excluded, ProjectClassPath classPath) {
        Inputs others = read(Locations.there(config.used()), Project.none(config.folder()), config);
        List<JavaFile> own = javaFiles(inputs);
        List<MappedClass> mapped = Stream.concat(inputs.mapped().stream(), others.mapped().stream())
                .toList();
        List<JavaFile> checked =
                own.stream().filter(file -> !excluded.contains(file.path())).toList();
        List<JavaFile> known = Stream.concat(
                        own.stream().filter(file -> excluded.contains(file.path())),
                        UpstreamSources.neededBy(own, javaFiles(others)).stream())
                .toList();
        return JavaSources.read(
                checked, known, mapped, config.release(), classPath, SqlParser.forDialect(config.dialect()));
    }

    private static List<JavaFile> javaFiles(Inputs inputs) {
        return inputs.sources().stream()
                .map(file -> new JavaFile(file.path(), file.text()))
                .toList();
    }

    /** Returns the tables that options, annotations and the indexes of other modules declare. */
    static Declarations declarations(CheckConfig config) {
        return declarations(config, inputs(config));
    }

    static Declarations declarations(CheckConfig config, Inputs inputs) {
        JavaSources sources = sources(config, inputs, Set.of(), new ProjectClassPath(List.of()));
        return new DeclaredNames(config, inputs).of(declarations(config, declaredHere(config, sources)));
    }

    private static Declarations declarations(CheckConfig config, Declarations here) {
        try {
            return config.declaring().and(here);
        } catch (DeclarationException wrong) {
            throw new ConfigurationException(String.valueOf(wrong.getMessage()));
        }
    }

    private static Declarations declaredHere(CheckConfig config, JavaSources sources) {
        try {
            FrontEnd frontEnd = config.frontEnd();
            return TableOptions.parse(
                            frontEnd.name(Option.TABLES),
                            config.tables(),
                            frontEnd.name(Option.CLAIM_TABLES),
                            config.claimTables())
                    .and(sources.declared());
        } catch (DeclarationException wrong) {
            throw new ConfigurationException(String.valueOf(wrong.getMessage()));
        }
    }

    private static void requireSomething(Declarations declarations, Coverage coverage, CheckResult foreign) {
        if (declarations.isEmpty()) {
            String unread = foreign.findings().stream()
                    .map(finding ->
                            " The declaration in " + finding.path() + " is not read, because it is not in Java.")
                    .findFirst()
                    .orElse("");
            throw new ConfigurationException(frontEnd -> nothingDeclared(frontEnd) + orAllowEmpty(frontEnd) + unread);
        }
        if (coverage.nothing()) {
            throw new ConfigurationException(
                    frontEnd -> "No SQL, mapper or Java file was found: correct or add paths with "
                            + frontEnd.pathArguments() + orAllowEmpty(frontEnd));
        }
    }

    private static String orAllowEmpty(FrontEnd frontEnd) {
        return frontEnd.choose(" (or set -Dfencing.allowEmpty=true).", ".");
    }

    /** @param afterwards a checker that knows the schema after all migrations */
    private static JavaSources.Checked check(
            Inputs inputs,
            List<MapperStatement> otherStatements,
            JavaSources sources,
            Declarations declarations,
            LocalDate today,
            MigrationCheck migrations,
            FenceChecker afterwards,
            Progress progress) {
        List<CheckResult> results = new ArrayList<>();
        progress.now("checking migrations");
        results.add(migrations.sql());
        results.add(ScriptCheck.of(
                inputs.scripts(),
                afterwards,
                progress.counting("script", inputs.scripts().size())));
        progress.now("checking mappers and queries");
        MapperCheck.Result mappers = new MapperCheck(
                        afterwards,
                        declarations,
                        inputs.statements().isEmpty() && otherStatements.isEmpty() ? Map.of() : sources.mapperMethods(),
                        sources.checkedTypes())
                .check(inputs.statements(), otherStatements);
        results.add(mappers.found());
        results.add(sources.checkMappers(
                inputs.statements().stream().map(MapperStatement::method).collect(Collectors.toSet())));
        results.add(sources.checkQueries(inputs.entityWrites(), declarations, today));
        results.add(sources.checkLookedUp(inputs.lookedUp(), declarations, afterwards, today));
        results.add(sources.checkRelations(inputs.mapped(), declarations, today));
        JavaSources.Checked java = sources.check(
                declarations,
                afterwards,
                today,
                mappers.methodsWithUpdateCount(),
                mappers.leftToCallers(),
                progress.counting("Java file", sources.size()));
        results.add(migrations.inHistory(java.result()));
        return new JavaSources.Checked(
                TemplateStatements.resolve(ResultMerger.all(results), inputs.texts()), java.entryPoints());
    }

    /** Returns the sorted names of the declared tables. */
    public static List<String> names(Declarations declarations) {
        return Stream.concat(
                        declarations.fenced().stream().map(t -> t.name().toString()),
                        declarations.claims().stream().map(t -> t.name().toString()))
                .distinct()
                .sorted()
                .toList();
    }
}
