package dev.fencing.run.check.find;

import dev.fencing.database.guards.ScriptedGuard;
import dev.fencing.database.histories.MigrationCheck;
import dev.fencing.database.migrations.LeaseTable;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.FenceChoice;
import dev.fencing.finding.Finding;
import dev.fencing.finding.JavaPlace;
import dev.fencing.finding.JobStep;
import dev.fencing.finding.NamedWrite;
import dev.fencing.finding.ReportedEntryPoint;
import dev.fencing.finding.WriteSite;
import dev.fencing.input.Inputs;
import dev.fencing.input.config.Setting;
import dev.fencing.input.java.JavaSources;
import dev.fencing.input.mybatis.MapperStatement;
import dev.fencing.report.CountPhrases;
import dev.fencing.run.check.read.Build;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.check.read.Program;
import dev.fencing.run.check.read.SequenceEpochs;
import dev.fencing.run.check.sources.JavaSourceCheck;
import dev.fencing.run.check.sources.MappingFileChecks;
import dev.fencing.run.config.Progress;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.allowance.ExplainedFinding;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.context.EpochCounters;
import dev.fencing.sqlrules.context.ProtocolCollector;
import dev.fencing.sqlrules.result.ResultMerger;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the SQL of each module of a program, and then all their Java sources at once. The findings then pass the
 * {@link FindingStages}.
 */
public final class ProgramCheck {

    /**
     * What was found in the files of one module.
     *
     * @param schema the schema after the module's own migrations
     */
    public record Found(CheckResult result, List<ReportedEntryPoint> entryPoints, Schema schema) {}

    private final Program program;
    private final List<LoadedModule> group;
    private final JavaSourceCheck sourceCheck;
    private final JavaSources sources;
    private final MappingFileChecks mappings;
    private final Declarations declarations;
    private final LocalDate today;
    private final Progress progress;
    private final SharedWork work;
    private final boolean isTrial;
    private final boolean acceptsAll;
    private Optional<ProtocolCollector> last = Optional.empty();
    private final Map<LoadedModule, Schema> schemas = new HashMap<>();

    /** The findings of the last pass, at the places that the analysis knows. The stages move those of Kotlin. */
    private List<Finding> beforeStages = List.of();

    public ProgramCheck(Build build, Program program, LocalDate today, Progress progress) {
        this(build, program, today, progress, new SharedWork());
    }

    ProgramCheck(Build build, Program program, LocalDate today, Progress progress, SharedWork work) {
        int files = program.read().stream()
                .mapToInt(each -> each.inputs().sources().size())
                .sum();
        progress.now("parsing " + CountPhrases.of(files, "source file"));
        this.program = program;
        this.group = build.inGroup(program.tableGroup());
        this.sourceCheck = program.sourceCheck();
        this.sources = sourceCheck.sources();
        this.mappings = new MappingFileChecks(sources);
        this.declarations = build.declarations(program);
        this.today = today;
        this.progress = progress;
        this.work = work;
        this.isTrial = false;
        this.acceptsAll = build.acceptsAll();
    }

    private ProgramCheck(ProgramCheck first, JavaSourceCheck sourceCheck) {
        this.program = first.program;
        this.group = first.group;
        this.sourceCheck = sourceCheck;
        this.sources = sourceCheck.sources();
        this.mappings = new MappingFileChecks(sources);
        this.declarations = first.declarations;
        this.today = first.today;
        this.progress = first.progress;
        this.work = first.work;
        this.isTrial = true;
        this.acceptsAll = first.acceptsAll;
        this.schemas.putAll(first.schemas);
    }

    /** Checks a program. Unless its claim tables are shared with others, it has all of their statements. */
    public Map<LoadedModule, Found> run(Optional<ProtocolCollector> shared) {
        if (shared.isPresent()) {
            return run(shared.get());
        }
        ProtocolCollector protocols = new ProtocolCollector(declarations, false);
        Map<LoadedModule, Found> found = run(protocols);
        return protocols.settle() ? run(protocols) : found;
    }

