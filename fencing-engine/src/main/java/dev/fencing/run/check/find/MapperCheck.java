package dev.fencing.run.check.find;

import dev.fencing.finding.Bindings;
import dev.fencing.finding.CallPaths;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.CodeSummary;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Indirection;
import dev.fencing.finding.JavaPlace;
import dev.fencing.finding.Notation;
import dev.fencing.finding.Provenance;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.input.mybatis.MapperStatement;
import dev.fencing.run.check.sources.JavaSourceCheck;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.allowance.SharedAllowances;
import dev.fencing.sqlrules.check.JobStatements;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.check.UpdateCountRules;
import dev.fencing.sqlrules.parse.ParsedSql;
import dev.fencing.sqlrules.result.ResultFilters;
import dev.fencing.sqlrules.result.ResultMerger;
import dev.fencing.sqlrules.result.UnprovedWrites;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Checks every variant of each mapper statement, and reports each problem once. */
final class MapperCheck {

    /** The rules whose fix is to bind the claim's epoch to the statement. */
    private static final Set<Rule> NEED_EPOCH =
            EnumSet.of(Rule.MissingEpochPredicate, Rule.EpochNotFromClaim, Rule.EpochNotAdvanced);

    private final SqlRules checker;
    private final UpdateCountRules updateCounts;
    private final JobStatements jobStatements;
    private final Map<String, JavaPlace> methods;
    private final Set<String> checkedTypes;
    private final Predicate<String> runsOnlyInJobs;

    /**
     * The result for a list of mapper statements.
     *
     * @param methodsWithUpdateCount the mapper methods whose callers must test the update count, because the method's
     *     statement is correct and its count shows whether the worker was fenced out
     * @param leftToCallers the tables that each method writes correctly if a fenced job or a non-job writer calls it
     * @param statements the findings that those methods' statements have on their own
     * @param ids the statements that each finding is about, which are several if they share a fragment
     * @param unrelated the statements that have neither a write of a protected table nor a finding
     */
    record Result(
            CheckResult found,
            Set<String> methodsWithUpdateCount,
            Map<String, List<TableName>> leftToCallers,
            Map<String, List<Finding>> statements,
            Map<Place, Set<String>> ids,
            List<MapperStatement> unrelated) {}

    /** Where a finding begins. */
    record Place(String path, int start) {}

    /**
     * Creates a check.
     *
     * @param methods the mapper interface methods in the sources, by fully qualified name
     * @param checkedTypes the types whose callers are checked with this module
     */
    MapperCheck(
            SqlRules checker,
            Declarations declarations,
            Map<String, JavaPlace> methods,
            Set<String> checkedTypes,
            Predicate<String> runsOnlyInJobs) {
        this.runsOnlyInJobs = runsOnlyInJobs;
        this.jobStatements = new JobStatements(declarations);
        this.checkedTypes = checkedTypes;
        this.checker = checker;
        this.updateCounts = new UpdateCountRules(declarations);
        this.methods = methods;
    }

