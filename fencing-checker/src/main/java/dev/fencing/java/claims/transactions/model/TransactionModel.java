package dev.fencing.java.claims.transactions.model;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.state.Site;
import dev.fencing.java.claims.transactions.statements.ExecutedSql;
import dev.fencing.java.flow.evaluation.ClaimTypes;
import dev.fencing.java.flow.evaluation.EpochResults;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.spring.ProxyAdvice;
import dev.fencing.java.jobs.spring.SpringModel;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.assumptions.Assumptions;
import dev.fencing.java.program.assumptions.Doubt;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Exceptions;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeParameter;
import dev.fencing.java.values.Callee;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.check.StatementRole;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the {@code Interpreter} knows about the methods of a program. Nothing is computed before a proof asks for it.
 */
public final class TransactionModel {

    private final CallGraph graph;
    private final ExecutedSql sql;
    private final SpringModel spring;
    private final ClaimTypes types;
    private final KeyFields keyFields;
    private final FieldsBetweenJobs buffers;
    private final MethodEffects effects;
    private final JobLoads jobLoads = new JobLoads(this);
    private final IsolatedMethods isolation = new IsolatedMethods(this);
    private final KotlinExceptions kotlin = new KotlinExceptions(this);

    private final Map<Member, Boolean> inTransaction = new HashMap<>();
    private final Map<Member, Boolean> beginning = new HashMap<>();
    private final Map<Member, Gap> limits = new HashMap<>();

    private @Nullable ClaimMethods claimMethods;

    /**
     * {@code reachesJavaCheck} selects the methods that lead to a claim check in Java, which only the interpreter can
     * find.
     */
    public TransactionModel(CallGraph graph, ExecutedSql sql, Predicate<Member> reachesJavaCheck) {
        this.graph = graph;
        this.sql = sql;
        this.spring = new SpringModel(graph, sql.declared());
        this.types = new ClaimTypes(graph.module());
        this.keyFields = new KeyFields(this);
        this.buffers = new FieldsBetweenJobs(this);
        this.effects = new MethodEffects(this, reachesJavaCheck);
    }

    public CallGraph graph() {
        return graph;
    }

    public ExecutedSql sql() {
        return sql;
    }

    public SpringModel spring() {
        return spring;
    }

    public ClaimTypes types() {
        return types;
    }

    public KeyFields keyFields() {
        return keyFields;
    }

    public FieldsBetweenJobs buffers() {
        return buffers;
    }

    public MethodEffects effects() {
        return effects;
    }

    public JobLoads jobLoads() {
        return jobLoads;
    }

    public IsolatedMethods isolation() {
        return isolation;
    }

    public KotlinExceptions kotlin() {
        return kotlin;
    }

    /** Returns a sentence about the limit that has ended a proof for a member's statements on a claim table. */
    public Optional<String> limitIn(Member member) {
        return Optional.ofNullable(limits.get(member)).map(limit -> "It may be correct, but " + limit.problem() + ".");
    }

    public void limitedIn(Member member, Gap limit) {
        limits.putIfAbsent(member, limit);
    }

    public ProgramIndex module() {
        return graph.module();
    }

    public Assumptions assumptions() {
        return Assumptions.of(module());
    }

    /** Whether the user has assumed a premise for some code, so that the running proof may go on. */
    public boolean assumes(Premise premise, Position code, String fact) {
        return assumptions().grant(Set.of(new Doubt(premise, code.member(), code.span(), fact)));
    }

    /**
     * Returns the value at a position. That of a binding may only end with the value, or with the call that binds it.
     */
    public Optional<Mention> expressionAt(SourceFile file, Span at) {
        return graph.positions(file)
                .innermost(at)
                .flatMap(member -> graph.body(member).syntax().expressions().stream()
                        .filter(each -> each.span().end() == at.end())
                        .min(Comparator.comparingInt(
                                each -> Math.abs(each.span().start() - at.start())))
                        .map(each -> each instanceof Expression.Call call
                                        && call.arguments().size() > 1
                                        && (call.span().start() < at.start()
                                                || graph.body(member).operations(call).stream()
                                                        .anyMatch(Operation.Binds.class::isInstance))
                                ? call.arguments().get(1)
                                : each)
                        .map(each -> new Mention(member, each)));
    }

