package dev.fencing.java.jobs.execution;

import dev.fencing.java.jobs.execution.Links.Link;
import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.libraries.BatchSteps;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.CallTargets;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.SqlProviders;
import dev.fencing.java.program.resolve.Delegates;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.MethodLookup;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.CalleeResolver;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the methods that a call makes run: its targets, the listeners of its event, or the parts of a batch job. */
final class CallFanOut {

    /**
     * Some callees of one call.
     *
     * @param place where they run, relative to the call; empty for listeners, which each have their own place
     */
    record Fan(CallTargets callees, Optional<Placement> place, boolean certain) {
        static Fan inline(CallTargets callees, boolean certain) {
            return new Fan(callees, Optional.of(Placement.INLINE), certain);
        }
    }

    private record Resolved(CallTargets targets, boolean isRepository) {}

    private final CallGraph graph;
    private final ProgramIndex module;
    private final Placements placements;
    private final FrameworkCalls frameworks;
    private final BatchParts batch;
    private final List<Member> members;
    private final Map<String, List<Member>> byName;
    private final Map<Resolved, CallTargets> callees = new HashMap<>();
    private @Nullable CallTargets batchParts;

    CallFanOut(CallGraph graph) {
        this.graph = graph;
        this.module = graph.module();
        this.placements = Placements.of(graph);
        this.frameworks = FrameworkCalls.of(graph);
        this.batch = new BatchParts(graph);
        this.members = graph.members().toList();
        this.byName = members.stream()
                .collect(Collectors.groupingBy(each -> each.method().name()));
    }

    /** Returns the edges of a call. */
    Stream<Link> links(TypedBody body, Expression.Call call) {
        return of(body, call).flatMap(fan -> fan.callees().stream().map(callee -> link(body, call, fan, callee)));
    }

    /** The same, but may leave out the edges that the type arguments of the receiver rule out. */
    Stream<Link> candidateLinks(TypedBody body, Expression.Call call) {
        return of(body, call)
                .flatMap(fan -> candidates(body, call, fan).stream().map(callee -> link(body, call, fan, callee)));
    }

    CallTargets candidates(TypedBody body, Expression.Call call, Fan fan) {
        return graph.dispatch().candidates(fan.callees(), selectingType(body, call, fan));
    }

    /** {@link PathReceivers#narrow} applies type arguments only to the targets of a call on another object. */
    static StaticType selectingType(TypedBody body, Expression.Call call, Fan fan) {
        return fan.callees().equals(body.targets(call)) && !Trees.isItself(body.receiver(call))
                ? body.selectingType(body.receiver(call))
                : StaticType.ANY;
    }

    Stream<Fan> of(TypedBody body, Expression.Call call) {
        return Stream.concat(inAnyApplication(body, call), delegated(body, call))
                .filter(fan -> !fan.callees().isEmpty())
                .map(fan -> new Fan(
                        graph.dispatch().runningWith(body.member().in(), fan.callees()), fan.place(), fan.certain()));
    }

    private Stream<Fan> inAnyApplication(TypedBody body, Expression.Call call) {
        CallTargets targets = CallTargets.of(body.targets(call));
        if (!targets.isEmpty()) {
            boolean isRepository = body.stored(body.type(body.receiver(call))).isPresent();
            return Stream.of(
                    Fan.inline(callees.computeIfAbsent(new Resolved(targets, isRepository), this::callees), true));
        } else if (ThreadTransactions.publishesEvent(call.name())) {
            return Stream.of(new Fan(frameworks.receivers(body, call), Optional.empty(), true));
        } else if (ThreadTransactions.DEFERRED_EVENTS.contains(call.name())) {
            return Stream.of(new Fan(frameworks.receivers(body, call), Optional.empty(), false));
        } else if (BatchSteps.launches(body.owner(call), call.name())) {
            // Which job is launched is not tracked, so each launch reaches every step.
            if (batchParts == null) {
                batchParts = CallTargets.of(members).filter(batch::isPart);
            }
            return Stream.of(Fan.inline(batchParts, true));
        }
        return Stream.of(
                Fan.inline(frameworks.injected(body, call), false),
                Fan.inline(CallTargets.of(namesakes(body, call).toList()), false));
    }

    private CallTargets callees(Resolved call) {
        List<Member> found = call.targets().stream()
                .flatMap(each -> Stream.of(
                                Stream.of(each),
                                providers(each),
                                call.isRepository() ? Stream.<Member>empty() : graph.compiledImplementations(each))
                        .flatMap(some -> some))
                // Calling the method of a step's bean only fetches the bean.
                .filter(callee -> !batch.isBean(callee))
                .toList();
        return found.equals(call.targets()) ? call.targets() : CallTargets.of(found);
    }

    /** Returns the edges through the methods that Lombok's {@code @Delegate} generates. */
    private Stream<Fan> delegated(TypedBody body, Expression.Call call) {
        Delegates delegates = Delegates.of(module);
        if (!delegates.areUsed() || call.name().equals(BodySyntax.CONSTRUCTOR)) {
            return Stream.empty();
        }
        CalleeResolver callees = body.types().callees();
        List<Fan> found = new ArrayList<>();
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
                    .forEach(callee -> found.add(new Fan(CallTargets.of(List.of(callee)), Optional.of(place), true)));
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
                                || MethodLookup.takes(
                                        each.method(), call.arguments().size()))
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

    private Link link(TypedBody body, Expression.Call call, Fan fan, Member callee) {
        return new Link(body.member(), call, callee, places(body, call, place(body, call, fan, callee)), fan.certain());
    }

    /** Returns where a callee runs, relative to its call. */
    Placement place(TypedBody body, Expression.Call call, Fan fan, Member callee) {
        return placements.inheritsAsync(body, call, callee)
                ? Placement.ELSEWHERE
                : fan.place().orElseGet(() -> delivery(callee));
    }

    Set<Placement> places(TypedBody body, Expression.Call call, Placement inner) {
        return Set.copyOf(placements.within(body.member(), call, inner).toList());
    }
}