    /** Makes one pass over a program, whose statements belong to protocols that the caller settles. */
    public Map<LoadedModule, Found> run(ProtocolCollector protocols) {
        last = Optional.of(protocols);
        EpochCounters counters = counters();
        SqlRules checker = new SqlRules(declarations, today).withCounters(counters);
        progress.now("reading the schema from migrations");
        for (LoadedModule module : program.judged()) {
            schemas.computeIfAbsent(module, key -> new MigrationCheck(module.inputs(), checker).schema());
        }
        SharedWork.Known known = known(checker, counters);
        ProtocolView view = new ProtocolView(program, group);
        protocols.locateBy(view::line);
        Map<LoadedModule, Found> found = checker.addingTo(protocols).acrossStatements(each -> check(each, known));
        known.selfContained().addAll(sourceCheck.selfContained());
        if (!declarations.claims().isEmpty()) {
            view.unreadFile().ifPresent(path -> protocols.addUnread(Optional.empty(), path));
            found.values()
                    .forEach(own -> own.result()
                            .findings()
                            .forEach(each -> protocols.addIfUnread(each.rule(), each.table(), each.path())));
        }
        return found;
    }

    private SharedWork.Known known(SqlRules checker, EpochCounters counters) {
        SharedWork.Known known = work.of(program, declarations, counters, () -> {
            Schema shared = sharedSchema(checker);
            return new SharedWork.Known(shared, IndirectCheck.of(program.read(), declarations, checker, shared));
        });
        if (isTrial) {
            // No verdict may rely on what a trial finds.
            return new SharedWork.Known(known.schema(), known.indirect());
        }
        sourceCheck.skipUnrelated(known.selfContained());
        return known;
    }

    /** Returns the statements of the claim tables that the last run has seen. */
    public List<JobStep> steps(Map<LoadedModule, Found> found) {
        Map<LoadedModule, CheckResult> results = new LinkedHashMap<>();
        found.forEach((module, own) -> results.put(module, own.result()));
        DrawnSteps steps = new DrawnSteps(last.orElseThrow(), new ProtocolView(program, group), results);
        return declarations.claims().stream()
                .map(steps::of)
                .filter(each -> !each.steps().isEmpty())
                .flatMap(each -> sourceCheck.named(each).stream())
                .toList();
    }

    void offerFences(FenceChoice choice) {
        sourceCheck.offerFences(choice, beforeStages);
        choice.keepGuards(guardedTables(group, declarations));
    }

    /** Returns the declared tables that have guards after all migrations, or get them from a script. */
    static List<String> guardedTables(List<LoadedModule> group, Declarations declarations) {
        return RefusedCode.guards(group).stream()
                .flatMap(state -> state.guards().stream())
                .filter(ScriptedGuard::exists)
                .flatMap(guard -> declarations.fenced(guard.table()).stream())
                .map(table -> table.name().toString())
                .distinct()
                .toList();
    }

    boolean hasClaimTable() {
        return !declarations.claims().isEmpty();
    }

    static List<Finding> findings(Map<LoadedModule, Found> found) {
        return found.values().stream()
                .flatMap(each -> each.result().findings().stream())
                .toList();
    }

    /** Checks the program again, with every premise granted. */
    Optional<Function<Finding, ExplainedFinding>> trial(List<Finding> before, Optional<ProtocolCollector> shared) {
        return sourceCheck.trial(
                before,
                assuming -> findings(new ProgramCheck(this, assuming).run(shared)),
                new ProtocolView(program, group)::line);
    }

    /** A module's migrations may change the counter that another module's claims use. */
    private EpochCounters counters() {
        return sources.counters(declarations)
                .and(group.stream()
                        .flatMap(module -> module.inputs().tools().sharedCounter().stream())
                        .map(Setting::withDefaults))
                .andOfClaims(
                        group.stream()
                                .flatMap(module -> module.inputs().texts().entrySet().stream())
                                .filter(file -> !file.getKey().endsWith(".java"))
                                .map(Map.Entry::getValue)
                                .toList(),
                        declarations);
    }

    /** Java code runs on the schema that the migrations of all modules leave. */
    private Schema sharedSchema(SqlRules checker) {
        Schema schema = Schema.unknown();
        boolean isFirst = true;
        for (LoadedModule module : program.read()) {
            if (!module.inputs().histories().isEmpty()) {
                Schema own = isFirst ? schemas.get(module) : null;
                schema = own != null ? own : new MigrationCheck(module.inputs(), checker).after(schema);
                isFirst = false;
            }
        }
        return schema;
    }

