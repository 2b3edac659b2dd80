package dev.fencing.java.claims.transactions.model;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.jobs.execution.ProxyPassage;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.jobs.spring.OpenInView;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.RequestHandlers;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the code that may put a job into a persistence context, and the callers that share their context with a method.
 *
 * <pre>{@code
 * Order order = orders.findById(id).orElseThrow();   // may load order.job
 * billing.bill(claim);                               // whose locking query then returns that old object
 * }</pre>
 *
 * <p>Any entity from which a job can be reached counts, whether the association is lazy or not. A needless "yes" can
 * only reject a lock. {@link ImplicitLoads} searches the code that is not among the known callers, such as an aspect.
 */
public final class JobLoads {
    private record Question(Member member, boolean joins, boolean onlyClaims) {}

    private final TransactionModel model;
    private final Map<String, Boolean> leading = new HashMap<>();
    private final Map<Member, Boolean> inRequest = new HashMap<>();
    private final Map<Question, Optional<Position>> earlier = new HashMap<>();
    private @Nullable ImplicitLoads implicit;

    JobLoads(TransactionModel model) {
        this.model = model;
    }

    public ImplicitLoads implicit() {
        if (implicit == null) {
            implicit = new ImplicitLoads(model);
        }
        return implicit;
    }

    public boolean isOfJpa(TypedBody body, Expression.Call call) {
        String owner = body.owner(call);
        // Without a class path, a query has the type of its list of results.
        boolean runsQuery = (call.name().startsWith("getResult") || call.name().startsWith("getSingleResult"))
                && body.targets(call).isEmpty()
                && body.syntax()
                        .chain(call)
                        .anyMatch(each ->
                                ManagedEntities.isSession(body.type(each).name()));
        return runsQuery || model.sql().declared().isRepository(owner) || ManagedEntities.isOfJpa(owner);
    }

    /** Whether a call of a library may load a job, or an entity through which one can be loaded. */
    public boolean mayLoad(TypedBody body, Expression.Call call) {
        if (!body.targetsWithBody(call).isEmpty()
                || !isOfJpa(body, call)
                || ManagedEntities.loadsNothing(call.name())) {
            return false;
        }
        StaticType result = body.type(call).content();
        if (Containers.isValue(result.name()) || result.name().equals("void")) {
            return false;
        } else if (model.isEntity(result.name())) {
            return leadsToJob(result.name());
        }
        // A projection can wrap the entity of its repository.
        return new Repositories(model.module())
                .entity(StaticType.of(body.owner(call)))
                .map(each -> leadsToJob(each.name()) || leadsToJob(result.name()))
                .orElseGet(() -> model.sql().isStatement(body, call));
    }

    boolean leadsToJob(String type) {
        ProgramIndex module = model.module();
        return leading.computeIfAbsent(
                type,
                key -> Worklist.closure(
                                List.of(type),
                                next -> model.graph()
                                        .withSubtypes(next)
                                        .flatMap(model.graph()::applicationTypes)
                                        .flatMap(ProgramIndex.Known::fields)
                                        .map(field ->
                                                Attribute.of(module, field).target())
                                        .filter(model.graph()::isApplication))
                        .stream()
                        .anyMatch(each -> model.sql().jobTableOf(each).isPresent()));
    }

    /** Returns the first call in a method that gives it a job's entity. */
    public Optional<Position> firstIn(Member member) {
        TypedBody body = model.graph().body(member);
        return body.syntax().calls().stream()
                .filter(call -> loads(body, call)
                        && !model.sql().savesJob(body, call)
                        && model.sql()
                                .jobTableOf(body.type(call).content().name())
                                .isPresent()
                        && model.calleesAt(member, call).noneMatch(model.claimMethods()::areReachedFrom))
                .min(Comparator.comparingInt(call -> call.span().end()))
                .map(call -> new Position(member, call.span()));
    }

    /** By default, Boot keeps one persistence context for a whole web request, on its thread. */
    public boolean mayBeInRequest(Member member) {
        return inRequest.computeIfAbsent(
                member, key -> handlersAbove(member).findAny().isPresent());
    }

    /** Returns the request handlers that lead to a method, and keep one persistence context. */
    Stream<Member> handlersAbove(Member member) {
        return onThread(member).stream()
                .filter(each ->
                        each.hasBody() && EntryPoints.of(model.graph()).of(each).equals(Optional.of(Start.REQUEST)))
                .filter(each ->
                        !OpenInView.of(model.module()).isOff().test(each.in().file()) || opensContextItself());
    }

    private boolean opensContextItself() {
        return model.module()
                .shared(
                        Boolean.class,
                        "open in view",
                        () -> RequestHandlers.OPEN_IN_VIEW.stream()
                                .anyMatch(model.spring().wiring()::mentions));
    }

    /**
     * Returns a call by which a caller may have filled the context in which a method starts.
     *
     * @param joins whether the method takes part in its caller's transaction
     * @param onlyClaims whether only a claim counts
     */
    public Optional<Position> before(Member member, boolean joins, boolean onlyClaims) {
        return earlier.computeIfAbsent(
                new Question(member, joins, onlyClaims),
                key -> onThread(member).stream()
                        .flatMap(this::callsOnThread)
                        .filter(link -> mayBeInRequest(link.caller())
                                || (joins
                                        && (model.mayBegin(link.caller()) || model.mayBeInTransaction(link.caller()))))
                        .flatMap(link -> {
                            TypedBody body = model.graph().body(link.caller());
                            Stream<Position> byCalls = body.syntax().calls().stream()
                                    .filter(call -> mayPrecede(body.syntax(), call, link.call()))
                                    .filter(call -> onlyClaims
                                            ? model.calleesAt(link.caller(), call)
                                                    .anyMatch(model.claimMethods()::areReachedFrom)
                                            : loads(body, call))
                                    .map(call -> new Position(link.caller(), call.span()));
                            return onlyClaims
                                    ? byCalls
                                    : Stream.concat(byCalls, implicit().byAdvice(link.caller()).stream());
                        })
                        .findFirst());
    }

    boolean loads(TypedBody body, Expression.Call call) {
        return mayLoad(body, call)
                || implicit().navigates(body, call)
                || model.calleesAt(body.member(), call).anyMatch(each -> model.has(each, Effect.LOADS_JOBS));
    }

    private static boolean mayPrecede(BodySyntax syntax, Expression.Call one, Expression.Call other) {
        if (one.span().end() < other.span().end()) {
            return true;
        }
        boolean mayRunLater =
                syntax.isReference(other) || syntax.enclosingClosure(other).isPresent();
        return mayRunLater
                || syntax.nodes(Statement.Loop.class)
                        .anyMatch(loop ->
                                loop.span().contains(one.span()) && loop.span().contains(other.span()));
    }

    public Set<Member> onThread(Member member) {
        return Worklist.closure(List.of(member), next -> callsOnThread(next).map(Links.Link::caller));
    }

    Stream<Links.Link> callsOnThread(Member callee) {
        return model.spring().advice(callee).isAsynchronous() && model.spring().passage(callee) == ProxyPassage.ALWAYS
                ? Stream.empty()
                : model.links().to(callee).stream()
                        .filter(link -> !link.places().equals(Set.of(Placement.ELSEWHERE)));
    }
}
