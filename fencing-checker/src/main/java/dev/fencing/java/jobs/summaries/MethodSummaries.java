package dev.fencing.java.jobs.summaries;

import dev.fencing.finding.WriteContext;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.evaluation.EpochFields;
import dev.fencing.java.flow.evaluation.EvaluatedBody;
import dev.fencing.java.flow.locks.Locks;
import dev.fencing.java.flow.models.mybatis.MapperInterfaces;
import dev.fencing.java.flow.results.CallFacts;
import dev.fencing.java.flow.results.DeletedRows;
import dev.fencing.java.flow.results.IgnoredResultAnalysis;
import dev.fencing.java.flow.results.ParameterSummary;
import dev.fencing.java.flow.results.RejectionFact;
import dev.fencing.java.flow.results.RejectionSummary;
import dev.fencing.java.flow.state.CallSite;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.ReceiverTypes;
import dev.fencing.java.program.resolve.BuildVisibility;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.CalleeResolver;
import dev.fencing.java.program.types.Exceptions;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.proof.claim.ClaimOutput;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.parse.ParsedSql;
import dev.fencing.sqlrules.parse.StatementKinds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Summaries of what methods write and how they report a rejected write, computed on demand and keyed by signature. */
public final class MethodSummaries {

    private record Argument(Callee callee, int index, RejectionFact value) {}

    private record Target(Callee callee, StaticType receiver) {}

    private record Search(Callee from, Predicate<Callee> wanted) {}

    private final ProgramIndex module;
    private final WriteClassifier sql;
    private final Function<Callee, List<ParsedSql>> declaredSql;
    private final Function<Callee, List<SqlUse>> declaredUses;
    private final BiFunction<MethodSummaries, TableName, Set<String>> assignedByJobs;
    private final Map<TableName, Optional<Set<String>>> assigned = new HashMap<>();
    private final Map<Callee, Boolean> jobs = new HashMap<>();
    private final Map<Callee, Optional<MethodState>> bodies = new HashMap<>();
    private final Fixpoint<Target, RejectionSummary> rejections = new Fixpoint<>(key -> Set.of(
            Budget.separately(() -> summarize(key.callee(), key.receiver())).orElseGet(() -> declared(key.callee()))));
    private final Fixpoint<Argument, ParameterSummary> parameters =
            new Fixpoint<>(key -> Set.of(Budget.separately(() -> follow(key)).orElse(ParameterSummary.NONE)));
    private final Fixpoint<Search, Boolean> searches =
            new Fixpoint<>(key -> Budget.separately(() -> search(key)).orElse(Set.of(true)));
    private final Predicate<Callee> effects = reaching(this::hasOwnEffect);
    private final Predicate<Callee> writes = reaching(this::writesItself);
    private final Predicate<Callee> stops =
            reaching(each -> body(each).filter(MethodSummaries::stops).isPresent());

    /**
     * {@code declaredSql} gives the statements of a method that has them in an annotation or a mapper file, and
     * {@code declaredUses} gives them with their bindings.
     */
    public MethodSummaries(
            ProgramIndex module,
            WriteClassifier sql,
            Function<Callee, List<ParsedSql>> declaredSql,
            Function<Callee, List<SqlUse>> declaredUses,
            BiFunction<MethodSummaries, TableName, Set<String>> assignedByJobs) {
        this.assignedByJobs = assignedByJobs;
        this.declaredUses = declaredUses;
        this.declaredSql = declaredSql;
        this.module = module;
        this.sql = sql;
    }

    public WriteClassifier sql() {
        return sql;
    }

    /** Returns the columns that the fenced writes of a table assign; empty if the search runs out of steps. */
    public Optional<Set<String>> assignedByJobs(TableName table) {
        return assigned.computeIfAbsent(table, key -> Budget.separately(() -> assignedByJobs.apply(this, table)));
    }

    public DeletedRows deletedRowsIn(MethodState body) {
        return new DeletedRowLookup(CallGraph.of(module), this, rowOfCall(), body);
    }

    public RowOfCall rowOfCall() {
        return new RowOfCall(CallGraph.of(module), this, declaredUses);
    }