    private Map<LoadedModule, Found> check(SqlRules checker, SharedWork.Known known) {
        IndirectCheck indirect = known.indirect();
        Map<String, JavaPlace> methods = statements().findAny().isEmpty() ? Map.of() : sources.mapperMethods();
        Map<LoadedModule, List<CheckResult>> results = new LinkedHashMap<>();
        List<MapperCheck.Result> mappers = new ArrayList<>();
        SqlRules ofCode = indirect.inform(checker.withSchema(known.schema()));
        if (!methods.isEmpty() && !declarations.claims().isEmpty()) {
            sourceCheck.followLocks(
                    declarations,
                    ofCode,
                    today,
                    mapperSql(),
                    MapperStatement.unreliable(statements().toList()));
        }
        for (LoadedModule module : program.judged()) {
            SqlRules afterwards = indirect.inform(checker.withSchema(schema(module)));
            MapperCheck.Result own = new MapperCheck(
                            afterwards, declarations, methods, sources.checkedTypes(), mappings::runsOnlyInJobs)
                    .check(module.inputs().statements(), List.of());
            mappers.add(own);
            // Another module's migration may create a view, which only the shared schema has.
            if (program.read().stream()
                    .allMatch(each ->
                            each.equals(module) || each.inputs().histories().isEmpty())) {
                known.unrelated().addAll(own.unrelated());
            }
            results.put(module, otherThanJava(module, checker, afterwards, own.found()));
        }

        MapperCheck.Result others = new MapperCheck(ofCode, declarations, methods, Set.of(), method -> false)
                .check(List.of(), otherStatements(known));
        known.unrelated().addAll(others.unrelated());
        mappers.add(others);
        NamedWriteCollector named =
                new NamedWriteCollector(sources.files().isEmpty() ? Map.of() : results, declarations, methods.keySet());
        JavaSourceCheck.Checked java = java(ofCode, mappers, named.all());
        KotlinFindings kotlin = new KotlinFindings(program);
        Map<LoadedModule, CheckResult> sql = new LinkedHashMap<>();
        results.forEach((module, own) ->
                sql.put(module, MapperCheck.withJobs(ResultMerger.all(own), mappers, java.jobs(), sourceCheck)));
        beforeStages = Stream.concat(Stream.of(java.result()), sql.values().stream())
                .flatMap(each -> each.findings().stream())
                .toList();
        FindingStages stages = new FindingStages(
                program,
                mappers,
                sql,
                named,
                java.followed(),
                indirect,
                kotlin,
                new SequenceEpochs(group, declarations),
                module -> new KotlinComments(
                        module, strings -> mappings.checkLookedUp(strings, declarations, ofCode, today)),
                (module, result) -> migrations(module, checker).inHistory(result));
        Map<LoadedModule, Found> found = new LinkedHashMap<>();
        List<WriteSite> sites = Stream.concat(
                        Stream.of(java.result()), mappers.stream().map(MapperCheck.Result::found))
                .flatMap(each -> each.sites().stream())
                .toList();
        JavaSourceCheck.Checked counters = incomparableEpochs(sites);
        CheckResult refused =
                new RefusedCode(program, group, statements().toList(), acceptsAll).in(sites, declarations, sourceCheck);
        // This moves some writes, so it comes after the guards have judged the code around them.
        CheckResult listed = sourceCheck.withUnleasedJobs(java.result());
        stages.apply(listed.and(counters.result()).and(refused)).forEach((module, result) -> {
            Set<String> paths = module.sourcePaths();
            List<ReportedEntryPoint> entryPoints = Stream.concat(
                            java.entryPoints().stream(), counters.entryPoints().stream())
                    .filter(each -> paths.contains(each.path()))
                    .map(kotlin::moved)
                    .toList();
            found.put(module, new Found(result, entryPoints, schema(module)));
        });
        return found;
    }

