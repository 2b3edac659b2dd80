package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.CallbackUse;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Exposed;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.WrittenType;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines where the code in a lambda, method reference or anonymous class runs, relative to the enclosing member.
 */
public final class Placements {

    /** Where code runs, relative to a call of its member. */
    public enum Placement {
        /** In the transaction in which the member is called. */
        INLINE,
        /** During a call of the member, whose proxy leaves the caller's transaction. */
        SEPARATE,
        /** In a fenced Spring transaction that the member opens. */
        FENCED,
        /** In a callback that another method runs on the same thread, outside the member's transaction. */
        SUSPENDED,
        /** In a job that the member starts, which opens no transaction itself. */
        LEASED,
        /** In the job that calls the member, if there is one, but later or on another thread. */
        CARRIED,
        /** Outside any job, on the same thread. */
        UNFENCED,
        /** Under a claim that the member acquires, without a transaction. */
        CLAIMED,
        /** Later, on another thread, or where the analysis cannot tell. */
        ELSEWHERE
    }

    /** A parameter or local variable that holds a callback. */
    private record Holder(Member member, Object declaration) {}

    private static final Set<Placement> ELSEWHERE = Set.of(Placement.ELSEWHERE);

    private static final Set<Placement> ON_CALLERS_PATH =
            Set.of(Placement.INLINE, Placement.SUSPENDED, Placement.CARRIED);

    private final CallGraph graph;
    private final Fixpoint<Holder, Placement> holders = new Fixpoint<>(this::ofUses);
    private final Map<Member, Boolean> leaving = new HashMap<>();
    private final Map<Member, List<String>> asyncHeirs = new HashMap<>();

    private Placements(CallGraph graph) {
        this.graph = graph;
    }

    public static Placements of(CallGraph graph) {
        return graph.module().shared(Placements.class, "", () -> new Placements(graph));
    }

    /** Returns each place in which some code of a member may run. */
    public Set<Placement> of(Member member, Expression code) {
        Optional<Expression> closure = graph.body(member).syntax().enclosingClosure(code);
        if (closure.isPresent()) {
            return ofCallback(member, closure.get());
        }
        return new BatchParts(graph).runsAtStartup(member, code) ? ELSEWHERE : of(member);
    }

    /** Returns the place of a member's own statements. */
    public Set<Placement> of(Member member) {
        return Set.of(leaving.computeIfAbsent(member, this::leaves) ? Placement.SEPARATE : Placement.INLINE);
    }

    /** Whether code runs during a call of its member, on the same thread. */
    boolean runsDuringCall(Member member, Expression code) {
        Set<Placement> places = of(member, code);
        return places.contains(Placement.INLINE) || places.contains(Placement.SEPARATE);
    }

    /** Whether code in this place may run on another thread than the member's caller. */
    public boolean leavesThread(Member member, Placement place) {
        return place == Placement.ELSEWHERE || (place == Placement.SEPARATE && isAsynchronous(member));
    }

    /** Whether code has the place {@code CARRIED} because it waits for the commit, and not as a carried task. */
    public boolean isAtEndOfTransaction(Member member, Expression code) {
        TypedBody body = graph.body(member);
        // A call that itself runs in place leads to a listener of its event.
        Expression registering = body.syntax()
                .enclosingClosure(code)
                .flatMap(body.syntax()::consumer)
                .filter(call -> ThreadTransactions.runsAtEndOfTransaction(body.owner(call), call.name()))
                .map(Expression.class::cast)
                .orElse(code);
        return !of(member, registering).contains(Placement.CARRIED);
    }

    /** Whether some code is inside the callback of a job, however deeply. */
    boolean isInJobCallback(Member member, Expression code) {
        return graph.body(member)
                .syntax()
                .enclosingClosures(code)
                .anyMatch(closure -> ofCallback(member, closure).stream()
                        .anyMatch(each -> each == Placement.FENCED || each == Placement.LEASED));
    }

    /** Returns where a callback runs that has the place {@code inner} relative to a call. */
    Stream<Placement> within(Member member, Expression call, Placement inner) {
        return switch (inner) {
            case INLINE -> of(member, call).stream();
            case SEPARATE, SUSPENDED ->
                of(member, call).stream().map(outer -> switch (outer) {
                    case INLINE -> Placement.SUSPENDED;
                    case FENCED -> Placement.LEASED;
                    case SEPARATE, SUSPENDED, LEASED, CARRIED, UNFENCED, CLAIMED, ELSEWHERE -> outer;
                });
            case CARRIED ->
                of(member, call).stream().map(outer -> switch (outer) {
                    case INLINE, SEPARATE, SUSPENDED ->
                        leavesThread(member, outer) ? Placement.ELSEWHERE : Placement.CARRIED;
                    case FENCED -> Placement.LEASED;
                    case LEASED, CARRIED, UNFENCED, CLAIMED, ELSEWHERE -> outer;
                });
            case FENCED, LEASED, UNFENCED, CLAIMED, ELSEWHERE -> Stream.of(inner);
        };
    }

