package dev.fencing.java.checks.jobs;

import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.jobs.execution.ProxyTracer;
import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.libraries.Quartz;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the code that makes Quartz run a job on an object without a proxy. Boot's own factory creates beans, but most
 * hand-written ones do not:
 *
 * <pre>{@code
 * Object job = super.createJobInstance(bundle);
 * beans.autowireBean(job);   // fills its fields, and adds no proxy
 * return job;
 * }</pre>
 *
 * <p>A factory that is out of view gets no finding. The runtime logs an error for its jobs.
 */
record QuartzFactories(CallGraph graph, Member job) {

    /**
     * The method that sets up such a scheduler.
     *
     * @param isCertain false if the job may belong to another scheduler
     */
    record Found(Member setUp, boolean isCertain) {}

    Optional<Found> withoutProxy() {
        if (!graph.module().hasSupertype(job.className(), Quartz::isJob)
                || !Quartz.runsJob(
                        job.method().name(),
                        graph.module().methods().callee(job).parameterTypes())) {
            return Optional.empty();
        }
        List<Mention> factories =
                callers(Quartz.SET_FACTORY).flatMap(this::factoriesSetIn).toList();
        if (factories.isEmpty()) {
            return Quartz.SCHEDULERS.stream()
                    .flatMap(this::callers)
                    .findFirst()
                    .map(setUp -> new Found(setUp, isForJob(setUp)));
        }
        List<Mention> plain = factories.stream().filter(this::isPlain).toList();
        return plain.stream().findFirst().map(each -> new Found(each.member(), plain.size() == factories.size()));
    }

    private Stream<Member> callers(String name) {
        return graph.calling(name).filter(each -> graph.module().runTogether(each.in(), job.in()));
    }

    private Stream<Mention> factoriesSetIn(Member setUp) {
        return graph.body(setUp).syntax().calls().stream()
                .filter(call -> call.name().equals(Quartz.SET_FACTORY)
                        && graph.body(setUp).targets(call).isEmpty())
                .flatMap(call -> call.arguments().stream())
                .map(factory -> new Mention(setUp, factory));
    }

    /** A bean replaces Boot's scheduler. Any other may run beside it. */
    private boolean isForJob(Member setUp) {
        return Components.declaresBean(graph, setUp)
                || graph.module()
                        .mentions()
                        .find(job.in().type().name(), setUp.in().file())
                        .findAny()
                        .isPresent();
    }

    /** A plain factory is one that creates its jobs without a proxy. */
    private boolean isPlain(Mention factory) {
        return origins(factory).allMatch(each -> isCreation(each) ? isPlainCreation(each) : isPlainBean(each));
    }

    /** Whether some bean fits an injected factory, and each that does creates plain objects. */
    private boolean isPlainBean(Mention injected) {
        ProgramIndex module = graph.module();
        String declared = graph.body(injected.member()).type(injected.at()).name();
        Predicate<String> fits =
                type -> module.hasSupertype(type, graph.isApplication(declared) ? declared::equals : Quartz::isFactory);
        List<Known> components = module.allTypes()
                .filter(in -> !in.isAbstract()
                        && Components.of(graph).contains(in.type().qualifiedName())
                        && fits.test(in.type().qualifiedName()))
                .toList();
        List<Mention> results = graph.inFilesWith("Bean")
                .filter(each -> Components.declaresBean(graph, each) && fits.test(module.resultOf(each)))
                .flatMap(graph::results)
                .flatMap(this::origins)
                .toList();
        return !(components.isEmpty() && results.isEmpty())
                && components.stream().allMatch(this::isPlainClass)
                && results.stream().allMatch(each -> isCreation(each) && isPlainCreation(each));
    }

    private boolean isPlainCreation(Mention factory) {
        Member member = factory.member();
        TypedBody body = graph.body(member);
        if (!(factory.at() instanceof Expression.New made)) {
            return arePlain(body.syntax().results(factory.at()).stream().map(each -> new Mention(member, each)), false);
        }
        String type = graph.module().qualified(made.type(), member.in());
        return made.body()
                .map(anonymous -> new Known(member.in().file(), anonymous))
                .or(() -> graph.module().type(type))
                .map(this::isPlainClass)
                .orElse(Quartz.isPlainFactory(type));
    }

    private boolean isPlainClass(Known factory) {
        ProgramIndex module = graph.module();
        List<Known> classes = module.hierarchy(factory);
        List<Member> methods = classes.stream().flatMap(Known::methods).toList();
        List<String> parents = classes.stream()
                .flatMap(in -> in.type().supertypes().stream().map(each -> module.qualified(each.name(), in)))
                .toList();
        boolean isParentPlain = parents.stream().anyMatch(Quartz::isPlainFactory)
                || (parents.stream().anyMatch(Quartz::isBeanFactory)
                        && methods.stream().anyMatch(this::hidesContext));
        List<Member> makers = methods.stream()
                .filter(each -> Quartz.makesJob(each.method().name()))
                .toList();
        return makers.isEmpty() ? isParentPlain : arePlain(makers.stream().flatMap(graph::results), isParentPlain);
    }

    private boolean hidesContext(Member method) {
        return method.method().name().equals(Quartz.SET_CONTEXT)
                && graph.body(method).syntax().calls().stream()
                        .noneMatch(call -> call.name().equals(Quartz.SET_CONTEXT));
    }

    /** Whether a factory returns only objects without a proxy, and at least one. */
    private boolean arePlain(Stream<Mention> results, boolean isParentPlain) {
        List<Expression> origins =
                results.flatMap(this::origins).map(Mention::at).toList();
        Predicate<Expression> isPlain = origin -> Quartz.makesJob(Trees.methodOf(origin))
                ? isParentPlain
                : origin instanceof Expression.New || Quartz.makesPlainObject(Trees.methodOf(origin));
        // A factory may look for a bean first, and create the job if there is none.
        Predicate<Expression> findsNothing = origin -> Trees.isLiteral(origin, "null")
                || (DataSources.looksUpBean(Trees.methodOf(origin))
                        && !Components.of(graph).contains(job.className()));
        return origins.stream().anyMatch(isPlain) && origins.stream().allMatch(isPlain.or(findsNothing));
    }

    private Stream<Mention> origins(Mention value) {
        return ProxyTracer.of(graph).origins(value.member(), value.at()).stream();
    }

    private static boolean isCreation(Mention value) {
        return value.at() instanceof Expression.New || Trees.isFunction(value.at());
    }
}
