package dev.fencing.code.execution;

import dev.fencing.budget.Worklist;
import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.FrameworkCalls;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.execution.Placements.Placement;
import dev.fencing.code.library.BackgroundWork;
import dev.fencing.code.library.BatchSteps;
import dev.fencing.code.library.RequestHandlers;
import dev.fencing.code.library.ThreadTransactions;
import dev.fencing.code.mapping.SqlProviders;
import dev.fencing.code.resolve.Delegates;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Methods;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.scope.SourceText;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.types.Callees;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The edges along which one member makes another run: calls, events, tasks and the launch of a batch job. The callers
 * of a member are found by inverting the same edges, so both directions agree.
 */
public final class Links {

    /**
     * One edge.
     *
     * @param places where the callee runs, relative to a call of the caller
     * @param certain whether the edge explains how the callee comes to run; a guessed one only adds a path
     */
    public record Link(Member caller, Expression.Call call, Member callee, Set<Placement> places, boolean certain) {}

    private final CallGraph graph;
    private final ProgramIndex module;
    private final Placements placements;
    private final FrameworkCalls frameworks;
    private final BatchParts batch;
    private final List<Member> members;
    private final Map<String, List<Member>> byName;
    private final IdentityHashMap<Method, List<Link>> outgoing = new IdentityHashMap<>();
    private final Map<String, Map<Member, List<Link>>> byCalledName = new HashMap<>();
    private final Map<Member, Map<Member, List<Link>>> byHolder = new HashMap<>();
    private final Map<Member, Boolean> overridesNothingOwn = new HashMap<>();
    private final Map<Member, List<Link>> incoming = new HashMap<>();
    private final TaskHolders holders;

    private Links(CallGraph graph) {
        this.graph = graph;
        this.module = graph.module();
        this.placements = Placements.of(graph);
        this.frameworks = FrameworkCalls.of(graph);
        this.batch = new BatchParts(graph);
        this.holders = new TaskHolders(graph);
        this.members = graph.members().toList();
        this.byName = members.stream()
                .collect(Collectors.groupingBy(each -> each.method().name()));
    }

    public static Links of(CallGraph graph) {
        return graph.module().shared(Links.class, "", () -> new Links(graph));
    }

    /** Returns the edges that start in a member, in the order of its calls. */
    public List<Link> from(Member member) {
        return outgoing.computeIfAbsent(member.method(), key -> {
            TypedBody body = graph.body(member);
            return body.syntax().calls().stream()
                    .flatMap(call -> Stream.concat(called(body, call), tasks(body, call)))
                    .toList();
        });
    }

    /**
     * Returns the edges that end in a member, including those from the compiled code of other modules. It resolves only
     * the calls whose names can lead there.
     */
    public List<Link> to(Member member) {
        return incoming.computeIfAbsent(
                member,
                key -> Stream.of(byName(member), ofTask(member), fromCompiled(member))
                        .flatMap(links -> links)
                        .toList());
    }

    /** Returns some members and all to which edges lead from them, the nearest first. */
    public Set<Member> below(Collection<Member> members) {
        return Worklist.closure(members, each -> from(each).stream().map(Link::callee));
    }

    /** Returns some members, and all from which edges lead to them. */
    public Set<Member> above(Stream<Member> members) {
        return above(members, member -> true);
    }

    /** The same, but goes no further than a member that does not pass a test. */
    public Set<Member> above(Stream<Member> members, Predicate<Member> continues) {
        Set<Member> found = new HashSet<>();
        Deque<Member> pending = members.filter(found::add).collect(Collectors.toCollection(ArrayDeque::new));
        while (!pending.isEmpty()) {
            Member next = pending.pop();
            if (continues.test(next)) {
                to(next).stream().map(Link::caller).filter(found::add).forEach(pending::add);
            }
        }
        return found;
    }

    /** Returns the members of the sources that may hand the object of a method to a library, which then calls it. */
    public Stream<Member> holding(Member member) {
        return overridesLibrary(member) && !member.isCompiled()
                ? holders.of(member.className()).stream()
                : Stream.empty();
    }

    private Stream<Link> byName(Member member) {
        String name = member.method().name();
        List<String> names = new ArrayList<>(
                name.equals(BodySyntax.CONSTRUCTOR)
                        ? List.of(member.in().type().name(), "this", "super")
                        : List.of(name));
        SqlProviders.of(module)
                .usersOf(member.in(), member.method())
                .forEach(mapper -> names.add(mapper.method().name()));
        if (frameworks.isListener(member)) {
            names.addAll(ThreadTransactions.eventMethods());
        }
        if (batch.isPart(member)) {
            names.addAll(BatchSteps.launchMethods());
        }
        return names.stream()
                .distinct()
                .flatMap(each ->
                        byCalledName.computeIfAbsent(each, this::ofCalls).getOrDefault(member, List.of()).stream());
    }

