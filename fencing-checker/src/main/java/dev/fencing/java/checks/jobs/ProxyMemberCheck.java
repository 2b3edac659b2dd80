package dev.fencing.java.checks.jobs;

import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.jobs.execution.DeclaredTransactions;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.ProxyTracer;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.RequestHandlers;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reports the members that stop working when {@code @FencedJob} or {@code @NonJobWriter} gives a bean its first proxy.
 * The proxy is an object of a subclass whose fields are never set, and it passes on only the methods that it overrides.
 */
record ProxyMemberCheck(CallGraph graph) {

    /** Spring stops the application if it finds one of these on a private method of a proxy. */
    private static final Set<String> REFUSED_IF_PRIVATE =
            Set.of("Scheduled", "Schedules", "EventListener", "TransactionalEventListener", "JmsListener");

    void check(SourceFile file, FileFindings findings) {
        for (Known bean : Known.in(file)) {
            if (!bean.isInterface() && !bean.isAbstract()) {
                causeOfProxy(bean).ifPresent(annotation -> check(bean, annotation, findings));
            }
        }
    }

    private void check(Known bean, String annotation, FileFindings findings) {
        String cause = ", because @" + annotation + " gives " + bean.type().name() + " a proxy.";
        for (Known in : sources(bean)) {
            // An inherited member works in other subclasses, so the finding belongs to the bean.
            boolean isInherited = !in.isSame(bean);
            for (Member method : in.methods().toList()) {
                Span at = isInherited ? bean.type().span() : method.method().span();
                String name = method.sourceName();
                failure(method).ifPresent(failure -> {
                    String message = "The private method " + name + failure + cause;
                    String fix = "Remove private from " + name + ".";
                    findings.put(new Problem(Rule.UnproxiedJob, at, message, fix)
                            .severe()
                            .in(bean.file()));
                });
            }
            for (KnownField field : in.fields().toList()) {
                Span at = isInherited ? bean.type().span() : field.field().span();
                String name = in.type().name() + "." + field.field().name();
                userOfProxy(bean, field).ifPresent(user -> {
                    String message = user.in().type().name() + " uses an empty copy of the field " + name + cause;
                    String fix = "Use " + name + " only through a method, such as a getter.";
                    findings.put(new Problem(Rule.UnproxiedJob, at, message, fix).in(bean.file()));
                });
            }
        }
    }

    /** Returns the annotation without which the bean would have no proxy. */
    private Optional<String> causeOfProxy(Known bean) {
        List<Known> types = sources(bean);
        boolean isJob = types.stream().anyMatch(in -> has(in, "FencedJob"));
        if ((!isJob && types.stream().noneMatch(in -> has(in, "NonJobWriter")))
                || !Components.of(graph).contains(bean.type().qualifiedName())) {
            return Optional.empty();
        }
        List<Member> methods = types.stream().flatMap(Known::methods).toList();
        // The runtime makes no subclass of these.
        if (InvalidJobCheck.isFinalClass(bean)
                || methods.stream().anyMatch(InvalidJobCheck::isFinalInstanceMethod)
                || (!isJob && isSubclassedBySpring(bean))) {
            return Optional.empty();
        }
        // A transactional bean has a proxy anyway.
        if (methods.stream().map(new DeclaredTransactions(graph)::of).anyMatch(Optional::isPresent)) {
            return Optional.empty();
        }
        return Optional.of(isJob ? "FencedJob" : "NonJobWriter");
    }

    private boolean has(Known in, String annotation) {
        if (!graph.module().mentions().contains(in.file(), annotation)) {
            return false;
        }
        List<Annotation> all = new ArrayList<>();
        in.type().methods().forEach(method -> all.addAll(method.annotations()));
        graph.module()
                .withEnclosing(in)
                .forEach(outer -> all.addAll(outer.type().annotations()));
        return graph.module().names(in.file()).ours(all, annotation).isPresent();
    }

