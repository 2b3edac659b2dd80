package dev.fencing.java.checks.paths;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.carriers.CallOperand;
import dev.fencing.java.flow.carriers.ForeignFlow;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.entities.SavingCalls;
import dev.fencing.java.jobs.execution.BareObjects;
import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.jobs.execution.HandOffs;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.Placements;
import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.jobs.execution.ProxyTracer;
import dev.fencing.java.jobs.execution.SecondCallers;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.jobs.spring.SpringModel;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Finds the code that makes a method or a callback run without calling it, or on another thread than its {@link Links}
 * show.
 */
final class Triggers {

    /** Where the triggered code runs. */
    enum Kind {
        IN_PLACE,
        /** In the proxy of the trigger's method. If that is a job, this is outside its lease. */
        AROUND,
        UNKNOWN_THREAD,
        OTHER_THREAD,
        /** The search has run out of steps, so any job may be a trigger. */
        NOT_FOLLOWED
    }

    /** A call in a member, or else all of that member. */
    record Trigger(Member member, Optional<Expression> call, Kind kind, TriggerPayload payload) {
        Trigger(Member member, Optional<Expression> call, Kind kind) {
            this(member, call, kind, TriggerPayload.Own.KNOWN);
        }
    }

    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final ProgramIndex module;
    private final Map<Member, List<Trigger>> ofMembers = new HashMap<>();
    private final IdentityHashMap<Expression, List<Trigger>> ofClosures = new IdentityHashMap<>();

    /** One trigger leads to the next, so a single write may start a search from each callback of the program. */
    private final Budget budget = new Budget();

    private final BareObjects objects;

    Triggers(OrmAnalysis orm) {
        this.orm = orm;
        this.graph = orm.graph();
        this.module = graph.module();
        this.objects = new BareObjects(graph, () -> budget);
    }

    List<Trigger> of(Member member) {
        return ofMembers.computeIfAbsent(member, this::find);
    }

    /** Returns the triggers of the callbacks around some code. */
    Stream<Trigger> ofCallbacks(Member member, Expression code) {
        if (!Placements.of(graph).of(member, code).contains(Placement.ELSEWHERE)) {
            return Stream.empty();
        }
        return graph.body(member)
                .syntax()
                .enclosingClosures(code)
                .flatMap(closure ->
                        ofClosures.computeIfAbsent(closure, key -> ofStored(new Mention(member, closure))).stream());
    }

    private List<Trigger> find(Member member) {
        return Stream.of(ofAdvice(member), ofFallback(member), ofListener(member), ofEntity(member), ofOverride(member))
                .flatMap(each -> each)
                .toList();
    }

    private Stream<Trigger> ofAdvice(Member advice) {
        if (!SpringModel.isAdvice(advice)) {
            return Stream.empty();
        }
        return graph.members()
                .filter(each -> SpringModel.mayAdvise(graph, advice, each))
                .map(each -> new Trigger(each, Optional.empty(), Kind.AROUND));
    }

    private Stream<Trigger> ofFallback(Member fallback) {
        boolean recovers = graph.methodAnnotations(fallback).anyMatch(BackgroundWork::isFallback);
        return graph.withSubtypes(fallback.className())
                .flatMap(module::hierarchyOf)
                .filter(in -> recovers || module.mentions().contains(in.file(), BackgroundWork.FALLBACK))
                .flatMap(Known::methods)
                .filter(each -> recovers
                        ? isRecoveredBy(each, fallback)
                        : named(each, BackgroundWork.FALLBACK)
                                .contains(fallback.method().name()))
                .map(each -> new Trigger(each, Optional.empty(), Kind.AROUND));
    }

    /** Spring Retry passes the exception, and then some of the method's arguments. */
    private boolean isRecoveredBy(Member method, Member fallback) {
        List<String> chosen = named(method, "recover");
        return annotations(method).anyMatch(each -> each.is("Retryable"))
                && (chosen.isEmpty() || chosen.contains(fallback.method().name()))
                && fallback.method().parameters().size()
                        <= method.method().parameters().size() + 1;
    }

    private List<String> named(Member method, String element) {
        return annotations(method)
                .flatMap(each -> module.strings(each, element, method.in()).stream())
                .toList();
    }

    private Stream<Annotation> annotations(Member method) {
        return Stream.concat(graph.inheritedAnnotations(method), method.in().type().annotations().stream());
    }

