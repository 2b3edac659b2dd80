package dev.fencing.input.java;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.FenceChoice;
import dev.fencing.finding.FileRange;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.JavaPlace;
import dev.fencing.finding.JobStep;
import dev.fencing.finding.NamedWrite;
import dev.fencing.finding.Notation;
import dev.fencing.finding.ReportedEntryPoint;
import dev.fencing.finding.Rule;
import dev.fencing.finding.SurveyedJob;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.JavaProgram;
import dev.fencing.java.ProjectChecker;
import dev.fencing.java.ProjectInputs;
import dev.fencing.java.checks.RecheckScope;
import dev.fencing.java.checks.epochs.CounterCheck;
import dev.fencing.java.checks.guards.MarkedSessions;
import dev.fencing.java.checks.jobs.JobEffects;
import dev.fencing.java.checks.jobs.UnleasedJobs;
import dev.fencing.java.checks.mappers.MappedCascadeCheck;
import dev.fencing.java.checks.mappers.MappedQueryCheck;
import dev.fencing.java.checks.mappers.MapperMethods;
import dev.fencing.java.checks.mappers.UnseenStatements;
import dev.fencing.java.claims.AssumptionTrial;
import dev.fencing.java.jobs.counters.SharedCounters;
import dev.fencing.java.jobs.execution.RuntimePresence;
import dev.fencing.java.jobs.execution.XmlPools;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.declarations.AbsentTables;
import dev.fencing.java.program.declarations.FencedWriteTables;
import dev.fencing.java.program.declarations.MappedTables;
import dev.fencing.java.program.declarations.TableDeclarations;
import dev.fencing.java.program.resolve.ClasspathLookup;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.MappedClass;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.allowance.ExplainedFinding;
import dev.fencing.sqlrules.allowance.SharedAllowances;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.context.EpochCounters;
import dev.fencing.sqlrules.parse.ParsedSql;
import dev.fencing.sqlrules.parse.SqlParser;
import dev.fencing.sqlrules.result.UnmarkedWriters;
import dev.fencing.sqlrules.survey.DeclaredSteps;
import dev.fencing.sqlrules.survey.JobTableSearch;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Java source files of a program. The types that they use need not be found.
 *
 * <p>The findings are those of the compiler checks wherever the sources say enough to make them. A file that cannot be
 * parsed is a finding, because nothing is known of what it writes.
 */
public final class JavaSources {

    private final List<SourceFile> read;
    private final Set<String> others;
    private final List<Finding> unreadable;
    private final JavaProgram module;
    private final Optional<SourceParser> parser;
    private Supplier<List<SurveyedJob>> jobs = List::of;
    private Optional<ProjectChecker> last = Optional.empty();
    private RecheckScope focus = RecheckScope.NONE;

    private JavaSources(
            List<SourceFile> read,
            Set<String> others,
            List<Finding> unreadable,
            JavaProgram module,
            Optional<SourceParser> parser) {
        this.parser = parser;
        this.others = others;
        this.read = List.copyOf(read);
        this.unreadable = List.copyOf(unreadable);
        this.module = module;
    }

    /**
     * Parses files. Never throws for a file: what cannot be parsed is found by {@link #check}.
     *
     * @param others files that are excluded or belong to other modules: their contents are known, but not checked
     * @param mapped what mapping files say of their classes
     * @param release the Java version that the files are written in, if it is known
     */
    public static JavaSources read(
            List<JavaFile> files, List<JavaFile> others, List<MappedClass> mapped, OptionalInt release) {
        return read(
                files,
                others,
                mapped,
                release,
                new ProjectClassPath(List.of()),
                SqlParser.detectingDialect(),
                FileRelations.ONE_MODULE,
                new SharedTrees());
    }