    private boolean isSubclassedBySpring(Known bean) {
        return bean.type().annotations().stream()
                .anyMatch(each -> (each.is("Configuration") || each.is("SpringBootApplication"))
                        && each.value("proxyBeanMethods")
                                .filter(value -> Trees.isLiteral(value, "false"))
                                .isEmpty());
    }

    /** Returns what happens to a method that a framework calls on the proxy, if it fails there. */
    private Optional<String> failure(Member method) {
        // A private job has a finding of its own.
        if (!method.method().isPrivate()
                || SourceText.hasModifier(method.in().file(), method.method().span(), "static")
                || new FencedJobMethods(graph).annotation(method).isPresent()) {
            return Optional.empty();
        }
        if (graph.methodAnnotations(method).anyMatch(REFUSED_IF_PRIVATE::contains)) {
            return Optional.of(" stops the application at startup");
        }
        boolean isCalledOnProxy = graph.methodAnnotations(method)
                .anyMatch(each -> RequestHandlers.isHandler(each)
                        || BackgroundWork.isListener(each)
                        || BackgroundWork.isSchedule(each)
                        || ThreadTransactions.declaresBean(each));
        return isCalledOnProxy && usesField(method) ? Optional.of(" finds its fields empty") : Optional.empty();
    }

    /** Private callees also run on the proxy. Any other call reaches the bean. */
    private boolean usesField(Member handler) {
        Worklist<Member> pending = Worklist.of(List.of(handler));
        for (Member next : pending) {
            TypedBody body = graph.body(next);
            for (Expression each : body.syntax().expressions()) {
                if (!Trees.nameOf(each).isEmpty()
                        && body.types()
                                .ownField(each)
                                .filter(ProxyMemberCheck::isEmptyInProxy)
                                .isPresent()) {
                    return true;
                }
            }
            for (Expression.Call call : body.syntax().calls()) {
                if (Trees.isItself(body.receiver(call))) {
                    body.targets(call).stream()
                            .filter(callee -> callee.method().isPrivate())
                            .forEach(pending::add);
                }
            }
        }
        return false;
    }

    private Optional<Member> userOfProxy(Known bean, KnownField field) {
        // In decompiled Kotlin, the call of a getter looks like the use of its field.
        if (field.in().file().isKotlin() || field.field().isPrivate() || !isEmptyInProxy(field)) {
            return Optional.empty();
        }
        for (Mention use : new Usages(graph.module()).accesses(field).toList()) {
            // The bean's own code, as in equals or an inner class, usually has the object itself.
            if (!(use.at() instanceof Expression.Select access)
                    || graph.module().withEnclosing(use.member().in()).stream()
                            .anyMatch(in -> in.isSame(bean) || in.isSame(field.in()))) {
                continue;
            }
            String type = graph.body(use.member()).type(access.target()).name();
            if (graph.module().isSubtype(bean.type().qualifiedName(), type)
                    && ProxyTracer.of(graph)
                            .withoutProxy(use.member(), access.target())
                            .isEmpty()) {
                return Optional.of(use.member());
            }
        }
        return Optional.empty();
    }

    /** The compiler copies a constant into the code that reads it. */
    private static boolean isEmptyInProxy(KnownField known) {
        String type = known.field().type();
        Expression value = known.field().initializer().orElse(null);
        boolean isConstant = known.field().isFinal()
                && type.matches("[a-z]+|(?:java\\.lang\\.)?String")
                && value != null
                && Trees.find(value, Expression.Call.class).findAny().isEmpty();
        return !isConstant
                && !known.isStatic()
                && !known.in().isInterface()
                && !known.in().isEnum()
                && !known.in().file().text().isEmpty();
    }

    private List<Known> sources(Known bean) {
        return graph.module().hierarchy(bean).stream()
                .filter(in -> !in.file().text().isEmpty())
                .toList();
    }
}