    /** Checks statements. Those {@code elsewhere} belong to other modules, and only their callers are checked here. */
    Result check(List<MapperStatement> statements, List<MapperStatement> elsewhere) {
        List<CheckResult> results = new ArrayList<>();
        Set<String> methodsWithUpdateCount = new HashSet<>();
        Map<String, List<TableName>> leftToCallers = new HashMap<>();
        Map<String, List<Finding>> alone = new HashMap<>();
        Map<Place, Set<String>> ids = new HashMap<>();
        List<MapperStatement> unrelated = new ArrayList<>();
        for (MapperStatement statement : statements) {
            List<ParsedSql> variants =
                    statement.variants().stream().map(ParsedSql::ofString).toList();
            JavaPlace method = methods.get(statement.method());
            CheckResult found = check(statement, variants, Optional.ofNullable(method));
            if (method != null && found.equals(CheckResult.empty())) {
                unrelated.add(statement);
            }
            if (method != null
                    && !found.findings().isEmpty()
                    && found.isAccepted()
                    && runsOnlyInJobs.test(statement.method())) {
                found = check(statement, variants, Optional.of(jobStatements.inJob(method, statement.namespace())));
            }
            if (method != null && checkedTypes.contains(statement.namespace())) {
                alone.computeIfAbsent(statement.method(), key -> new ArrayList<>())
                        .addAll(found.findings());
                found = leaveToCallers(statement, variants, method, found, leftToCallers);
                for (Finding write : allowedAsUnparsable(statement, variants, method, found)) {
                    alone.computeIfAbsent(statement.method(), key -> new ArrayList<>())
                            .add(write);
                    write.table()
                            .flatMap(TableName::parse)
                            .ifPresent(
                                    leftToCallers.computeIfAbsent(statement.method(), key -> new ArrayList<>())::add);
                }
            }
            for (Finding each : statement.runByHibernate() ? List.<Finding>of() : found.findings()) {
                ids.computeIfAbsent(new Place(each.path(), each.start()), key -> new TreeSet<>())
                        .add(statement.method());
            }
            results.add(
                    method == null && checkedTypes.contains(statement.namespace())
                            ? withoutMethod(statement, found)
                            : found);
            if (method != null
                    && UnprovedWrites.countMatters(found)
                    && variants.stream()
                            .filter(variant -> checker.mayBeRelevant(variant, statement.notation()))
                            .anyMatch(variant -> updateCounts.matters(variant, method.context()))) {
                methodsWithUpdateCount.add(statement.method());
            }
        }
        for (MapperStatement statement : elsewhere) {
            JavaPlace method = methods.get(statement.method());
            if (method != null) {
                List<ParsedSql> variants =
                        statement.variants().stream().map(ParsedSql::ofString).toList();
                CheckResult found = check(statement, variants, Optional.of(method));
                if (found.equals(CheckResult.empty())) {
                    unrelated.add(statement);
                }
                leaveToCallers(statement, variants, method, found, leftToCallers);
            }
        }
        List<SqlSource> texts =
                statements.stream().map(each -> each.variants().get(0)).toList();
        return new Result(
                SharedAllowances.of(texts, results),
                Set.copyOf(methodsWithUpdateCount),
                leftToCallers,
                alone,
                ids,
                unrelated);
    }

    /**
     * Adds to each finding in a mapper the jobs that run its statement, so that a baseline accepts no other job, and
     * fits its fix to them.
     */
    static CheckResult withJobs(
            CheckResult found,
            List<Result> mappers,
            BiFunction<String, String, List<CallPaths.Entry>> jobs,
            JavaSourceCheck sources) {
        return ResultFilters.map(found, finding -> {
            Place place = new Place(finding.path(), finding.start());
            List<String> ids = mappers.stream()
                    .flatMap(each -> each.ids().getOrDefault(place, Set.of()).stream())
                    .toList();
            return finding.table()
                    .filter(any -> !ids.isEmpty())
                    .map(table -> finding.in(CodeSummary.ofMapper(ids.stream()
                            .flatMap(id -> jobs.apply(id, table).stream())
                            .toList())))
                    .map(each -> ids.size() == 1 ? sources.advised(each, ids.get(0)) : each)
                    .orElse(finding);
        });
    }

    /** Continues each path that ends at a mapper method to its statement. {@code texts} gives a file by its path. */
    static CheckResult continuePaths(CheckResult java, List<Result> mappers, UnaryOperator<String> texts) {
        Function<CallPaths.Place, List<CallPaths.Place>> statements = method -> {
            String id = method.type()
                    + method.member().substring(Math.max(0, method.member().lastIndexOf('.')));
            return mappers.stream()
                    .flatMap(each -> each.statements().getOrDefault(id, List.of()).stream())
                    .map(each -> new CallPaths.Place(method.type(), method.member(), texts.apply(each.path()), each))
                    .toList();
        };
        return ResultFilters.map(
                java,
                each -> each.evidence()
                        .paths()
                        .map(paths -> each.along(paths.continuing(statements)))
                        .orElse(each));
    }

    /** Moves the writes that only lack a fenced job from a statement's result to {@code leftToCallers}. */
    private CheckResult leaveToCallers(
            MapperStatement statement,
            List<ParsedSql> variants,
            JavaPlace method,
            CheckResult alone,
            Map<String, List<TableName>> leftToCallers) {
        // A method that takes the epoch is meant to check the claim itself.
        if (method.method().filter(JavaPlace.InterfaceMethod::takesEpoch).isPresent()
                || !jobStatements.needsJob(alone)) {
            return alone;
        }
        CheckResult inJob = check(statement, variants, Optional.of(jobStatements.inJob(method, statement.namespace())));
        List<WriteSite> fenced = jobStatements.fenced(inJob);
        fenced.forEach(site -> TableName.parse(site.table())
                .ifPresent(leftToCallers.computeIfAbsent(statement.method(), key -> new ArrayList<>())::add));
        return jobStatements.without(inJob, fenced);
    }