    private Map<Member, List<Link>> ofCalls(String name) {
        return graph.calling(name)
                .map(graph::body)
                .flatMap(body -> body.syntax().calls().stream()
                        .filter(call -> name.equals(
                                call.name().equals(BodySyntax.CONSTRUCTOR)
                                        ? Names.simple(Trees.nameOf(body.receiver(call)))
                                        : call.name()))
                        .flatMap(call -> called(body, call)))
                .collect(Collectors.groupingBy(Link::callee));
    }

    private Stream<Link> ofTask(Member member) {
        return holding(member)
                .flatMap(holder ->
                        byHolder.computeIfAbsent(holder, this::tasksOf).getOrDefault(member, List.of()).stream());
    }

    private Map<Member, List<Link>> tasksOf(Member holder) {
        TypedBody body = graph.body(holder);
        return body.syntax().calls().stream()
                .flatMap(call -> tasks(body, call))
                .collect(Collectors.groupingBy(Link::callee));
    }

    private Stream<Link> fromCompiled(Member member) {
        String name = member.method().name();
        return graph.withOverridden(member)
                .filter(Member::isCompiled)
                .flatMap(each -> graph.compiled().users(each.className(), name))
                .distinct()
                .map(graph::body)
                .flatMap(body -> body.syntax().calls().stream()
                        .filter(call -> call.name().equals(name)
                                || (name.equals(BodySyntax.CONSTRUCTOR)
                                        && Set.of("this", "super").contains(call.name())))
                        .flatMap(call -> called(body, call)))
                .filter(link -> link.callee().equals(member));
    }

    /** Whether a method is that of a task or function, such as {@code Runnable.run}. */
    boolean isTask(Member member) {
        return overridesLibrary(member)
                && module.withSupertypes(member.className()).stream().skip(1).anyMatch(BackgroundWork::isCallback);
    }

    boolean overridesLibrary(Member member) {
        return member.hasBody()
                && Trees.hasAnnotation(member.method().annotations(), "Override")
                && overridesNothingOwn.computeIfAbsent(
                        member, key -> graph.overridden(member).findAny().isEmpty());
    }

    private Stream<Link> called(TypedBody body, Expression.Call call) {
        return Stream.concat(inAnyApplication(body, call), delegated(body, call))
                .filter(link ->
                        module.runTogether(link.caller().in(), link.callee().in()));
    }

    private Stream<Link> inAnyApplication(TypedBody body, Expression.Call call) {
        List<Member> targets = body.targets(call);
        if (!targets.isEmpty()) {
            boolean isRepository = body.stored(body.type(body.receiver(call))).isPresent();
            return targets.stream()
                    .flatMap(each -> Stream.of(
                                    Stream.of(each),
                                    providers(each),
                                    isRepository ? Stream.<Member>empty() : graph.compiledImplementations(each))
                            .flatMap(callees -> callees))
                    // Calling the method of a step's bean only fetches the bean.
                    .filter(callee -> !batch.isBean(callee))
                    .map(callee -> link(body, call, callee, Placement.INLINE, true));
        } else if (ThreadTransactions.publishesEvent(call.name())) {
            return frameworks.receivers(body, call).stream()
                    .map(listener -> link(body, call, listener, delivery(listener), true));
        } else if (ThreadTransactions.DEFERRED_EVENTS.contains(call.name())) {
            return frameworks.receivers(body, call).stream()
                    .map(listener -> link(body, call, listener, delivery(listener), false));
        } else if (BatchSteps.launches(body.owner(call), call.name())) {
            // Which job is launched is not tracked, so each launch reaches every step.
            return members.stream().filter(batch::isPart).map(part -> link(body, call, part, Placement.INLINE, true));
        }
        return Stream.concat(frameworks.injected(body, call), namesakes(body, call))
                .map(callee -> link(body, call, callee, Placement.INLINE, false));
    }

    /** Returns the edges through the methods that Lombok's {@code @Delegate} generates. */
    private Stream<Link> delegated(TypedBody body, Expression.Call call) {
        Delegates delegates = Delegates.of(module);
        if (!delegates.areUsed() || call.name().equals(BodySyntax.CONSTRUCTOR)) {
            return Stream.empty();
        }
        Callees callees = body.types().callees();
        List<Link> found = new ArrayList<>();
        for (String facade : graph.withSubtypes(body.owner(call)).toList()) {
            if (graph.declared(facade, call.name()).stream().anyMatch(each -> callees.fits(call, each))) {
                continue;
            }
            Placement place = placements.isAsynchronous(facade) ? Placement.ELSEWHERE : Placement.INLINE;
            delegates
                    .in(facade, call.name())
                    .flatMap(delegate -> callees.candidates(call, delegate.name(), call.name()).stream()
                            .flatMap(method -> graph.withSubtypes(delegate.name())
                                    .flatMap(type -> graph.selected(type, method).stream())))
                    .filter(callee ->
                            place != Placement.INLINE || !body.targets(call).contains(callee))
                    .forEach(callee -> found.add(link(body, call, callee, place, true)));
        }
        return found.stream().distinct();
    }

