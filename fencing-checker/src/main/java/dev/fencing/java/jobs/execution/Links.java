package dev.fencing.java.jobs.execution;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.execution.CallFanOut.Fan;
import dev.fencing.java.jobs.execution.LinkOrigins.Origin;
import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.BatchSteps;
import dev.fencing.java.libraries.RequestHandlers;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.CallTargets;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.SqlProviders;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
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

    /** All that the edges of a fan depend on, apart from the place of the call in its member. */
    private record Group(Fan fan, List<Member> targets, String owner, boolean onItself, String receiver) {}

    private record Site(TypedBody body, Expression.Call call, int order, StaticType receiver) {}

    private final CallGraph graph;
    private final ProgramIndex module;
    private final Placements placements;
    private final FrameworkCalls frameworks;
    private final BatchParts batch;
    private final CallFanOut fans;
    private final IdentityHashMap<Method, List<Link>> outgoing = new IdentityHashMap<>();
    private final Map<String, Map<Member, List<LinkOrigins>>> byCalledName = new HashMap<>();
    private final Map<Member, Map<Member, List<Link>>> byHolder = new HashMap<>();
    private final Map<Member, Boolean> overridesNothingOwn = new HashMap<>();
    private final Map<Member, List<Link>> incoming = new HashMap<>();
    private final Map<Member, List<List<LinkOrigins>>> origins = new HashMap<>();
    private final TaskHolders holders;

    private Links(CallGraph graph) {
        this.graph = graph;
        this.module = graph.module();
        this.placements = Placements.of(graph);
        this.frameworks = FrameworkCalls.of(graph);
        this.batch = new BatchParts(graph);
        this.holders = new TaskHolders(graph);
        this.fans = new CallFanOut(graph);
    }

    public static Links of(CallGraph graph) {
        return graph.module().shared(Links.class, "", () -> new Links(graph));
    }

    /** Returns the members that one call makes run. */
    public Stream<Member> calleesAt(Member caller, Expression call) {
        return from(caller).stream()
                .filter(link -> link.call().span().equals(call.span()))
                .map(Links.Link::callee);
    }

    /** Returns the edges that start in a member, in the order of its calls. */
    public List<Link> from(Member member) {
        return outgoing.computeIfAbsent(member.method(), key -> {
            TypedBody body = graph.body(member);
            return body.syntax().calls().stream()
                    .flatMap(call -> Stream.concat(fans.links(body, call), tasks(body, call)))
                    .toList();
        });
    }

    /** Returns the edges of one call. It may leave out those that the type arguments of the receiver rule out. */
    public Stream<Link> candidatesFrom(TypedBody body, Expression.Call call) {
        return Stream.concat(fans.candidateLinks(body, call), tasks(body, call));
    }

    /** Returns the callees of those edges, apart from tasks, in lists that other calls may share. */
    public Stream<CallTargets> calleesOf(TypedBody body, Expression.Call call) {
        return fans.of(body, call).map(fan -> fans.candidates(body, call, fan));
    }

    /**
     * Returns the edges that end in a member, including those from the compiled code of other modules. It resolves only
     * the calls whose names can lead there.
     */
    public List<Link> to(Member member) {
        return incoming.computeIfAbsent(
                member,
                key -> originsByName(member).stream()
                        .flatMap(ofName -> ofName.stream()
                                .flatMap(each -> each.all().stream())
                                .sorted(Comparator.comparingInt(Origin::order)))
                        .map(origin -> origin.to(member))
                        .toList());
    }

    /** Returns where the same edges begin, in no particular order. */
    public List<LinkOrigins> origins(Member member) {
        List<List<LinkOrigins>> byName = originsByName(member);
        return byName.size() == 1
                ? byName.get(0)
                : byName.stream().flatMap(List::stream).toList();
    }

    /** Whether an edge to a member matches. It need not hold for one that its receiver's type arguments rule out. */
    public boolean anyCandidateTo(Member member, Predicate<Link> wanted) {
        return origins(member).stream()
                .anyMatch(each ->
                        each.candidates(graph, member).stream().anyMatch(origin -> wanted.test(origin.to(member))));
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
        Set<LinkOrigins> visited = new HashSet<>();
        Deque<Member> pending = members.filter(found::add).collect(Collectors.toCollection(ArrayDeque::new));
        while (!pending.isEmpty()) {
            Member next = pending.pop();
            if (continues.test(next)) {
                origins(next).stream()
                        .filter(visited::add)
                        .flatMap(each -> each.all().stream())
                        .map(Origin::caller)
                        .filter(found::add)
                        .forEach(pending::add);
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

    private List<List<LinkOrigins>> originsByName(Member member) {
        return origins.computeIfAbsent(member, key -> {
            List<List<LinkOrigins>> found = new ArrayList<>();
            for (String name : calledNames(member)) {
                found.add(byCalledName.computeIfAbsent(name, this::ofCalls).getOrDefault(member, List.of()));
            }
            List<Link> others =
                    Stream.concat(ofTask(member), fromCompiled(member)).toList();
            if (!others.isEmpty()) {
                found.add(List.of(LinkOrigins.of(others)));
            }
            return found;
        });
    }

    /** Returns the names of the calls that may lead to a member. */
    private List<String> calledNames(Member member) {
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
        return names.stream().distinct().toList();
    }

    private Map<Member, List<LinkOrigins>> ofCalls(String name) {
        Map<Member, List<LinkOrigins>> found = new HashMap<>();
        groups(name).forEach((group, sites) -> {
            Site first = sites.get(0);
            Map<Placement, LinkOrigins> byPlace = new EnumMap<>(Placement.class);
            for (Member callee : group.fan().callees()) {
                LinkOrigins shared = byPlace.computeIfAbsent(
                        fans.place(first.body(), first.call(), group.fan(), callee),
                        place -> origins(sites, place, group.fan().certain()));
                found.computeIfAbsent(callee, key -> new ArrayList<>()).add(shared);
            }
        });
        return found;
    }

    private Map<Group, List<Site>> groups(String name) {
        Map<Group, List<Site>> groups = new LinkedHashMap<>();
        int order = 0;
        for (TypedBody body : graph.calling(name).map(graph::body).toList()) {
            for (Expression.Call call : body.syntax().calls()) {
                String called = call.name().equals(BodySyntax.CONSTRUCTOR)
                        ? Names.simple(Trees.nameOf(body.receiver(call)))
                        : call.name();
                for (Fan fan : called.equals(name) ? fans.of(body, call).toList() : List.<Fan>of()) {
                    StaticType receiver = CallFanOut.selectingType(body, call, fan);
                    Group group = new Group(
                            fan,
                            body.targets(call),
                            body.owner(call),
                            Trees.isItself(body.receiver(call)),
                            receiver.name());
                    groups.computeIfAbsent(group, key -> new ArrayList<>())
                            .add(new Site(body, call, order++, receiver));
                }
            }
        }
        return groups;
    }

    private LinkOrigins origins(List<Site> sites, Placement inner, boolean certain) {
        return new LinkOrigins(sites.stream()
                .map(site -> new Origin(
                        site.body().member(),
                        site.call(),
                        fans.places(site.body(), site.call(), inner),
                        certain,
                        site.order(),
                        site.receiver()))
                .toList());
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
                        .flatMap(call -> fans.links(body, call)))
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
}
