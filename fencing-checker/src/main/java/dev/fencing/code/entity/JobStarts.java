package dev.fencing.code.entity;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.FrameworkCalls;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.cfg.Fixpoint;
import dev.fencing.code.entity.Placements.Placement;
import dev.fencing.code.library.BackgroundWork;
import dev.fencing.code.library.ThreadTransactions;
import dev.fencing.code.library.Transactions;
import dev.fencing.code.models.mapping.Attribute;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the calls that start a job while a transaction is open, which the runtime refuses. */
public final class JobStarts {

    /** What has opened the transaction in which a call runs. */
    public enum Opener {
        METHOD_ANNOTATION,
        CLASS_ANNOTATION,
        TEMPLATE,
        JOB
    }

    /** A {@code @FencedJob} method, or a member with a call of the runtime, which is named by {@code call}. */
    public record Start(Member member, Optional<String> call) {}

    private record Declared(Opener opener, Annotation annotation) {}

    private final CallGraph graph;
    private final JobMethods jobs;
    private final Placements placements;
    private final Fixpoint<Member, Start> started = new Fixpoint<>(this::inCallersTransaction);

    public JobStarts(CallGraph graph) {
        this.graph = graph;
        this.jobs = new JobMethods(graph);
        this.placements = Placements.of(graph);
    }

    /** Returns what opens a transaction around a call in the same member. */
    public Optional<Opener> opener(TypedBody body, Expression.Call call) {
        Member member = body.member();
        Set<Placement> places = placements.of(member, call);
        if (places.contains(Placement.FENCED)) {
            return Optional.of(Opener.JOB);
        } else if (isInTemplate(body, call)) {
            return Optional.of(Opener.TEMPLATE);
        } else if (!places.contains(Placement.INLINE) && !places.contains(Placement.SEPARATE)) {
            return Optional.empty();
        }
        return jobs.isJob(member)
                ? Optional.of(Opener.JOB)
                : declared(member).filter(each -> opens(each.annotation())).map(Declared::opener);
    }

    /** Returns a job that a call starts on its own thread, itself or through its callees. */
    public Optional<Start> by(TypedBody body, Expression.Call call) {
        return all(body, call)
                .min(Comparator.comparing((Start start) -> start.member().className())
                        .thenComparing(start -> start.member().method().name())
                        .thenComparing(start -> start.call().orElse("")));
    }

    private Stream<Start> all(TypedBody body, Expression.Call call) {
        if (ThreadTransactions.needsNoTransaction(body.owner(call), call.name())) {
            return Stream.of(new Start(body.member(), Optional.of(call.name())));
        }
        boolean proxied = !Trees.isItself(body.receiver(call));
        return FrameworkCalls.of(graph).inPlace(body, call).stream().flatMap(callee -> {
            if (proxied && isAsynchronous(callee)) {
                return Stream.empty();
            } else if (jobs.annotation(callee).isPresent()) {
                return jobs.withoutProxy(body.member(), body.receiver(call)).isPresent()
                        ? Stream.empty()
                        : Stream.of(new Start(callee, Optional.empty()));
            }
            // A callee that opens a transaction is reported itself, and a proxy may suspend the caller's.
            return declared(callee)
                            .filter(each -> opens(each.annotation())
                                    || (proxied && propagates(each.annotation(), "NOT_SUPPORTED")))
                            .isPresent()
                    ? Stream.empty()
                    : started.get(callee).stream();
        });
    }

    private Set<Start> inCallersTransaction(Member member) {
        TypedBody body = graph.body(member);
        return body.syntax().calls().stream()
                .filter(call -> !isInTemplate(body, call)
                        && placements.of(member, call).stream()
                                .anyMatch(each -> each == Placement.INLINE || each == Placement.SEPARATE))
                .flatMap(call -> all(body, call))
                .collect(Collectors.toSet());
    }

    private boolean isInTemplate(TypedBody body, Expression code) {
        return body.syntax()
                .enclosingClosure(code)
                .filter(closure -> body.syntax()
                        .consumer(closure)
                        .filter(call -> Transactions.bindsToThread(body.owner(call), call.name())
                                || (placements.runsInPlace(body, call) && isInTemplate(body, call)))
                        .isPresent())
                .isPresent();
    }

    private boolean isAsynchronous(Member member) {
        return graph.annotations(member).stream()
                .anyMatch(each -> BackgroundWork.isAsynchronous(Names.simple(each.type())));
    }

    /** Returns the nearest {@code @Transactional}. As in Spring, those on methods come before those on classes. */
    private Optional<Declared> declared(Member member) {
        if (member.method().isFinal() || member.method().name().equals("<init>")) {
            return Optional.empty();
        }
        Stream<Declared> methods = Stream.concat(Stream.of(member), graph.overridden(member))
                .flatMap(each -> each.method().annotations().stream()
                        .flatMap(annotation -> graph.withMetaAnnotations(each.in(), annotation)))
                .map(each -> new Declared(Opener.METHOD_ANNOTATION, each));
        Stream<Declared> classes = graph.module().withSupertypes(member.className()).stream()
                .filter(graph::isApplication)
                .flatMap(type -> graph.module().signature(type).stream())
                .flatMap(in -> in.type().annotations().stream().flatMap(each -> graph.withMetaAnnotations(in, each)))
                .map(each -> new Declared(Opener.CLASS_ANNOTATION, each));
        return Stream.concat(methods, classes)
                .filter(each -> each.annotation().is(Transactions.ANNOTATION))
                .findFirst();
    }

    private static boolean opens(Annotation transactional) {
        return transactional.values().keySet().stream()
                .flatMap(element -> Attribute.constants(transactional, element).stream())
                .allMatch(Transactions::isRequiredBy);
    }

    private static boolean propagates(Annotation transactional, String propagation) {
        return transactional.values().keySet().stream()
                .anyMatch(element -> Attribute.constants(transactional, element).contains(propagation));
    }
}