    /** After the commit, the publisher's job still runs, but its non-job writer may have returned. */
    private Placement delivery(Member listener) {
        return frameworks.runsBeforeCommit(listener) ? Placement.INLINE : Placement.CARRIED;
    }

    private Stream<Member> providers(Member mapperMethod) {
        return mapperMethod.hasBody()
                ? Stream.empty()
                : SqlProviders.of(module).providersOf(mapperMethod).stream()
                        .map(name -> name.split("#", -1))
                        .flatMap(name -> graph.declared(name[0], name[1]).stream());
    }

    /** Without a compiler, a receiver of unknown type may be of any class that the file names. */
    private Stream<Member> namesakes(TypedBody body, Expression.Call call) {
        StaticType receiver = body.type(body.receiver(call));
        if (call.facts().owner().isPresent()
                || receiver.isKnown()
                || !body.operations(call).isEmpty()
                || call.name().equals(BodySyntax.CONSTRUCTOR)) {
            return Stream.empty();
        }
        return byName.getOrDefault(call.name(), List.of()).stream()
                .filter(each -> !each.method().isPrivate()
                        && !each.className().equals(body.member().className())
                        && (body.syntax().isReference(call)
                                || Methods.takes(each.method(), call.arguments().size()))
                        && module.withSupertypes(each.className()).stream()
                                .filter(graph::isApplication)
                                .anyMatch(type -> names(body.member(), Names.simple(type))));
    }

    /** Whether a member, or a field of its class, names a type. */
    private static boolean names(Member member, String type) {
        return (member.in().file().written(member.method().span()).contains(type)
                        && SourceText.code(member.in().file(), member.method().span())
                                .contains(type))
                || member.in().type().fields().stream()
                        .anyMatch(field -> field.arguments().contains(type));
    }

    /** An object of a named class that implements {@code Runnable} or the like runs where a lambda would. */
    private Stream<Link> tasks(TypedBody body, Expression.Call call) {
        Member member = body.member();
        Stream<Link> passed = call.arguments().stream()
                .filter(argument -> !(argument instanceof Expression.New)
                        && body.targets(call).isEmpty())
                .flatMap(argument -> callbacks(body, argument)
                        .map(each ->
                                new Link(member, call, each, placements.ofCallback(member, argument), isTask(each))));
        Stream<Link> created = body.syntax().container(call).stream()
                .flatMap(node -> node instanceof Expression.New object && !keepsItsType(body, object)
                        ? callbacks(body, object)
                                .filter(this::isTask)
                                .map(task -> new Link(
                                        member,
                                        body.syntax().consumer(object).orElse(call),
                                        task,
                                        placements.ofCallback(member, object),
                                        true))
                        : Stream.empty())
                .filter(any -> call.name().equals(BodySyntax.CONSTRUCTOR));
        return Stream.concat(passed, created);
    }

    /** The calls on such an object, and those to which it is passed, have edges of their own. */
    private static boolean keepsItsType(TypedBody body, Expression.New object) {
        return body.syntax()
                        .initialized(object)
                        .filter(local ->
                                local.type().equals("var") || local.type().equals(object.type()))
                        .isPresent()
                || (body.syntax().parent(object).orElse(null) instanceof Expression.Call call
                        && body.syntax().consumer(object).isEmpty()
                        && !body.targets(call).isEmpty());
    }

    /** Returns the methods that a library may call on an object, other than later for a request. */
    private Stream<Member> callbacks(TypedBody body, Expression object) {
        return module.type(body.type(object).name()).stream()
                .filter(in -> !in.type().supertypes().isEmpty()
                        && body.stored(body.type(object)).isEmpty()
                        && module.withSupertypes(in.type().qualifiedName()).stream()
                                .skip(1)
                                .noneMatch(RequestHandlers::isPartOfRequest))
                .flatMap(in -> module.hierarchy(in).stream())
                .flatMap(Known::methods)
                .filter(this::overridesLibrary);
    }

    private Link link(TypedBody body, Expression.Call call, Member callee, Placement inner, boolean certain) {
        Placement place = placements.inheritsAsync(body, call, callee) ? Placement.ELSEWHERE : inner;
        Set<Placement> places = placements.within(body.member(), call, place).collect(Collectors.toSet());
        return new Link(body.member(), call, callee, places, certain);
    }
}