    public Callee callee(Member member) {
        return module().methods().callee(member);
    }

    public boolean claims(Member method) {
        return new EpochResults(module()).isClaimMethod(method);
    }

    public ClaimMethods claimMethods() {
        if (claimMethods == null) {
            claimMethods = new ClaimMethods(this);
        }
        return claimMethods;
    }

    /** Returns the roles of the statements that a method sends itself. */
    public List<StatementRole> statementsIn(Member member) {
        TypedBody body = graph.body(member);
        return Stream.concat(
                        sql.declared().isDeclaration(member) ? sql.declared().of(member).stream() : Stream.empty(),
                        body.syntax().calls().stream()
                                .filter(call -> !member.isCompiled()
                                        && body.targets(call).isEmpty()
                                        && usesDatabase(body, call))
                                .flatMap(call -> sql.of(body, call, List.of()).stream()))
                .map(ExecutedSql.Sql::role)
                .toList();
    }

    public Links links() {
        return Links.of(graph);
    }

    public Stream<Member> callees(Member caller) {
        return links().from(caller).stream().map(Links.Link::callee);
    }

    /** Returns some methods, and the callees with an effect that they lead to, the nearest first. */
    public Set<Member> below(List<Member> methods, Effect effect) {
        return Worklist.closure(methods, next -> callees(next).filter(each -> has(each, effect)));
    }

    /**
     * Returns some methods and their callers, apart from those that only start them as listeners or on another thread.
     */
    public Set<Member> waitingFor(List<Member> methods) {
        return Worklist.closure(
                methods,
                next -> jobLoads.callsOnThread(next)
                        .filter(link ->
                                graph.body(link.caller()).targets(link.call()).contains(next))
                        .map(Links.Link::caller));
    }

    /** Returns a method and its callers, up to the nearest that pass a test. The nearest come first. */
    public Set<Member> callersUpTo(Member member, Predicate<Member> isLast) {
        return Worklist.closure(
                List.of(member),
                next -> isLast.test(next)
                        ? Stream.empty()
                        : links().to(next).stream().map(Links.Link::caller));
    }

    public Stream<Member> calleesAt(Member caller, Expression call) {
        return links().calleesAt(caller, call);
    }

    /** Returns the methods that a call may run. A declaration is not among them if the sources implement it. */
    public List<Member> targets(TypedBody body, Expression.Call call) {
        List<Member> all = body.targets(call);
        return all.stream().noneMatch(Member::hasBody)
                ? all
                : all.stream()
                        .filter(each ->
                                each.hasBody() || !sql.declared().of(each).isEmpty())
                        .toList();
    }

    /** Returns the methods that a call runs without naming them, such as the listeners of an event. */
    public List<Member> indirectCallees(TypedBody body, Expression.Call call) {
        return calleesAt(body.member(), call)
                .filter(callee -> !body.targets(call).contains(callee))
                .distinct()
                .toList();
    }

    /** Returns the methods of the application that may close a resource. */
    public List<Member> closers(String type) {
        return Stream.concat(module().withSupertypes(type).stream(), graph.subtypes(type))
                .flatMap(each -> graph.declared(each, "close").stream())
                .toList();
    }

    public boolean isEntity(String type) {
        return !Entities.of(module()).below(type).isEmpty();
    }

    /** Whether a write is the change of an entity, which no statement of the code sends. */
    public boolean changesEntity(TypedBody body, Expression code, Site site) {
        return site.managed()
                && !(code instanceof Expression.Call call
                        && (sql.isStatement(body, call)
                                || body.operations(call).stream().anyMatch(Operation::isSink)));
    }

    /** Returns the checked exceptions that a method's own code may let out. */
    public List<String> checkedIn(Member member) {
        boolean isFree = member.in().file().isKotlin()
                || Trees.hasAnnotation(member.method().annotations(), "SneakyThrows");
        List<String> variables = Stream.concat(
                        member.method().variables().stream(), member.in().type().parameters().stream())
                .map(TypeParameter::name)
                .toList();
        return Stream.concat(
                        member.method().thrown().stream()
                                .map(type -> variables.contains(type)
                                        ? Exceptions.EXCEPTION
                                        : module().qualified(type, member.in())),
                        isFree ? Stream.of(Exceptions.EXCEPTION) : Stream.empty())
                .toList();
    }

