package dev.fencing.code.checks;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.FrameworkCalls;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.cfg.Fixpoint;
import dev.fencing.code.entity.JobCode;
import dev.fencing.code.entity.JobCode.Entry;
import dev.fencing.code.entity.JobCode.Kind;
import dev.fencing.code.entity.JobMethods;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.entity.Roles;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.value.Callee;
import dev.fencing.rule.Rule;
import dev.fencing.table.FencedTable;
import dev.fencing.table.TableName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports job code that reaches a {@code @NonJobWriter}, through any number of calls and modules. */
public final class JobCalls {

    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final Roles roles;
    private final JobCode jobCode;
    private final MethodSummaries summaries;
    private final boolean isDeclared;
    private final Fixpoint<Member, Member> reached = new Fixpoint<>(this::writersReachedFrom);
    private final Fixpoint<Member, Boolean> writing = new Fixpoint<>(this::writes);

    public JobCalls(OrmAnalysis orm, MethodSummaries summaries) {
        this.orm = orm;
        this.graph = orm.graph();
        this.roles = new Roles(graph.module());
        this.jobCode = JobCode.of(graph.module());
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
            for (Expression.Call call : body.syntax().calls()) {
                entry(body, call)
                        .ifPresent(entry -> FrameworkCalls.of(graph).targets(body, call).stream()
                                // A private helper in the same class is checked as part of the transaction.
                                .flatMap(callee -> callee.method().isPrivate()
                                                && orm.scopes().isFenced(member, call)
                                        ? reachedByHelper(callee)
                                        : reached.get(callee).stream())
                                .min(Comparator.comparing(JobCalls::name))
                                .ifPresent(writer -> report(body, call, entry, writer, findings)));
            }
        }
    }

    private Optional<Entry> entry(TypedBody body, Expression.Call call) {
        Member member = body.member();
        return roles.isInExecution(body, call)
                        || (orm.isNeeded() && orm.scopes().opensTransactionFor(member, call))
                ? Optional.of(new Entry(Kind.DECLARED, member))
                : jobCode.of(member).or(() -> jobCode.at(body, call));
    }

    private void report(TypedBody body, Expression.Call call, Entry entry, Member writer, FileFindings findings) {
        TableName table =
                Collections.min(roles.nonJobTables(writer).keySet(), Comparator.comparing(TableName::toString));
        List<String> through = Stream.concat(
                        Stream.of(body.member()).filter(each -> !each.equals(entry.member())),
                        path(body, call, writer).stream())
                .map(JobCalls::name)
                .toList();
        String subject = switch (entry.kind()) {
            case DECLARED -> "Job code in ";
            case CLAIM_HOLDER -> "The holder of a claim in ";
            case SCHEDULED -> "The scheduled job in ";
            case LISTENER -> "The message listener in ";
            case LOOP -> "The background loop that begins in ";
        };
        findings.add(
                body.member(),
                Rule.UnfencedWrite,
                call.span(),
                table,
                subject + name(entry.member())
                        + (body.targets(call).contains(writer) && through.isEmpty() ? " calls" : " reaches")
                        + " the @NonJobWriter " + name(writer)
                        + (through.isEmpty() ? "" : " through " + String.join(" -> ", through))
                        + ", which does not check the claim.",
                fix(entry, jobCode.of(body.member()).isPresent(), table));
    }

    private String fix(Entry entry, boolean wholeMethod, TableName table) {
        if (entry.kind() == Kind.DECLARED || entry.kind() == Kind.CLAIM_HOLDER) {
            return "Call a @FencedWrite method instead.";
        }
        boolean needsToken = orm.entities().fenced(List.of(table)).stream().anyMatch(FencedTable::hasEpochColumn);
        return (wholeMethod
                        ? OrmMessages.annotateJob(entry.member(), graph)
                        : "Move one unit of the work to a @FencedJob method of another bean.")
                + " Call a @FencedWrite method instead of the writer"
                + (needsToken ? ", with the token of FencedTransactions.current()" : "")
                + ". If a stale run can do no harm, annotate "
                + name(entry.member()) + " itself with @NonJobWriter.";
    }

    /** Returns the methods between a call and a writer that it reaches, on a shortest path. */
    private List<Member> path(TypedBody body, Expression.Call call, Member writer) {
        Map<Member, Member> callers = new HashMap<>();
        List<Member> first = FrameworkCalls.of(graph).targets(body, call);
        first.forEach(callee -> callers.put(callee, callee));
        for (Deque<Member> pending = new ArrayDeque<>(first); !pending.isEmpty() && !callers.containsKey(writer); ) {
            Member next = pending.pop();
            if (next.method().isPrivate() || reached.get(next).contains(writer)) {
                callees(next)
                        .filter(callee -> callers.putIfAbsent(callee, next) == null)
                        .forEach(pending::add);
            }
        }
        Deque<Member> path = new ArrayDeque<>();
        for (Member step = writer; !callers.getOrDefault(step, step).equals(step); ) {
            step = callers.getOrDefault(step, step);
            path.push(step);
        }
        return List.copyOf(path);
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
                .flatMap(call -> FrameworkCalls.of(graph).targets(body, call).stream())
                .filter(callee -> !new JobMethods(graph).isJob(callee));
    }

    private boolean runsWrite(Member member) {
        return summaries.body(graph.module().methods().callee(member.in(), member.method())).stream()
                .anyMatch(body -> body.uses().stream()
                        .anyMatch(use -> body.executions().stream().noneMatch(run -> run.contains(use.at()))
                                && (use.generated().isEmpty() || !orm.isNeeded())
                                && (summaries.sql().areFenced(use)
                                        || summaries.sql().writes(body, use))));
    }

    private boolean callsOtherModule(List<MethodState> bodies) {
        return bodies.stream()
                .flatMap(body -> body.calls().values().stream())
                .flatMap(site -> site.callee().stream())
                .map(Callee::owner)
                .anyMatch(owner -> graph.module().type(owner).isEmpty() && graph.isApplication(owner));
    }

    static String name(Member member) {
        String method = member.field().map(Field::name).orElse(member.method().name());
        return member.in().type().name() + (method.equals(BodySyntax.CONSTRUCTOR) ? "" : "." + method);
    }
}