    /**
     * Whether a call leaves the thread only because of an annotation elsewhere in the hierarchy of its receiver. Spring
     * applies {@code @Async} on any type of a bean to all of its methods, whichever type declares them.
     */
    public boolean inheritsAsync(TypedBody body, Expression.Call call, Member callee) {
        if (!body.targets(call).contains(callee)) {
            // An event goes to each bean that has the listener.
            return inheritsAsync(callee.className(), callee);
        }
        return !Trees.isItself(body.receiver(call)) && inheritsAsync(body.owner(call), callee);
    }

    private boolean inheritsAsync(String receiver, Member callee) {
        if (callee.isConstructor() || callee.method().isFinal()) {
            return false;
        }
        return asyncHeirs.computeIfAbsent(callee, this::asyncHeirs).stream()
                        .anyMatch(heir -> graph.module().isSubtype(heir, receiver))
                && !isAsynchronous(callee)
                && !new FencedJobMethods(graph).isJob(callee);
    }

    /** Returns the asynchronous classes whose objects have a method, and no override of it. */
    private List<String> asyncHeirs(Member method) {
        return graph.withSubtypes(method.className())
                .filter(this::isAsynchronous)
                .filter(heir -> !isOnlyBase(heir))
                .filter(heir -> !method.hasBody()
                        || graph.selected(heir, graph.module().methods().callee(method))
                                .contains(method))
                .toList();
    }

    /** Whether a class has or inherits {@code @Async}. */
    boolean isAsynchronous(String type) {
        return graph.applicationTypes(type)
                .flatMap(in -> graph.withMetaAnnotations(in, in.type().annotations()))
                .anyMatch(each -> each.is("Async"));
    }

    private boolean isOnlyBase(String type) {
        return graph.module().type(type).filter(Known::isAbstract).isPresent()
                && graph.subtypes(type).findAny().isPresent();
    }

    /** Whether the proxy runs a method on another thread. */
    boolean isAsynchronous(Member member) {
        return annotations(member).anyMatch(each -> isAsynchronous(member, each));
    }

    private static boolean isAsynchronous(Member member, Annotation annotation) {
        String name = Names.simple(annotation.type());
        return BackgroundWork.isAsynchronous(name, Attribute.constants(annotation))
                || BackgroundWork.retriesOnOtherThread(
                        name, Names.simple(member.method().result()));
    }

    private Stream<Annotation> annotations(Member member) {
        return graph.withOverridden(member)
                .flatMap(each -> Stream.concat(
                                each.method().annotations().stream(), each.in().type().annotations().stream())
                        .flatMap(annotation -> graph.withMetaAnnotations(each.in(), annotation)));
    }

    /**
     * Whether a proxy runs the method outside its caller's transaction. The nearest annotation of each type applies.
     */
    private boolean leaves(Member member) {
        Set<String> seen = new HashSet<>();
        return !member.method().isPrivate()
                && !new FencedJobMethods(graph).isJob(member)
                && annotations(member)
                        .filter(each -> seen.add(Names.simple(each.type())))
                        .anyMatch(each -> isAsynchronous(member, each)
                                || TransactionalAnnotation.of(each)
                                        .filter(TransactionalAnnotation::excludesCaller)
                                        .isPresent());
    }

    private Set<Placement> ofUses(Holder holder) {
        BodySyntax syntax = graph.body(holder.member()).syntax();
        List<Expression> uses = syntax.uses(holder.declaration()).stream()
                .filter(use -> !isOnlyTested(syntax, use))
                .toList();
        return uses.isEmpty()
                ? ELSEWHERE
                : uses.stream()
                        .flatMap(use -> ofCallback(holder.member(), use).stream())
                        .collect(Collectors.toSet());
    }

    /** Whether a use of a callback neither runs it nor passes it on, as in a check for null. */
    private static boolean isOnlyTested(BodySyntax syntax, Expression use) {
        return syntax.container(use).orElse(null) instanceof Expression.Operation test
                ? Set.of("==", "!=").contains(test.operator())
                : syntax.consumer(use)
                        .filter(call -> Containers.returnsArgument(call.name())
                                ? !syntax.isUsed(call) && BodySyntax.position(call.arguments(), use) == 0
                                : Containers.testsForNull(call.name()))
                        .isPresent();
    }