    /** Whether the callee works under its caller's claim, rather than under none or under its own. */
    public boolean sharesClaim(CallSite site) {
        return site.callee()
                .filter(callee -> site.passesClaim()
                        || takesClaim(callee)
                        || callee.parameterTypes().stream()
                                .anyMatch(type -> EpochFields.of(module).leadsToClaim(type)
                                        || EpochTypes.of(module).isRow(type)))
                .isPresent();
    }

    /** Whether a method has {@code @FencedJob}. */
    public boolean isJob(Callee callee) {
        return jobs.computeIfAbsent(
                callee,
                key -> module.methods()
                        .signature(callee)
                        .filter(member -> module.names(member.in().file())
                                .has(member.method().annotations(), "FencedJob"))
                        .isPresent());
    }

    boolean takesClaim(Callee callee) {
        return callee.isFencedWrite()
                || callee.takesToken()
                || !callee.epochs().isEmpty()
                || EpochFields.of(module).holdsClaim(callee.owner())
                || callee.parameterTypes().stream().anyMatch(EpochFields.of(module)::holdsClaim);
    }

    /** The same on an object of some type. A template method then has only the steps of that subclass. */
    RejectionSummary rejection(Callee callee, StaticType receiver) {
        return rejections.get(new Target(callee, receiver)).stream()
                .reduce(RejectionSummary.NONE, RejectionSummary::join);
    }

    private RejectionSummary summarize(Callee callee, StaticType receiver) {
        RejectionSummary declared = declared(callee);
        MethodState body = body(callee).orElse(null);
        if (body == null) {
            return withoutBody(callee, receiver, declared);
        }
        RejectionSummary derived = IgnoredResultAnalysis.of(
                        body.code().get(0), facts(body, receiver), deletedRowsIn(body))
                .summary();
        boolean unseen = callee.isFencedWrite()
                && derived.equals(RejectionSummary.NONE)
                && body.uses().stream().noneMatch(sql::areFenced)
                && !onlyDelegates(body);
        if (unseen || isCompletion(callee)) {
            return declared;
        }
        if (derived.result().isEmpty() && FencingRuntime.ANSWERS.contains(callee.result())) {
            return derived.join(declared);
        }
        return callee.signals() ? derived.join(RejectionSummary.throwing(declared.thrown())) : derived;
    }

    /** The signature counts only where no statement or implementation says more. */
    private RejectionSummary withoutBody(Callee callee, StaticType receiver, RejectionSummary declared) {
        List<ParsedSql> statements = declaredSql.apply(callee);
        if (!statements.isEmpty()
                && statements.stream().allMatch(each -> sql.isPlainInsert(each) || isOfReaper(callee, each))) {
            return RejectionSummary.NONE;
        }
        // The SQL shows that a result tells of a lost claim, also if no parameter is marked.
        boolean answers = Callee.COUNTS.contains(callee.result())
                && (declared.result().isPresent() || statements.stream().anyMatch(sql::acknowledges));
        if (answers && !statements.isEmpty()) {
            ClaimOutput output = statements.stream().allMatch(StatementKinds::returnsOnlyFoundRows)
                    ? ClaimOutput.FOUND_ROWS
                    : statements.stream().allMatch(StatementKinds::returnsWrittenRows)
                            ? ClaimOutput.CHANGED_ROWS
                            : ClaimOutput.COUNT;
            NoRow result = NoRow.ofDeclared(module, callee, output);
            // Where no test can work, one of the count is still required.
            return new RejectionSummary(
                    Optional.of((result == NoRow.ANYTHING ? NoRow.ofCount(callee.result()) : result).asFact()),
                    false,
                    declared.thrown());
        } else if (answers
                && callee.result().matches("(java\\.lang\\.)?(Long|Integer|Boolean)")
                && BuildVisibility.of(module) == BuildVisibility.ONE_MODULE
                && isMapperMethod(callee)) {
            // javac does not see the SQL of a mapper file, which may give null or 0.
            return RejectionSummary.returning(RejectionFact.OPAQUE);
        }
        List<Callee> implementations = implementations(callee).toList();
        boolean areSeen = statements.isEmpty()
                && !implementations.isEmpty()
                && !callee.signals()
                && implementations.stream()
                        .allMatch(each ->
                                !rejection(each, StaticType.ANY).equals(RejectionSummary.NONE) || hasEffect(each));
        // A class's answer must be tested even if a lambda may implement the method too.
        Stream<Callee> possible = Callee.COUNTS.contains(callee.result())
                ? module.methods().namedBodies(callee).stream()
                        .map(each -> module.methods().callee(each))
                        .filter(each -> !each.equals(callee))
                : implementations.stream();
        return callee.isFencedWrite() && !areSeen
                ? declared
                : possible.filter(each -> new ReceiverTypes(CallGraph.of(module)).mayBe(receiver, each.owner()))
                        .map(each -> rejection(each, receiver))
                        .reduce(areSeen ? RejectionSummary.NONE : declared, RejectionSummary::join);
    }

