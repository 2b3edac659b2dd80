package dev.fencing.java.checks.paths;

import dev.fencing.finding.CallPaths.Job;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.paths.CodeSummaryBuilder;
import dev.fencing.java.jobs.paths.CodeTokens;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Names jobs for a baseline. A job is a method with its parameter types, or a task that a method registers. */
final class JobNames {

    private final CallGraph graph;
    private final Map<Member, Job> methods = new HashMap<>();
    private @Nullable List<Job> fenced;

    JobNames(CallGraph graph) {
        this.graph = graph;
    }

    /** Returns the jobs that run some code of the member in which their paths begin. */
    List<Job> at(Member member, Expression code) {
        TypedBody body = graph.body(member);
        JobCode jobCode = JobCode.of(graph.module());
        if (jobCode.at(body, code).isEmpty()) {
            return List.of(methods.computeIfAbsent(member, this::ofMethod));
        }
        List<Job> tasks = jobCode.registrations(body, code).stream()
                .map(call -> registered(member, call, code))
                .toList();
        Job own = methods.computeIfAbsent(member, this::ofMethod);
        // The task of a thread has no schedule, so only its position tells it from a second one.
        Optional<Expression> task = body.syntax().enclosingClosures(code).reduce((inner, outer) -> outer);
        return !tasks.isEmpty()
                ? tasks
                : List.of(task.filter(any -> jobCode.calledAs(member).isEmpty())
                        .map(each ->
                                new Job(own.name(), own.evidence(), each.span().start(), false, own.fenced()))
                        .orElse(own));
    }

    private List<Job> fenced() {
        if (fenced == null) {
            fenced = graph.members()
                    .filter(each -> graph.module()
                            .names(each.in().file())
                            .has(each.method().annotations(), "FencedJob"))
                    .map(each -> ofMethod(each, List.of()))
                    .toList();
        }
        return fenced;
    }

    private static boolean hasNoOverload(Member member) {
        return member.in().type().methods().stream()
                        .filter(each -> each.name().equals(member.method().name()))
                        .count()
                <= 1;
    }

    private Job ofMethod(Member member) {
        return ofMethod(member, fenced());
    }

    private Job ofMethod(Member member, List<Job> others) {
        List<Annotation> triggers = member.method().annotations().stream()
                // ShedLock's annotation shows that a method is a job, but does not start it.
                .filter(each -> !each.values().isEmpty()
                        && !each.type().endsWith("Lock")
                        && (BackgroundWork.isSchedule(Names.simple(each.type()))
                                || BackgroundWork.isListener(Names.simple(each.type()))))
                .toList();
        return new Job(
                member.method().parameters().stream()
                        .map(each -> Names.simple(each.type().replace("[]", "")))
                        .collect(Collectors.joining(", ", CodeSummaryBuilder.name(member) + "(", ")")),
                CodeTokens.of(graph, member, triggers.isEmpty() ? List.of(member.method()) : triggers),
                member.method().span().start(),
                hasNoOverload(member),
                others);
    }

    /** A task has no name, so the hash of its schedule stands for one. Its code is the evidence if that changes. */
    private Job registered(Member member, Expression.Call call, Expression code) {
        TypedBody body = graph.body(member);
        Map<Boolean, List<Expression>> arguments = call.arguments().stream()
                .collect(Collectors.partitioningBy(each -> body.syntax()
                        .ingredients(each)
                        .anyMatch(part -> part.span().equals(code.span()))));
        return new Job(
                CodeSummaryBuilder.name(member) + "/" + call.name() + "#"
                        + CodeTokens.of(graph, member, arguments.getOrDefault(false, List.of()))
                                .substring(0, 6),
                CodeTokens.of(
                        graph,
                        member,
                        List.of(body.syntax().enclosingClosure(code).orElse(code))),
                call.span().end(),
                hasNoOverload(member)
                        && body.syntax()
                                        .nodes(Expression.Call.class)
                                        .filter(each -> each.name().equals(call.name()))
                                        .count()
                                == 1,
                fenced());
    }
}
