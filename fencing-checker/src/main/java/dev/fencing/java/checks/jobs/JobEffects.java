package dev.fencing.java.checks.jobs;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.jobs.execution.EffectCalls;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Expression;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists the requests, messages and mail that jobs send, which no fence can stop. */
public record JobEffects(CallGraph graph) {

    /**
     * A call with an effect outside the database.
     *
     * @param call the method that has the effect, such as {@code JavaMailSender.send}
     * @param caller the method that contains the call
     */
    public record Effect(String path, int line, String call, String caller) {}

    /** The calls of a member that run in a job. */
    private record Part(Member member, Predicate<Expression.Call> calls) {}

    /** Returns the effects that code under a lease reaches, in source order. */
    public static List<Effect> in(ProgramIndex module) {
        return new JobEffects(CallGraph.of(module)).all();
    }

    private List<Effect> all() {
        Set<Effect> effects = new HashSet<>();
        Set<Member> seen = new HashSet<>();
        Deque<Part> pending = new ArrayDeque<>();
        graph.inFilesWith("dev.fencing.")
                .forEach(member -> pending.add(new Part(member, call -> isUnderLease(member, call))));
        while (!pending.isEmpty()) {
            Part part = pending.pop();
            // The list is advice, so a method that is too large to analyse is only left out.
            new Budget().attempt(() -> {
                effects.addAll(effectsIn(part).toList());
                Links.of(graph).from(part.member()).stream()
                        .filter(link -> part.calls().test(link.call()))
                        .map(Links.Link::callee)
                        .filter(callee -> !callee.isCompiled() && seen.add(callee))
                        .forEach(callee -> pending.add(new Part(callee, call -> true)));
            });
        }
        return effects.stream()
                .sorted(Comparator.comparing(Effect::path)
                        .thenComparingInt(Effect::line)
                        .thenComparing(Effect::call))
                .toList();
    }

    private boolean isUnderLease(Member member, Expression.Call call) {
        JobCode jobs = JobCode.of(graph.module());
        return Stream.concat(jobs.of(member).stream(), jobs.at(graph.body(member), call).stream())
                .anyMatch(kind -> kind == JobCode.Kind.DECLARED || kind == JobCode.Kind.CLAIM_HOLDER);
    }

    private Stream<Effect> effectsIn(Part part) {
        Member member = part.member();
        TypedBody body = graph.body(member);
        String text = member.in().file().text();
        return body.syntax().calls().stream()
                .filter(call -> EffectCalls.sends(body, call) && part.calls().test(call))
                .map(call -> new Effect(
                        member.in().file().path(),
                        1
                                + (int) text.chars()
                                        .limit(call.span().start())
                                        .filter(c -> c == '\n')
                                        .count(),
                        EffectCalls.name(body.owner(call), call.name()),
                        EffectCalls.name(member.className(), member.method().name())));
    }
}