    /**
     * A callback that may leave the thread is judged there. Its callers do not answer for it as well, although a helper
     * such as an executor may have an implementation that runs it in place.
     */
    Set<Placement> ofCallback(Member member, Expression callback) {
        Set<Placement> places = possible(member, callback);
        return places.contains(Placement.ELSEWHERE)
                ? places.stream()
                        .filter(place -> !ON_CALLERS_PATH.contains(place))
                        .collect(Collectors.toSet())
                : places;
    }

    private Set<Placement> possible(Member member, Expression callback) {
        TypedBody body = graph.body(member);
        Optional<Statement.Local> variable = body.syntax().initialized(callback);
        Expression parent = body.syntax().parent(callback).orElse(null);
        if (variable.isPresent()) {
            return holders.get(new Holder(member, variable.get()));
        } else if (parent instanceof Expression.Cast
                || (parent instanceof Expression.Call check && Containers.returnsArgument(check.name()))) {
            return ofCallback(member, parent);
        }
        if (new BatchParts(graph).becomesPart(member, callback) || isRunByCallers(body, callback)) {
            return of(member);
        }
        if (!(parent instanceof Expression.Call call)) {
            return ELSEWHERE;
        }
        int position = BodySyntax.position(call.arguments(), callback);
        if (ThreadTransactions.decoratesCallback(body.owner(call), call.name())
                || (Containers.composesFunctions(call.name())
                        && (position < 0 || body.owner(call).startsWith("java.util.function.")))) {
            return ofCallback(member, call);
        } else if (position < 0) {
            // An anonymous thread or task runs its own body.
            return body.syntax().chain(callback).anyMatch(Expression.New.class::isInstance)
                    ? ELSEWHERE
                    : of(member, call);
        } else if (ThreadTransactions.opensFencedTransaction(body.owner(call), call.name())) {
            return Set.of(Placement.FENCED);
        } else if (ThreadTransactions.runsJob(body.owner(call), call.name())) {
            return Set.of(Placement.LEASED);
        } else if (ThreadTransactions.leavesJob(body.owner(call), call.name())) {
            return Set.of(Placement.UNFENCED);
        } else if (ThreadTransactions.carriesJob(body.owner(call), call.name())
                || ThreadTransactions.runsAtEndOfTransaction(body.owner(call), call.name())) {
            // A task that a scheduler runs later, and for which nothing waits, finds that its job has ended.
            boolean outlivesJob = body.syntax()
                    .consumer(call)
                    .filter(timer -> BackgroundWork.schedules(body.owner(timer), timer.name())
                            && !body.syntax().isUsed(timer))
                    .isPresent();
            return outlivesJob
                    ? ELSEWHERE
                    : within(member, call, Placement.CARRIED).collect(Collectors.toSet());
        } else if (body.operations(call).stream().anyMatch(Operation.BeginsExecution.class::isInstance)) {
            return Set.of(Placement.CLAIMED);
        }
        List<Member> callees = body.targetsWithBody(call);
        if (callees.isEmpty()) {
            return runsInPlace(body, call) ? of(member, call) : ELSEWHERE;
        }
        return callees.stream()
                .flatMap(callee -> inCallee(body, call, callee, position))
                .flatMap(inner -> within(member, call, inner))
                .collect(Collectors.toSet());
    }

    /**
     * Whether a private method returns a callback that each of its callers runs at once, as in
     * {@code map(assigning(agent))}.
     */
    private boolean isRunByCallers(TypedBody body, Expression callback) {
        Member factory = body.member();
        return factory.method().isPrivate()
                && BodySyntax.position(body.syntax().results(factory.method()), callback) >= 0
                && !graph.callers(factory).isEmpty()
                && graph.callers(factory).stream().allMatch(site -> {
                    TypedBody caller = graph.body(site.caller());
                    return caller.syntax()
                            .consumer(site.call())
                            .filter(call -> caller.targets(call).isEmpty() && runsInPlace(caller, call))
                            .isPresent();
                });
    }