    /** Returns those that a call of it may throw. */
    public List<String> thrownBy(Member member) {
        if (member.in().file().isKotlin() && kotlin.areUnchecked(member)) {
            return List.of();
        }
        return has(member, Effect.SNEAKS)
                ? Stream.concat(checkedIn(member).stream(), Stream.of(Exceptions.EXCEPTION))
                        .toList()
                : checkedIn(member);
    }

    public boolean has(Member member, Effect effect) {
        return effects.has(member, effect);
    }

    /** Whether some code, or a method that it calls, may use the database. */
    public boolean reachesDatabase(TypedBody body, Expression code) {
        return body.syntax().calls().stream()
                .filter(call -> code.span().contains(call.span()))
                .anyMatch(call -> usesDatabase(body, call)
                        || body.targets(call).stream().anyMatch(each -> has(each, Effect.DATABASE)));
    }

    /** Whether a caller, however remote, may have a transaction around a method. */
    public boolean mayBeInTransaction(Member member) {
        return inTransaction.computeIfAbsent(
                member,
                key -> links().above(links().to(member).stream().map(Links.Link::caller)).stream()
                        .anyMatch(this::mayBegin));
    }

    /** Whether a method writes a table with a statement that has a claim check in its own condition. */
    public boolean checksInOwnWrite(Member member, TableName table) {
        return effects.checksInOwnWrite(member)
                && statementsIn(member).stream()
                        .flatMap(role -> role.checkedTable().stream())
                        .anyMatch(table::matches);
    }

    /** Returns the methods that may run in one transaction with a method, or that it calls. */
    public Set<Member> inTransactionOf(Member member) {
        Predicate<Member> begins = each -> each.hasBody() && mayBegin(each);
        Set<Member> above = callersUpTo(member, begins);
        return Worklist.closure(
                above.stream()
                        .filter(each -> each.equals(member) || begins.test(each))
                        .toList(),
                next -> callees(next)
                        .filter(each -> has(each, Effect.DATABASE)
                                || !each.hasBody()
                                || sql.mayLeadToJob(StaticType.of(each.className()))));
    }

    /** Whether a method may begin a transaction, itself or through a helper that takes a callback. */
    public boolean mayBegin(Member member) {
        return beginning.computeIfAbsent(member, key -> mayBegin(member, graph.body(member)));
    }

    /** Whether one of its calls may be inside that transaction. */
    public boolean mayBeginAround(Member member, Expression.Call call) {
        TypedBody body = graph.body(member);
        BodySyntax syntax = body.syntax();
        ProxyAdvice advice = spring.advice(member);
        boolean coversWholeBody = advice.transaction().isPresent()
                || advice.isJdbiTransaction()
                || syntax.calls().stream().anyMatch(each -> sql.controls(body, each));
        if (coversWholeBody) {
            return true;
        }
        // A template or a helper covers only the callback that it is given.
        return (syntax.isReference(call) && mayBegin(member))
                || syntax.enclosingClosures(call)
                        .anyMatch(each ->
                                mayBegin(member) || syntax.consumer(each).isEmpty());
    }

    private boolean mayBegin(Member member, TypedBody body) {
        return effects.hasItself(member, Effect.BEGINS)
                || body.syntax().calls().stream()
                        .anyMatch(call -> sql.controls(body, call) || mayBeginForCallback(body, call));
    }

    private boolean mayBeginForCallback(TypedBody body, Expression.Call call) {
        return passesCallback(body, call)
                && body.targets(call).stream().anyMatch(each -> has(each, Effect.DATABASE) || has(each, Effect.BEGINS));
    }

    private static boolean passesCallback(TypedBody body, Expression.Call call) {
        return call.arguments().stream()
                .flatMap(each -> body.syntax().sources().ends(each).stream())
                .anyMatch(Lambdas::isClosure);
    }

    boolean usesDatabase(TypedBody body, Expression.Call call) {
        return sql.isStatement(body, call)
                || sql.controls(body, call)
                || call.name().equals("setRollbackOnly");
    }
}