    private boolean isOfReaper(Callee callee, ParsedSql statement) {
        return module.methods()
                .signature(callee)
                .filter(method -> sql.acknowledges(statement)
                        && sql.endsPassedClaim(
                                statement,
                                WriteContext.NONE.with(
                                        List.of(),
                                        (name, ordinal) -> Locks.of(module).boundIn(method, name, ordinal))))
                .isPresent();
    }

    private boolean isMapperMethod(Callee callee) {
        return !callee.isFencedWrite()
                && module.signature(callee.owner())
                        .filter(new MapperInterfaces(module)::isMapper)
                        .isPresent();
    }

    /** Whether a method returns nothing but the results of other fenced writes, whose summaries then stand for it. */
    private static boolean onlyDelegates(MethodState body) {
        List<Expression> results = body.syntax().results(body.place().method().orElseThrow());
        return !results.isEmpty()
                && results.stream()
                        .allMatch(each -> body.site(each)
                                .flatMap(CallSite::callee)
                                .filter(Callee::isFencedWrite)
                                .isPresent());
    }

    private RejectionSummary declared(Callee callee) {
        boolean signals = callee.signals() || (callee.isFencedWrite() && !Callee.COUNTS.contains(callee.result()));
        boolean compiled =
                module.type(callee.owner()).isEmpty() && !callee.owner().startsWith("dev.fencing.");
        boolean takesJob = compiled
                && Callee.COUNTS.contains(callee.result())
                && callee.parameterTypes().stream().anyMatch(EpochFields.of(module)::hasClaimField);
        Optional<RejectionFact> result = callee.answers() || takesJob
                ? Optional.of(isCompletion(callee) ? RejectionFact.COMPLETION : promisedBy(contentType(callee)))
                : Optional.empty();
        return new RejectionSummary(result, false, signals ? Set.of(Exceptions.FENCED_OUT) : Set.of());
    }

    private boolean isCompletion(Callee callee) {
        return contentType(callee).equals("Void");
    }

    private String contentType(Callee callee) {
        return Names.simple(module.methods()
                .declaration(callee)
                .filter(method -> Callbacks.isAsynchronous(method.result()))
                .flatMap(method -> method.resultArguments().stream().findFirst())
                .orElse(callee.result()));
    }

    /** Returns what a method of which only the signature is known is expected to give for a rejected write. */
    private static RejectionFact promisedBy(String type) {
        return switch (type) {
            case "WriteOutcome" -> RejectionFact.REJECTED_OUTCOME;
            case "Optional" -> RejectionFact.NO_ROWS;
            default -> NoRow.ofCount(type).asFact();
        };
    }

    Optional<ParameterSummary> parameter(Callee callee, int index, RejectionFact value) {
        Argument key = new Argument(callee, Math.min(index, callee.parameters() - 1), value);
        return body(callee)
                .filter(body -> key.index() >= 0)
                .map(body -> parameters.get(key).stream().reduce(ParameterSummary.NONE, ParameterSummary::join));
    }

    private ParameterSummary follow(Argument key) {
        MethodState body = body(key.callee()).orElseThrow();
        return IgnoredResultAnalysis.ofParameter(
                body.code().get(0), facts(body), parameterNames(body), key.index(), key.value());
    }

    public static List<String> parameterNames(MethodState body) {
        Method method = body.place().method().orElseThrow();
        return method.parameters().stream().map(Parameter::name).toList();
    }