    private Stream<Trigger> ofListener(Member listener) {
        FrameworkCalls events = FrameworkCalls.of(graph);
        if (!events.isListener(listener)) {
            return Stream.empty();
        }
        // Spring keeps a transactional listener on the publisher's thread.
        boolean isTransactional = !events.runsBeforeCommit(listener)
                || graph.methodAnnotations(listener).anyMatch("TransactionalEventListener"::equals);
        boolean leavesThread = events.isRerouted() && !isTransactional && hasAsynchronousMulticaster();
        List<Trigger> found = new ArrayList<>();
        Kind ofResult = leavesThread ? Kind.UNKNOWN_THREAD : Kind.IN_PLACE;
        events.returningTo(listener).forEach(each -> found.add(new Trigger(each, Optional.empty(), ofResult)));
        for (Links.Link link : Links.of(graph).to(listener)) {
            if (leavesThread
                    && ThreadTransactions.eventMethods().contains(link.call().name())) {
                new TriggerPayload.Event(listener, 0)
                        .at(graph, link.caller(), link.call())
                        .forEach(event -> found.add(
                                new Trigger(link.caller(), Optional.of(link.call()), Kind.OTHER_THREAD, event)));
            }
        }
        calls(
                        graph.calling(ThreadTransactions.MULTICAST_EVENT),
                        Kind.UNKNOWN_THREAD,
                        (body, call) -> call.name().equals(ThreadTransactions.MULTICAST_EVENT)
                                && events.receivers(body, call).contains(listener))
                .forEach(found::add);
        return found.stream();
    }

    private boolean hasAsynchronousMulticaster() {
        return graph.calling(ThreadTransactions.SET_EXECUTOR)
                .map(graph::body)
                .anyMatch(body -> body.syntax().calls().stream().anyMatch(call -> givesEventsAnExecutor(body, call)));
    }

    private boolean givesEventsAnExecutor(TypedBody body, Expression.Call call) {
        if (!call.name().equals(ThreadTransactions.SET_EXECUTOR)
                || !module.hasSupertype(body.owner(call), ThreadTransactions::reroutesEvents)
                || call.arguments().stream()
                        .anyMatch(each -> body.type(each).name().endsWith("SyncTaskExecutor"))) {
            return false;
        }
        // A multicaster that a class keeps for itself does not deliver the application's events.
        return ProxyTracer.of(graph).origins(body.member(), body.receiver(call)).stream()
                .anyMatch(this::mayBeMulticasterBean);
    }

    private boolean mayBeMulticasterBean(Mention origin) {
        Member member = origin.member();
        if (Components.declaresBean(graph, member)) {
            List<String> names = Components.namesOf(module, member);
            return names.isEmpty() || names.contains(ThreadTransactions.MULTICASTER) || graph.parameter(origin) >= 0;
        }
        return !(origin.at() instanceof Expression.New) || !member.method().isVoid();
    }

    /** Saving an entity runs its callbacks and those of its listeners, and publishes its domain events. */
    private Stream<Trigger> ofEntity(Member callback) {
        if (graph.methodAnnotations(callback)
                .noneMatch(each -> ManagedEntities.isWriteCallback(each) || ThreadTransactions.returnsEvents(each))) {
            return Stream.empty();
        }
        String observed = module.methods().callee(callback).parameterTypes().stream()
                .findFirst()
                .orElse(callback.className());
        return calls(
                SavingCalls.in(graph),
                Kind.IN_PLACE,
                (body, call) -> SavingCalls.saves(body, call) && graph.mayBe(observed, orm.savedType(body, call)));
    }

    /** A library runs the override of an object that it is given, as a thread does with {@code run}. */
    private Stream<Trigger> ofOverride(Member method) {
        if (graph.withOverridden(method).noneMatch(new SecondCallers(graph)::overridesLibrary)) {
            return Stream.empty();
        }
        boolean isTask = JobCode.of(module).isTask(method);
        return objects.origins(method.className()).flatMap(origin -> {
            Optional<List<CallOperand>> calls = objects.calls(origin, method.className())
                    .map(all ->
                            all.stream().filter(each -> mayRun(each, method)).toList());
            return users(origin, method.className(), calls, isTask ? Kind.OTHER_THREAD : Kind.UNKNOWN_THREAD);
        });
    }

    /** Whether a call that the search has reached may run a method of its operand. */
    private boolean mayRun(CallOperand operand, Member method) {
        Expression.Call call = operand.call();
        if (call.name().equals(method.method().name()) || new HandOffs(graph).startsTask(operand)) {
            return true;
        }
        TypedBody body = graph.body(operand.member());
        for (Expression value : body.operands(call, operand.position(), false)) {
            StaticType type = body.type(value).content();
            // Without a class path, the search reaches most values of unknown type, and each trigger starts further
            // searches. So an unknown type never counts, and Object counts only where a job passes it on.
            boolean mayBeObject = type.isAny()
                    ? !operand.isReceiver() && orm.scopes().isFenced(operand.member(), call)
                    : type.isKnown() && module.areRelated(type.name(), method.className());
            if (mayBeObject) {
                return true;
            }
        }
        return false;
    }