    /**
     * A statement with a variant that cannot be parsed needs no allowance, and one would hide its callers. Returns its
     * allowed writes, whose paths become warnings.
     */
    private List<Finding> allowedAsUnparsable(
            MapperStatement statement, List<ParsedSql> variants, JavaPlace method, CheckResult found) {
        if (found.sites().isEmpty()
                || !method.context().nonJobTables().isEmpty()
                || variants.stream()
                        .flatMap(each -> each.writes().stream())
                        .noneMatch(Write.Unreadable.class::isInstance)) {
            return List.of();
        }
        Indirection how = new Indirection.IndirectWrite(
                Set.of(),
                "The allowance on its statement in " + statement.path() + " is no longer needed: remove it.",
                List.of());
        return found.sites().stream()
                .filter(site -> site.status() == WriteSite.Status.ALLOWED && jobStatements.hasNoEpoch(site.table()))
                .map(site -> JobStatements.standingFor(site).through(Optional.of(how)))
                .distinct()
                .toList();
    }

    /** The callers of a statement are followed through its method, so without one no annotation can settle it. */
    private CheckResult withoutMethod(MapperStatement statement, CheckResult found) {
        String fix = "The interface does not declare " + statement.method() + ". Declare that method, so that its"
                + " callers are checked.";
        return ResultFilters.map(
                found,
                each -> jobStatements.needsJob(new CheckResult(List.of(each), List.of()))
                        ? each.saying(each.message(), fix)
                        : each);
    }

    private CheckResult check(MapperStatement statement, List<ParsedSql> variants, Optional<JavaPlace> method) {
        List<CheckResult> results = new ArrayList<>();
        for (ParsedSql variant : variants) {
            CheckResult found = method.map(place -> checkWithMethod(statement, variant, place))
                    .orElseGet(() -> checkVariant(statement, variant, Optional.empty()));
            results.add(statement.runByHibernate() ? asUnfencedWrites(found) : found);
        }
        return statement.withTags(ResultMerger.merged(results, statement.notation()));
    }

    private CheckResult checkVariant(MapperStatement statement, ParsedSql variant, Optional<JavaPlace> method) {
        Wording.Host host = statement.notation() == Notation.SQL_MAP ? Wording.Host.IBATIS_XML : Wording.Host.XML;
        return checker.mapper(statement.path(), variant, method, statement.notation(), Wording.in(host));
    }

    /**
     * Checks a variant together with its mapper method. If the SQL is correct but its epoch parameter cannot be traced
     * to a parameter of the method, reports {@code UnverifiableEpoch}.
     */
    private CheckResult checkWithMethod(MapperStatement statement, ParsedSql variant, JavaPlace method) {
        List<Provenance> epochs = new ArrayList<>();
        Bindings recorded = (name, ordinal) -> {
            Provenance source = method.bindings().boundTo(name, ordinal);
            epochs.add(source);
            return source;
        };
        JavaPlace place = new JavaPlace(
                method.permission(),
                method.claims(),
                method.moduleHasClaims(),
                method.run(),
                recorded,
                method.method(),
                method.context());
        CheckResult found = checkVariant(statement, variant, Optional.of(place));
        return UnprovedWrites.looksFenced(found) && epochs.contains(new Provenance.Unknown())
                ? UnprovedWrites.unknownEpoch(found, "Use the name of the mapper method's @FencingEpoch parameter.")
                : found;
    }

    /**
     * Hibernate runs a statement such as {@code <sql-update>} itself, so no code can bind the claim's epoch to it. The
     * findings that ask for an epoch therefore become {@code UnfencedWrite}.
     */
    private static CheckResult asUnfencedWrites(CheckResult found) {
        return ResultFilters.map(found, each -> NEED_EPOCH.contains(each.rule()) ? each.as(Rule.UnfencedWrite) : each);
    }
}
