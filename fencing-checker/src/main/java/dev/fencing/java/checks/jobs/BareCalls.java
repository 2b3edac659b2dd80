package dev.fencing.java.checks.jobs;

import dev.fencing.java.flow.carriers.CallOperand;
import dev.fencing.java.jobs.execution.BareObjects;
import dev.fencing.java.jobs.execution.HandOffs;
import dev.fencing.java.jobs.execution.ProxyTracer;
import dev.fencing.java.jobs.execution.SecondCallers;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Frameworks;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.UncertainMatch;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the calls that run one job on {@linkplain BareObjects an object without its proxy}. An object that is passed on
 * but never run is harmless.
 */
record BareCalls(CallGraph graph, Member job) {

    /**
     * A call that runs the job on the object from {@code origin}.
     *
     * @param isCertain false if the object's class, or what a library does with it, is a guess
     */
    record Found(Member job, Mention origin, Mention call, boolean isCertain) {}

    /** Returns the origin of a bare object in the call itself: {@code this.run()}, or {@code execute(new Job())}. */
    Optional<Expression> direct(TypedBody body, Expression.Call call) {
        ProxyTracer proxies = ProxyTracer.of(graph);
        Expression receiver = body.receiver(call);
        if (body.targets(call).contains(job)) {
            return proxies.withoutProxy(body.member(), receiver);
        }
        for (Expression operand :
                Stream.concat(Stream.of(receiver), call.arguments().stream()).toList()) {
            boolean mayBeJob =
                    graph.module().isSubtype(job.className(), body.type(operand).name());
            Optional<Expression> origin = mayBeJob ? proxies.withoutProxy(body.member(), operand) : Optional.empty();
            if (origin.isPresent() && isRun(new Mention(body.member(), operand))) {
                return origin;
            }
        }
        return Optional.empty();
    }

    /** Returns the calls to which a registry, a field or a helper brings a bare object. */
    List<Found> carried() {
        BareObjects objects = BareObjects.of(graph);
        List<Found> found = new ArrayList<>();
        objects.origins(job.className())
                .filter(origin -> !isInTest(origin))
                .forEach(origin -> follow(origin, true, found));
        Stream.concat(objects.reflected(job.className()).filter(this::isCastToJobsType), objects.uninitialized())
                .forEach(origin -> follow(origin, false, found));
        return found;
    }

    /** The command line may be given tests too. What they create is not in the application's registries. */
    private static boolean isInTest(Mention origin) {
        return origin.member().in().file().path().matches("(.*/)?src/test/(java|kotlin)/.*");
    }

    private void follow(Mention origin, boolean hasJobsClass, List<Found> found) {
        Optional<List<CallOperand>> calls = BareObjects.of(graph).calls(origin, job.className());
        if (calls.isEmpty()) {
            // The search has run out of steps.
            found.add(new Found(job, origin, origin, false));
            return;
        } else if (calls.get().stream().anyMatch(this::isHandedOverDirectly)) {
            // That call has the finding, and a baseline knows it there.
            return;
        }
        for (CallOperand each : calls.get()) {
            UncertainMatch runs = runsJob(each);
            boolean isOnThis = each.isReceiver()
                    && Trees.isItself(graph.body(each.member()).receiver(each.call()));
            // Two guesses would blame each job for any use of reflection.
            if ((runs == UncertainMatch.ALWAYS || (runs == UncertainMatch.MAYBE && hasJobsClass)) && !isOnThis) {
                found.add(new Found(
                        job,
                        origin,
                        new Mention(each.member(), each.call()),
                        hasJobsClass && runs == UncertainMatch.ALWAYS));
            }
        }
    }

    private boolean isHandedOverDirectly(CallOperand operand) {
        TypedBody body = graph.body(operand.member());
        return body.targets(operand.call()).isEmpty()
                && FrameworkCalls.of(graph).targets(body, operand.call()).contains(job)
                && direct(body, operand.call()).isPresent();
    }

    private boolean isRun(Mention object) {
        return BareObjects.of(graph)
                .calls(object, job.className())
                .map(calls -> calls.stream().anyMatch(each -> runsJob(each) != UncertainMatch.NEVER))
                .orElse(true);
    }

    private UncertainMatch runsJob(CallOperand operand) {
        TypedBody body = graph.body(operand.member());
        Expression.Call call = operand.call();
        if (new HandOffs(graph).startsTask(operand) && isTask()) {
            return UncertainMatch.ALWAYS;
        } else if (!operand.isReceiver()) {
            return mayRunInLibrary(body, call, operand.position()) ? UncertainMatch.MAYBE : UncertainMatch.NEVER;
        } else if (!call.name().equals(job.method().name())
                || ProxyTracer.of(graph).isOnInjectedBean(body.member(), call)) {
            return UncertainMatch.NEVER;
        } else if (body.reached(call).contains(job)) {
            return UncertainMatch.ALWAYS;
        }
        return body.type(body.receiver(call)).isKnown() ? UncertainMatch.NEVER : UncertainMatch.MAYBE;
    }

    /**
     * A library may run the job through an interface that the job implements, or by reflection. It may do so even if it
     * asks only for an {@code Object}, as Kafka's {@code setMessageListener} does.
     */
    private boolean mayRunInLibrary(TypedBody body, Expression.Call call, int position) {
        String owner = body.owner(call);
        boolean isGenerated = body.field(call).isPresent()
                || (graph.module().type(owner).isPresent() && call.name().equals(BodySyntax.CONSTRUCTOR));
        if (!body.targets(call).isEmpty() || isGenerated) {
            return false;
        }
        boolean implementsLibrary = graph.withOverridden(job).anyMatch(new SecondCallers(graph)::overridesLibrary);
        List<Callee> callees = body.types().callees().candidates(call, owner, call.name());
        if (implementsLibrary && callees.stream().anyMatch(this::asksForJob)) {
            return true;
        } else if (body.operands(call, position, false).stream()
                .allMatch(each -> BareObjects.of(graph).isOnlyDescribed(body, each))) {
            return false;
        }
        // The JDK runs no object for whose interface it has not asked.
        boolean onlyHolds = (owner.startsWith("java.") && !callees.isEmpty())
                || Containers.onlyHoldsOrPrints(owner, call.name())
                || Containers.returnsArgument(call.name())
                || body.operations(call).contains(new Operation.IgnoresSql());
        return findsByReflection(body, call) || (implementsLibrary && !onlyHolds);
    }

    private boolean asksForJob(Callee callee) {
        return callee.parameterTypes().stream().anyMatch(type -> isSupertype(type.replace("[]", "")));
    }

    /** The library is given a method's name, or the job has one of its annotations, as with an event bus. */
    private boolean findsByReflection(TypedBody body, Expression.Call call) {
        String owner = body.owner(call);
        return Frameworks.invokesByReflection(owner, call.name())
                || job.method().annotations().stream()
                        .anyMatch(each -> owner.contains(".")
                                && Names.parent(graph.module().qualified(each.type(), job.in()))
                                        .equals(Names.parent(owner)));
    }

    private boolean isTask() {
        String name = job.method().name();
        return job.method().parameters().isEmpty()
                && graph.module().withSupertypes(job.className()).stream()
                        .map(Names::simple)
                        .anyMatch(type -> BackgroundWork.isTask(type, name) || BackgroundWork.isJobMethod(type, name));
    }

    private boolean isCastToJobsType(Mention value) {
        return isSupertype(graph.body(value.member()).type(value.at()).name());
    }

    private boolean isSupertype(String type) {
        return !type.equals(Names.OBJECT) && graph.module().isSubtype(job.className(), type);
    }
}
