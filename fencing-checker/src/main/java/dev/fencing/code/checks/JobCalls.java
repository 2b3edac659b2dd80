package dev.fencing.code.checks;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.FrameworkCalls;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.cfg.Fixpoint;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.entity.Roles;
import dev.fencing.code.library.ThreadTransactions;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.value.Callee;
import dev.fencing.rule.Rule;
import dev.fencing.table.TableName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports job code that reaches a {@code @NonJobWriter}, through any number of calls and modules. */
public final class JobCalls {

    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final Roles roles;
    private final MethodSummaries summaries;
    private final boolean isDeclared;
    private final Fixpoint<Member, Member> reached = new Fixpoint<>(this::writersReachedFrom);
    private final Fixpoint<Member, Boolean> writing = new Fixpoint<>(this::writes);

    public JobCalls(OrmAnalysis orm, MethodSummaries summaries) {
        this.orm = orm;
        this.graph = orm.graph();
        this.roles = new Roles(graph.module());
        this.summaries = summaries;
        this.isDeclared =
                graph.module().files().stream().anyMatch(file -> file.text().contains("NonJobWriter"));
    }

    /** Whether files without SQL must be checked too. */
    public boolean isNeeded() {
        return isDeclared || orm.isNeeded();
    }

    public void check(SourceFile file, List<MethodState> bodies, FileFindings findings) {
        if (!isNeeded() && !(file.text().contains("dev.fencing.") && callsOtherModule(bodies))) {
            return;
        }
        for (Member member : graph.members(file)) {
            TypedBody body = graph.body(member);
            boolean job = roles.isJob(member);
            for (Expression.Call call : body.syntax().calls()) {
                if (job
                        || isScheduledCallback(body, call)
                        || roles.isInExecution(body, call)
                        || (orm.isNeeded() && orm.scopes().opensTransactionFor(member, call))) {
                    FrameworkCalls.of(graph).targets(body, call).stream()
                            // A private helper in the same class is checked as part of the transaction.
                            .flatMap(callee ->
                                    callee.method().isPrivate() && orm.scopes().isFenced(member, call)
                                            ? reachedByHelper(callee)
                                            : reached.get(callee).stream())
                            .min(Comparator.comparing(JobCalls::name))
                            .ifPresent(writer -> findings.add(
                                    member,
                                    Rule.UnfencedWrite,
                                    call.span(),
                                    Collections.min(
                                            roles.nonJobTables(writer).keySet(),
                                            Comparator.comparing(TableName::toString)),
                                    "Job code " + (body.targets(call).contains(writer) ? "calls" : "reaches")
                                            + " the @NonJobWriter " + name(writer)
                                            + ", which does not check the claim.",
                                    "Call a @FencedWrite method instead."));
                }
            }
        }
    }

    private Stream<Member> reachedByHelper(Member helper) {
        Set<Member> visited = new HashSet<>(Set.of(helper));
        List<Member> writers = new ArrayList<>();
        for (Deque<Member> pending = new ArrayDeque<>(visited); !pending.isEmpty(); ) {
            Member next = pending.pop();
            TypedBody body = graph.body(next);
            if (next.method().isPrivate()
                    && !roles.isJob(next)
                    && !runsWrite(next)
                    && body.syntax().calls().stream()
                            .allMatch(call -> orm.scopes().runsInCallersTransaction(next, call))) {
                callees(next).filter(visited::add).forEach(pending::add);
            } else {
                writers.addAll(reached.get(next));
            }
        }
        return writers.stream();
    }

    private Set<Member> writersReachedFrom(Member member) {
        if (!roles.nonJobTables(member).isEmpty()) {
            return writing.get(member).isEmpty() ? Set.of() : Set.of(member);
        }
        // Job code is checked where it is declared.
        return roles.isJob(member)
                ? Set.of()
                : callees(member)
                        .flatMap(callee -> reached.get(callee).stream())
                        .collect(Collectors.toSet());
    }

    private Set<Boolean> writes(Member member) {
        boolean writes = member.method().annotations().stream().anyMatch(each -> each.is("NonJobWriter"))
                || orm.writes(member)
                || (member.method().body().isEmpty()
                        ? !roles.nonJobTables(member).isEmpty()
                        : runsWrite(member))
                || callees(member).map(writing::get).toList().contains(Set.of(true));
        return writes ? Set.of(true) : Set.of();
    }

    private Stream<Member> callees(Member member) {
        TypedBody body = graph.body(member);
        return body.syntax().calls().stream()
                .filter(call -> !roles.isInExecution(body, call))
                .flatMap(call -> FrameworkCalls.of(graph).targets(body, call).stream());
    }

    private boolean runsWrite(Member member) {
        return summaries.body(graph.module().methods().callee(member.in(), member.method())).stream()
                .anyMatch(body -> body.uses().stream()
                        .anyMatch(use -> body.executions().stream().noneMatch(run -> run.contains(use.at()))
                                && (use.generated().isEmpty() || !orm.isNeeded())
                                && (summaries.sql().areFenced(use)
                                        || summaries.sql().writes(body, use))));
    }

    private boolean isScheduledCallback(TypedBody body, Expression code) {
        return (code instanceof Expression.Call call && schedules(body, call))
                || body.syntax()
                        .enclosingClosure(code)
                        .filter(closure -> isScheduledCallback(body, closure)
                                || body.syntax()
                                        .consumer(closure)
                                        .filter(call -> schedules(body, call))
                                        .isPresent())
                        .isPresent();
    }

    private static boolean schedules(TypedBody body, Expression.Call call) {
        return body.member().method().annotations().stream().noneMatch(each -> each.is("NonJobWriter"))
                && body.targets(call).isEmpty()
                && body.syntax()
                        .chain(call)
                        .anyMatch(each -> each instanceof Expression.Call step
                                && ThreadTransactions.schedules(body.owner(step), step.name()));
    }

    private boolean callsOtherModule(List<MethodState> bodies) {
        return bodies.stream()
                .flatMap(body -> body.calls().values().stream())
                .flatMap(site -> site.callee().stream())
                .map(Callee::owner)
                .anyMatch(owner -> graph.module().type(owner).isEmpty() && graph.isApplication(owner));
    }

    private static String name(Member member) {
        return member.in().type().name() + "." + member.method().name();
    }
}