    /** @param afterwards a checker that knows the schema after the module's migrations */
    private List<CheckResult> otherThanJava(
            LoadedModule module, SqlRules checker, SqlRules afterwards, CheckResult mappers) {
        Inputs inputs = module.inputs().withoutScripts(module.overrides().excludedPaths());
        List<CheckResult> results = new ArrayList<>();
        progress.now("checking migrations");
        results.add(migrations(module, checker)
                .sql(ScriptFileCheck.of(
                        inputs.scripts(),
                        afterwards,
                        progress.counting("script", inputs.scripts().size()))));
        progress.now("checking mappers and queries");
        results.add(mappers);
        results.add(mappings.checkQueries(inputs.entityWrites(), declarations, afterwards, today));
        results.add(mappings.checkLookedUp(inputs.lookedUp(), declarations, afterwards, today));
        results.add(mappings.checkRelations(inputs.mapped(), declarations, today));
        return results;
    }

    private JavaSourceCheck.Checked java(SqlRules checker, List<MapperCheck.Result> mappers, List<NamedWrite> named) {
        Set<String> withUpdateCount = new HashSet<>();
        Map<String, List<TableName>> leftToCallers = new HashMap<>();
        for (MapperCheck.Result each : mappers) {
            withUpdateCount.addAll(each.methodsWithUpdateCount());
            each.leftToCallers()
                    .forEach((method, tables) -> leftToCallers
                            .computeIfAbsent(method, key -> new ArrayList<>())
                            .addAll(tables));
        }
        CheckResult unseen =
                mappings.checkMappers(statements().map(MapperStatement::method).collect(Collectors.toSet()));
        JavaSourceCheck.Checked java = sourceCheck.check(
                declarations,
                checker,
                today,
                withUpdateCount,
                leftToCallers,
                mapperSql(),
                MapperStatement.unreliable(statements().toList()),
                named,
                progress::now);
        return new JavaSourceCheck.Checked(unseen.and(java.result()), java.entryPoints(), java.followed(), java.jobs());
    }

    private JavaSourceCheck.Checked incomparableEpochs(List<WriteSite> sites) {
        return sourceCheck.checkCounters(
                declarations,
                sites.stream(),
                Stream.concat(group.stream(), program.read().stream())
                        .flatMap(module -> module.inputs().tools().sharedCounter().stream())
                        .map(Setting::withDefaults)
                        .filter(name -> !name.isEmpty())
                        .findFirst(),
                () -> statements()
                        .collect(Collectors.toMap(
                                MapperStatement::method, each -> each.text().text(), (one, other) -> one)));
    }

    /** Returns the mapper statements of all modules that use the database. */
    private Stream<MapperStatement> statements() {
        return group.stream().flatMap(each -> each.inputs().statements().stream());
    }

    /** Only for a table without an epoch column does it matter who calls the mapper of an unchecked module. */
    private List<MapperStatement> otherStatements(SharedWork.Known known) {
        List<LoadedModule> judged = program.judged();
        return declarations.fenced().stream().allMatch(FencedTable::hasEpochColumn)
                ? List.of()
                : Stream.concat(group.stream(), program.read().stream())
                        .distinct()
                        .filter(each -> !judged.contains(each))
                        .flatMap(each -> each.inputs().statements().stream())
                        // A query has no result of its own, but may be a part of a protocol.
                        .filter(each -> hasClaimTable() || !known.unrelated().contains(each))
                        .toList();
    }

    private Schema schema(LoadedModule module) {
        return schemas.getOrDefault(module, Schema.unknown());
    }

    private MigrationCheck migrations(LoadedModule module, SqlRules checker) {
        return new MigrationCheck(module.inputs(), checker, module.config().dialect(), leaseTable(module));
    }

    /** The application that configures the name may be in a module without migrations. */
    private Optional<TableName> leaseTable(LoadedModule module) {
        if (declarations.fenced().stream().noneMatch(FencedTable::requestsMayWrite)) {
            return Optional.empty();
        }
        Optional<Setting> setting = Stream.concat(Stream.of(module), group.stream())
                .flatMap(each -> each.inputs().tools().leaseTable().stream())
                .findFirst();
        return TableName.parse(LeaseTable.name(setting));
    }

    private Map<String, List<SqlSource>> mapperSql() {
        return statements()
                .collect(Collectors.toMap(MapperStatement::method, MapperStatement::variants, (one, other) -> one));
    }
}