    private List<Trigger> ofStored(Mention closure) {
        Optional<List<CallOperand>> calls =
                ForeignFlow.calls(module, closure, Optional.empty(), this::isCarried, budget);
        // The paths through the callback's own member are judged as usual.
        return users(closure, "", calls, Kind.UNKNOWN_THREAD)
                .filter(each ->
                        each.kind() == Kind.NOT_FOLLOWED || !each.member().equals(closure.member()))
                .toList();
    }

    /** The result of {@code CurrentJob.carry} stays in its job on any thread. */
    private boolean isCarried(Mention task) {
        return task.at() instanceof Expression.Call call
                && ThreadTransactions.carriesJob(graph.body(task.member()).owner(call), call.name());
    }

    private Stream<Trigger> users(Mention object, String type, Optional<List<CallOperand>> calls, Kind asTask) {
        if (calls.isEmpty()) {
            return Stream.of(new Trigger(object.member(), Optional.empty(), Kind.NOT_FOLLOWED));
        }
        List<Trigger> found = new ArrayList<>();
        for (CallOperand each : calls.get()) {
            Optional<Kind> kind = place(each, asTask);
            kind.ifPresent(place -> {
                TriggerPayload task = new TriggerPayload.Task(object.member(), type, each.arrival())
                        .in(graph, each.member(), each.call());
                found.add(new Trigger(each.member(), Optional.of(each.call()), place, task));
            });
            // A library that is given the callback may keep it as a subscriber.
            if (kind.equals(Optional.of(Kind.UNKNOWN_THREAD))
                    && !each.isReceiver()
                    && !new HandOffs(graph).startsTask(each)
                    && !isOfRequest(object.member())) {
                usesOfSource(graph.body(each.member()), each.call()).forEach(found::add);
            }
        }
        return found.stream();
    }

    private boolean isOfRequest(Member member) {
        return orm.scopes().of(member).stream().anyMatch(each -> each.inRequest() || each.start() == Start.REQUEST);
    }

    /** Returns where a call runs its operand; nothing if it only keeps it, or passes it to the application's code. */
    private Optional<Kind> place(CallOperand operand, Kind asTask) {
        TypedBody body = graph.body(operand.member());
        Expression.Call call = operand.call();
        String owner = body.owner(call);
        if (new HandOffs(graph).startsTask(operand)) {
            return Optional.of(asTask);
        } else if (operand.isReceiver()
                && (BackgroundWork.isCallback(owner)
                        || body.targets(call).stream().anyMatch(each -> !each.hasBody()))) {
            return Optional.of(Kind.IN_PLACE);
        } else if (!body.targets(call).isEmpty()
                || graph.isApplication(owner)
                || Containers.onlyHoldsOrPrints(owner, call.name())
                || Containers.returnsArgument(call.name())
                || body.operations(call).contains(new Operation.Logs())
                || (operand.isReceiver() && Containers.isContainer(owner))) {
            return Optional.empty();
        }
        boolean staysInJob = Placements.of(graph).runsInPlace(body, call)
                || ThreadTransactions.carriesJob(owner, call.name())
                || ThreadTransactions.runsAtEndOfTransaction(owner, call.name());
        return Optional.of(staysInJob ? Kind.IN_PLACE : Kind.UNKNOWN_THREAD);
    }

    /** After {@code sink.asFlux().subscribe(callback)} at startup, any use of that field may run the callback. */
    private Stream<Trigger> usesOfSource(TypedBody body, Expression.Call subscription) {
        return body.syntax()
                .chain(subscription)
                .map(each -> each instanceof Expression.Call getter ? body.returnedField(getter) : body.field(each))
                .flatMap(Optional::stream)
                .filter(known -> !graph.isApplication(module.typeOf(known)))
                .flatMap(new Usages(module)::aliases)
                .map(use -> new Trigger(use.member(), Optional.of(use.at()), Kind.UNKNOWN_THREAD));
    }

    private Stream<Trigger> calls(Stream<Member> members, Kind kind, BiPredicate<TypedBody, Expression.Call> wanted) {
        return members.map(graph::body)
                .flatMap(body -> body.syntax().calls().stream()
                        .filter(call -> wanted.test(body, call))
                        .map(call -> new Trigger(body.member(), Optional.of(call), kind)));
    }
}