    /** The same for the files of several modules, with a class path, and a parser with the configured SQL dialect. */
    public static JavaSources read(
            List<JavaFile> files,
            List<JavaFile> others,
            List<MappedClass> mapped,
            OptionalInt release,
            ProjectClassPath classPath,
            SqlParser sql,
            FileRelations modules,
            SharedTrees trees) {
        List<JavaFile> sources = Stream.concat(files.stream(), others.stream()).toList();
        // Loading the parser is a visible part of a run that checks only SQL.
        Optional<SourceParser> parser = sources.isEmpty() ? Optional.empty() : Optional.of(trees.parser(release));
        List<SourceParser.Parsed> results =
                parser.map(each -> each.parseOnDemand(sources)).orElse(List.of());
        List<SourceFile> read = new ArrayList<>();
        List<Finding> unreadable = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            SourceParser.Parsed parsed = results.get(i);
            if (parsed instanceof SourceParser.Parsed.Read done) {
                read.add(done.file());
            } else if (parsed instanceof SourceParser.Parsed.Unreadable not) {
                unreadable.add(unparsable(files.get(i).path(), not));
            }
        }
        List<SourceFile> all = new ArrayList<>(read);
        for (SourceParser.Parsed other : results.subList(files.size(), results.size())) {
            if (other instanceof SourceParser.Parsed.Read done) {
                all.add(done.file());
            }
        }
        return new JavaSources(
                read,
                others.stream().map(JavaFile::path).collect(Collectors.toSet()),
                unreadable,
                JavaProgram.of(all, all.isEmpty() ? ClasspathLookup.none() : classPath.open(), mapped, sql, modules),
                parser);
    }

    /** Returns the paths of each group of checked files that declare the same class. Calls reach only the first. */
    public List<List<String>> namesakes() {
        return read.stream()
                .flatMap(file -> file.types().stream().map(type -> Map.entry(type.qualifiedName(), file.path())))
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, TreeMap::new, Collectors.mapping(Map.Entry::getValue, Collectors.toList())))
                .values()
                .stream()
                .map(paths -> paths.stream().distinct().toList())
                .filter(paths -> paths.size() > 1)
                .toList();
    }

    /** Whether the sources import a library that has no model, and there is no class path to tell what it does. */
    public boolean lacksClassPath() {
        return module.lacksClassPath();
    }

    /** Returns the number of files that {@link #check} visits. */
    public int size() {
        return read.size();
    }

    /** Returns the paths of the files that could not be parsed. The list is complete after {@link #check}. */
    public List<String> unreadable() {
        return syntaxErrors().stream().map(Finding::path).toList();
    }

    private List<Finding> syntaxErrors() {
        List<Finding> errors = new ArrayList<>(unreadable);
        for (SourceFile file : read) {
            lateFailure(file).ifPresent(errors::add);
        }
        return errors;
    }

    private Optional<Finding> lateFailure(SourceFile file) {
        return parser.flatMap(each -> each.lateFailure(new JavaFile(file.path(), file.text())))
                .map(failure -> unparsable(file.path(), failure));
    }

    /**
     * The tables that the files declare.
     *
     * @throws DeclarationException if a declaration cannot be understood; the message is one sentence
     */
    public Declarations declared() {
        return TableDeclarations.in(index());
    }

    /** The tables that {@code @FencedWrite} annotations name, whether they are declared or not. */
    public Set<TableName> fencedWrites() {
        return FencedWriteTables.in(index());
    }

    /** The methods of interfaces and where they stand, by fully qualified name: a mapper file may hold their text. */
    public Map<String, JavaPlace> mapperMethods() {
        return MapperMethods.in(index());
    }

    /** Returns the qualified names of the types that are checked, rather than only known. */
    public Set<String> checkedTypes() {
        return MapperMethods.types(read);
    }

    /**
     * Finds the mappers among the files whose statements are nowhere to be read.
     *
     * @param statements the methods whose statements were read, by their fully qualified names
     */
    public CheckResult checkMappers(Set<String> statements) {
        UnseenStatements unseen = new UnseenStatements(index(), statements);
        return read.stream().map(unseen::in).reduce(CheckResult.empty(), CheckResult::and);
    }

    /** Checks the JPQL and HQL writes in mapping files. */
    public CheckResult checkQueries(
            List<SqlSource> queries, Declarations declarations, SqlRules checker, LocalDate today) {
        MappedQueryCheck rules = new MappedQueryCheck(index(), declarations, checker, today);
        return queries.stream().map(rules::check).reduce(CheckResult.empty(), CheckResult::and);
    }

    /** Checks the statements that a program looks up by name, which may be SQL or JPQL. */
    public CheckResult checkLookedUp(
            List<SqlSource> texts, Declarations declarations, SqlRules checker, LocalDate today) {
        MappedQueryCheck rules = new MappedQueryCheck(index(), declarations, checker, today);
        return SharedAllowances.of(
                texts,
                texts.stream()
                        .map(text -> rules.checkEither(
                                text,
                                checker.mapper(text.path(), ParsedSql.ofString(text), Optional.empty(), Notation.SQL)))
                        .toList());
    }

    /** Checks the cascades that mapping files declare. */
    public CheckResult checkRelations(List<MappedClass> mapped, Declarations declarations, LocalDate today) {
        MappedCascadeCheck rules = new MappedCascadeCheck(index(), declarations, today);
        return mapped.stream().map(rules::check).reduce(CheckResult.empty(), CheckResult::and);
    }

    /** Returns the queries that cannot be checked, because the class of the entity that they write is missing. */
    public List<SqlSource> ofUnknownEntities(List<SqlSource> queries, Declarations declarations, LocalDate today) {
        MappedQueryCheck rules = new MappedQueryCheck(index(), declarations, new SqlRules(declarations, today), today);
        return queries.stream().filter(query -> !rules.isKnown(query)).toList();
    }

    /** Returns the shared counters that the sources name. */
    public EpochCounters counters(Declarations declarations) {
        return SharedCounters.in(index(), declarations);
    }

    /** Returns the shared counters that the sources pass to the runtime. */
    public List<String> runtimeCounters() {
        return SharedCounters.ofRuntime(index());
    }

    /** Returns the shared counter of each job table that the sources build with one. */
    public Map<String, String> jobTableCounters() {
        return SharedCounters.ofJobTables(index());
    }

    /** Finds the tables that are written with epochs of different counters, and the workers that write them. */
    public Checked checkCounters(
            Declarations declarations,
            Stream<WriteSite> sites,
            Optional<String> leaseCounter,
            Supplier<Map<String, String>> mapperSql) {
        List<WriteSite> writes = sites.filter(CounterCheck::compares).toList();
        CounterCheck.Result found =
                writes.isEmpty() || declarations.fenced().stream().noneMatch(FencedTable::hasEpochColumn)
                        ? new CounterCheck.Result(List.of(), List.of())
                        : new CounterCheck(index(), declarations, leaseCounter, mapperSql.get()).check(writes);
        return new Checked(
                new CheckResult(found.findings(), List.of()), found.workers(), Set.of(), (path, member) -> List.of());
    }

    /** Lists the writes of the jobs that the last {@link #check} has found without a lease as rejected. */
    public CheckResult withUnleasedJobs(CheckResult result) {
        return new CheckResult(result.findings(), UnleasedJobs.of(index()).correct(result.sites()));
    }

    /** Returns what the code around some writes tells the guards. */
    public UnmarkedWriters sessions(List<WriteSite> writes) {
        return new MarkedSessions(index(), writes);
    }

    /** Lets the rules for a mapper file's statements ask which rows their callers hold. */
    public void followLocks(
            Declarations declarations,
            SqlRules checker,
            LocalDate today,
            Map<String, List<SqlSource>> mapperSql,
            Set<String> unreliable) {
        ProjectChecker.followLocks(
                module,
                declarations,
                checker,
                new ProjectInputs(Set.of(), Map.of(), mapperSql, others, List.of(), unreliable),
                today);
    }

    /** Whether only fenced jobs call a mapper's method, on the pool of their lease. */
    public boolean runsOnlyInJobs(String method) {
        return MapperMethods.runsOnlyInJobs(index(), method);
    }

    /** Tells the analysis the table prefixes of MyBatis-Plus, and which tables the migrations create. */
    public void configureNames(List<String> prefixes, Predicate<String> isCreated) {
        MappedTables.configure(index(), prefixes, isCreated);
    }

    /** Tells the analysis in which files {@code spring.jpa.open-in-view} is switched off. */
    public void disableOpenInView(Predicate<String> files) {
        module.disableOpenInView(files);
    }

    /** Tells the analysis what the modules that configure dynamic-datasource call their primary pools. */
    public void configureDynamicPools(List<List<String>> primary) {
        if (!primary.isEmpty()) {
            module.configureDynamicPools(primary.stream().flatMap(List::stream).toList());
        }
    }

    /** Tells the analysis which pools Spring's XML files declare. */
    public void configureXmlPools(List<String> names) {
        new XmlPools(Set.copyOf(names)).applyTo(index());
    }

    /** Tells the analysis, for the path of a source, which application has that source but not the runtime. */
    public void configureRuntime(Function<String, Optional<String>> lacking) {
        new RuntimePresence(lacking).applyTo(index());
    }

    /** Tells the analysis which tables the migrations and texts of the build lack, and the repair for each. */
    public void configureAbsentTables(Function<TableName, Optional<String>> repair) {
        new AbsentTables(repair).applyTo(index());
    }

    public boolean isBootApplication() {
        return RuntimePresence.isApplication(index());
    }

    /** Returns the warnings about declarations on classes whose own table is not certain. */
    public List<String> doubts() {
        return MappedTables.doubts(index(), true);
    }

    /** Returns the tables of the entities and repositories. */
    public Stream<TableName> mappedTables() {
        return MappedTables.in(index());
    }

    /** Returns the job tables among those that the last {@link #check} has declared. */
    public JobTableSearch.Result jobTables(JobTableSearch search) {
        return last.orElseThrow().survey().jobTables(search);
    }

    /** Adds to each statement of a job table its method, and the callers that the last {@link #check} has seen. */
    public List<JobStep> named(DeclaredSteps steps) {
        return last.map(each -> each.survey().named(steps)).orElse(steps.steps());
    }

    /** Fits the fix of a finding about a mapper's statement to the callers that the last {@link #check} has seen. */
    public Finding advised(Finding finding, String statement) {
        return last.map(each -> each.advised(finding, statement)).orElse(finding);
    }

    /** See {@link ProjectChecker#offerFences}. */
    public void offerFences(FenceChoice choice, List<Finding> findings) {
        last.ifPresent(each -> each.offerFences(choice, findings));
    }

    /** Returns the jobs, with the writes that the last {@link #check} has found. */
    public List<SurveyedJob> jobs() {
        return jobs.get();
    }

    /** Describes each call by which a job has an effect outside the database. */
    public List<String> effects() {
        return JobEffects.in(index()).stream()
                .map(each -> each.path() + ":" + each.line() + ": " + each.call() + " in " + each.caller())
                .toList();
    }

    /**
     * The findings and writes of the sources, and the entry points from which tables are written.
     *
     * @param jobs gives the paths from the jobs that run a mapper's statement, for its id and its table
     */
    public record Checked(
            CheckResult result,
            List<ReportedEntryPoint> entryPoints,
            Set<Finding> followed,
            BiFunction<String, String, List<CallPaths.Entry>> jobs) {}

    /**
     * Checks all files together, and passes what is being done to {@code progress}.
     *
     * @param declarations all tables that are declared, those of these files among them
     * @param checker checks the SQL that is found; it may know a schema
     * @param today the day on which allowances must still hold
     * @param answering see {@link ProjectInputs}
     * @param statements the tables that the statements of mapper files leave to their callers to fence, by method
     * @param named the writes of other files; the result has those whose callers were followed
     * @param mapperSql the texts of those statements, by method
     * @param unreliable see {@link ProjectInputs}
     */
    public Checked check(
            Declarations declarations,
            SqlRules checker,
            LocalDate today,
            Set<String> answering,
            Map<String, List<TableName>> statements,
            Map<String, List<SqlSource>> mapperSql,
            Set<String> unreliable,
            List<NamedWrite> named,
            Consumer<String> progress) {
        if (declarations.isEmpty()) {
            return new Checked(CheckResult.empty(), List.of(), Set.of(), (id, table) -> List.of());
        }
        progress.accept("analysing the calls and transactions of the whole program");
        ProjectChecker java = new ProjectChecker(
                module,
                declarations,
                checker,
                new ProjectInputs(answering, statements, mapperSql, others, named, unreliable),
                today);
        java.reportTo(progress);
        java.limitTo(focus);
        List<Finding> findings = new ArrayList<>();
        List<WriteSite> sites = new ArrayList<>();
        for (int i = 0; i < read.size(); i++) {
            SourceFile file = read.get(i);
            // The first file's check also does the work that all files share.
            if (i > 0) {
                progress.accept("checking source file " + (i + 1) + " of " + read.size() + " (" + file.path() + ")");
            }
            CheckResult result = checked(java, file);
            if (lateFailure(file).isEmpty()) {
                findings.addAll(result.findings());
                sites.addAll(result.sites());
            }
        }
        findings.addAll(0, syntaxErrors());
        jobs = () -> java.survey().jobs(findings);
        last = Optional.of(java);
        return new Checked(
                new CheckResult(findings, sites),
                java.entryPoints(),
                named.isEmpty() ? Set.of() : java.followed(),
                java::jobs);
    }

    private static CheckResult checked(ProjectChecker checker, SourceFile file) {
        try {
            return checker.check(file);
        } catch (RuntimeException | StackOverflowError e) {
            // One file must not cost the others their check, nor pass in silence.
            return new CheckResult(
                    List.of(unparsable(
                            file.path(), new SourceParser.Parsed.Unreadable(0, "reading it failed with " + e))),
                    List.of());
        }
    }

    private static Finding unparsable(String path, SourceParser.Parsed.Unreadable failure) {
        return Finding.of(
                Rule.UnparsableSql,
                new FileRange(path, failure.offset(), failure.offset()),
                Optional.empty(),
                "This file cannot be parsed as Java and was not checked: " + failure.why() + ".",
                Fix.of(failure.fix()));
    }

    /** Whether a checked file calls a method. */
    boolean calls(Member method) {
        return CallGraph.of(index()).callers(method).stream()
                .anyMatch(site -> !others.contains(site.caller().in().file().path()));
    }

    private ProgramIndex index() {
        return module.index();
    }

    /** Returns the files that the last {@link #check} has found to be {@linkplain RecheckScope self-contained}. */
    public Set<String> selfContained() {
        return last.map(each -> each.focusOn(List.of()).selfContained()).orElse(Set.of());
    }

    /** Evaluates these self-contained files only if they are checked, or share a path with a checked file. */
    public void skipUnrelated(Set<String> selfContained) {
        Set<String> known = selfContained.stream().filter(others::contains).collect(Collectors.toSet());
        if (!known.isEmpty()) {
            CallGraph graph = CallGraph.of(index());
            focus = new RecheckScope(
                    read.stream().flatMap(file -> graph.members(file).stream()).toList(), known, Set.of());
        }
    }

    /** Returns the line that says why a {@link #trial} has explained nothing. */
    public static String trialStopped() {
        return AssumptionTrial.STOPPED;
    }

    /** Whether an assumption can have a part in this finding. */
    public static boolean mayExplain(Finding finding) {
        return AssumptionTrial.mayExplain(finding);
    }

    /**
     * Checks a copy of the sources with every premise granted, and explains the earlier findings by that. Returns
     * nothing past the budget of that check.
     */
    public Optional<Function<Finding, ExplainedFinding>> trial(
            List<Finding> before, Function<JavaSources, List<Finding>> check, ToIntBiFunction<String, Integer> lines) {
        JavaSources assuming = new JavaSources(read, others, unreadable, module.assumingAll(), parser);
        assuming.focus = AssumptionTrial.membersAtFault(index(), before)
                .flatMap(members -> last.map(each -> each.focusOn(members)))
                .orElse(RecheckScope.NONE);
        return AssumptionTrial.run(assuming.index(), before, () -> check.apply(assuming), lines)
                .map(trial -> trial::explain);
    }
}