    /** Returns where a method of the application runs its argument, relative to the call. */
    private Stream<Placement> inCallee(TypedBody body, Expression.Call call, Member callee, int position) {
        List<Parameter> parameters = callee.method().parameters();
        boolean startsJob = new FencedJobMethods(graph).isJob(callee)
                && !ProxyTracer.of(graph).isBypassed(body, call);
        return holders.get(new Holder(callee, parameters.get(Math.min(position, parameters.size() - 1)))).stream()
                .map(each -> leavesThread(callee, each)
                                || (ON_CALLERS_PATH.contains(each) && inheritsAsync(body, call, callee))
                        ? Placement.ELSEWHERE
                        : startsJob && each == Placement.INLINE ? Placement.LEASED : each);
    }

    public boolean runsInPlace(TypedBody body, Expression.Call call) {
        String owner = body.owner(call);
        boolean untyped = owner.isEmpty() || owner.equals(WrittenType.ANY);
        boolean container = graph.module().hasSupertype(owner, Containers::isSynchronous)
                || (untyped && Containers.isTerminal(last(body.syntax(), call).name()));

        return container
                ? !Containers.stores(call.name()) && !isParallel(body.syntax(), call) && !comesParallel(body, call)
                : CallbackUse.of(owner, call.name()).isInPlace()
                        || graph.module().hasSupertype(owner, Exposed::runsInPlace);
    }

    /** Whether a pipeline continues a stream that a caller or a callee has made parallel. */
    private boolean comesParallel(TypedBody start, Expression.Call call) {
        Set<Expression> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Deque<Mention> pending = new ArrayDeque<>(List.of(new Mention(start.member(), start.receiver(call))));
                !pending.isEmpty(); ) {
            Mention next = pending.pop();
            TypedBody body = graph.body(next.member());
            for (Expression step : body.syntax().sources().ends(next.at())) {
                String name = Trees.methodOf(step);
                if (!seen.add(step) || Containers.collects(name) || name.equals("sequential")) {
                    continue;
                }
                if (step instanceof Expression.Call made && makesParallel(made)) {
                    return true;
                } else if (body.type(step).name().endsWith("Stream")
                        || (body.type(step).guessed() && body.type(step).isContainer())) {
                    // Without a class path, a step of a stream keeps the type of the collection.
                    earlier(body, step).forEach(pending::add);
                }
            }
        }
        return false;
    }

    /** Returns the streams from which one comes: its receiver, its callee's results, or the callers' arguments. */
    private Stream<Mention> earlier(TypedBody body, Expression stream) {
        if (stream instanceof Expression.Call call) {
            return Stream.concat(
                    Stream.of(new Mention(body.member(), body.receiver(call))),
                    body.targets(call).stream().flatMap(graph::results));
        }
        int position = graph.parameter(new Mention(body.member(), stream));
        return position < 0 ? Stream.empty() : graph.arguments(body.member(), position);
    }

    /** Returns the last call of a pipeline. */
    private static Expression.Call last(BodySyntax syntax, Expression.Call call) {
        Expression.Call last = call;
        while (syntax.parent(last).orElse(null) instanceof Expression.Call next
                && (syntax.consumer(last).isEmpty() || next.name().equals("collect"))) {
            last = next;
            if (Containers.collects(last.name())
                    && syntax.parent(last).orElse(null) instanceof Expression.Call after
                    && after.name().startsWith("parallel")) {
                // A new pipeline begins with the collected elements.
                break;
            }
        }
        return last;
    }

    /** One call anywhere in a pipeline makes all of it parallel. */
    static boolean isParallel(BodySyntax syntax, Expression.Call call) {
        Expression.Call last = last(syntax, call);
        Stream<Expression> after = Stream.concat(
                syntax.chain(last).takeWhile(each -> !each.equals(call)),
                // A pipeline that is kept in a variable continues wherever the variable is used.
                syntax.initialized(last).filter(variable -> !Containers.isTerminal(last.name())).stream()
                        .flatMap(variable -> syntax.uses(variable).stream())
                        .flatMap(use -> syntax.parent(use).stream())
                        .flatMap(next -> next instanceof Expression.Call step
                                ? syntax.chain(last(syntax, step))
                                : Stream.empty()));
        Stream<Expression> before = Stream.concat(
                Stream.of(call),
                syntax.chain(call)
                        .skip(1)
                        .takeWhile(
                                each -> !(each instanceof Expression.Call step && Containers.collects(step.name()))));
        return Stream.concat(before, after)
                .anyMatch(each -> each instanceof Expression.Call step && makesParallel(step));
    }

    private static boolean makesParallel(Expression.Call step) {
        return step.name().startsWith("parallel")
                || (step.name().equals("stream")
                        && step.arguments().size() == 2
                        && Trees.isLiteral(step.arguments().get(1), "true"));
    }
}