    /** Whether the method writes a fenced table or has an effect outside the database. */
    public boolean hasEffect(Callee callee) {
        return effects.test(callee);
    }

    private boolean hasOwnEffect(Callee callee) {
        Predicate<MethodState> fences = body -> body.uses().stream().anyMatch(sql::areFenced)
                || calls(body, Operation.Fences.class)
                || body.calls().values().stream().anyMatch(BodyCalls::opensTransaction);
        return callee.isFencedWrite()
                || (body(callee).isEmpty()
                        && module.implementations().overrides(callee).stream()
                                .map(module.methods()::callee)
                                .anyMatch(this::hasEffect))
                || body(callee)
                        .filter(fences.or(body -> !body.effects().isEmpty()))
                        .isPresent();
    }

    /** Whether the method may execute SQL whose update count matters. */
    public boolean mayWrite(Callee callee) {
        return body(callee).isEmpty() || writes.test(callee);
    }

    private boolean writesItself(Callee callee) {
        return body(callee)
                .map(body -> body.uses().stream().anyMatch(use -> sql.writes(body, use))
                        || calls(body, Operation.ReturnsOutcome.class))
                .orElse(callee.answers());
    }

    private static boolean calls(MethodState body, Class<? extends Operation> operation) {
        return body.calls().values().stream().anyMatch(site -> site.is(operation));
    }

    /** Whether the method may throw on purpose or set a flag. */
    boolean mayStop(Callee callee) {
        return stops.test(callee);
    }

    private static boolean stops(MethodState body) {
        Statement code = body.code().get(0);
        List<Span> handlers = Trees.find(code, Statement.Try.class)
                .flatMap(attempt -> attempt.catches().stream())
                .map(Statement.Catch::span)
                .toList();
        return body.assigned().stream()
                        .anyMatch(each ->
                                each.field().isPresent() && each.at().operator().equals("="))
                || Trees.find(code, Statement.class)
                        .filter(each -> handlers.stream().noneMatch(handler -> handler.contains(each.span())))
                        .anyMatch(each -> each instanceof Statement.Throw
                                || (each instanceof Statement.Run run
                                        && run.expression() instanceof Expression.Call call
                                        && Callbacks.mayStop(call.name())
                                        && !body.callees().hasBody(call)));
    }

    /** Returns a test for the methods that are wanted or that call a wanted one, directly or not. */
    public Predicate<Callee> reaching(Predicate<Callee> wanted) {
        return callee -> searches.get(new Search(callee, wanted)).contains(true);
    }

    private Set<Boolean> search(Search key) {
        return Set.of(key.wanted().test(key.from())
                || body(key.from()).stream().flatMap(MethodSummaries::callees).anyMatch(reaching(key.wanted())));
    }

    public static Stream<Callee> callees(MethodState body) {
        return body.calls().values().stream().flatMap(site -> site.callee().stream());
    }

    /** Returns the body of a method, or else those of its implementations. */
    public List<MethodState> bodies(Callee callee) {
        return body(callee)
                .map(List::of)
                .orElseGet(() -> implementations(callee)
                        .flatMap(each -> body(each).stream())
                        .toList());
    }

    private Stream<Callee> implementations(Callee callee) {
        return module.methods().declaration(callee).stream()
                .flatMap(method -> module.implementations().of(callee).stream())
                .map(each -> module.methods().callee(each));
    }

    CallFacts facts(MethodState body) {
        return facts(body, StaticType.ANY);
    }

    private CallFacts facts(MethodState body, StaticType receiver) {
        return new BodyCalls(body, this, use -> sql.writes(body, use), (site, at) -> false, receiver);
    }

    /** Returns the evaluated body. A method that exhausts its budget is treated like one without source. */
    public Optional<MethodState> body(Callee callee) {
        return bodies.computeIfAbsent(
                callee, key -> CalleeResolver.withBody(module, callee).flatMap(this::evaluate));
    }

    private Optional<MethodState> evaluate(Member member) {
        return Budget.separately(
                () -> EvaluatedBody.of(module, member.in(), member.method()).body());
    }
}
