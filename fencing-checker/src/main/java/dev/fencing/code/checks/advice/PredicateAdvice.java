package dev.fencing.code.checks.advice;

import dev.fencing.budget.Budget;
import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.checks.file.MethodWrites;
import dev.fencing.code.execution.FencedJobMethods;
import dev.fencing.code.execution.Links;
import dev.fencing.code.execution.Roles;
import dev.fencing.code.library.CallbackUse;
import dev.fencing.code.models.mapping.Attribute;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.models.mapping.FencedEntities;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.types.Usages;
import dev.fencing.code.value.Callee;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Fix;
import dev.fencing.rule.Rule;
import dev.fencing.rule.check.RowOfStatement;
import dev.fencing.rule.fix.Repeats;
import dev.fencing.rule.message.Messages;
import dev.fencing.table.Declarations;
import dev.fencing.table.FencedTable;
import dev.fencing.write.Write;
import dev.fencing.write.Writes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps a healthy job working under the fixes for the epoch predicate. "Stop after 0 rows" would stop a delete that
 * rightly finds nothing, and a strict comparison would refuse a job's second write of a row.
 */
public final class PredicateAdvice {

    private static final Set<Rule> OF_COUNTS =
            Set.of(Rule.FencedResultIgnored, Rule.FencedOutSwallowed, Rule.WorkAfterRejection);

    private record Written(FencedTable table, Write write) {}

    private final CallGraph graph;
    private final Declarations declarations;
    private final MethodWrites writes;
    private final Map<Member, List<Written>> own = new HashMap<>();
    private final Map<Member, List<Written>> reached = new HashMap<>();

    public PredicateAdvice(CallGraph graph, Declarations declarations, MethodWrites writes) {
        this.graph = graph;
        this.declarations = declarations;
        this.writes = writes;
    }

    public Finding apply(Finding finding, Member member) {
        if (declarations.fenced().stream().noneMatch(FencedTable::hasEpochColumn)) {
            return finding;
        }
        return Budget.separately(() ->
                        OF_COUNTS.contains(finding.rule()) ? ofCount(finding, member) : ofStatement(finding, member))
                .orElse(finding);
    }

    private Finding ofCount(Finding finding, Member member) {
        Stream<Written> all = member.hasBody()
                ? graph.body(member).syntax().calls().stream()
                        .filter(call -> call.span().end() == finding.end())
                        .flatMap(call -> writtenBy(member, call))
                : own(member).stream();
        List<Written> counted =
                all.filter(each -> !Writes.onlyInserts(each.write())).toList();
        for (Written each : counted) {
            if (mayFindNothing(each)) {
                return finding.advising("Here 0 rows can be right, so the count shows no refusal. Remove the predicate,"
                        + " and declare "
                        + Messages.otherFence(each.table().name().toString())
                        + ", if that table is in the job's database.");
            }
        }
        return counted.isEmpty()
                ? finding
                : finding.advising(finding.fix().text() + " A missing row then stops the job too.");
    }

    /** Whether a statement deletes, or selects its rows by something else than their key. */
    private boolean mayFindNothing(Written written) {
        if (written.write() instanceof Write.Insert insert) {
            return insert.source() instanceof Write.Source.Query;
        }
        if (!(written.write() instanceof Write.Update update)) {
            // Even a delete by the key finds nothing in the first run of a job that then inserts the row.
            return written.write() instanceof Write.Delete;
        }
        Set<String> columns = new HashSet<>(
                RowOfStatement.of(update).map(rows -> rows.values().keySet()).orElse(Set.of()));
        update.assignments().forEach(each -> columns.remove(each.column()));
        FencedEntities entities = new FencedEntities(graph.module(), declarations);
        List<Attribute> key = entities.all().stream()
                .filter(entity -> entities.fenced(entity.rows()).contains(written.table()))
                .flatMap(entity -> entities.attributes(entity).stream())
                .filter(each -> each.annotation("Id").isPresent())
                .toList();
        if (key.isEmpty()) {
            return columns.isEmpty();
        }
        return !key.stream()
                .allMatch(each -> Stream.of(
                                each.name(), Entities.of(graph.module()).column(each.owner(), each.name()))
                        .anyMatch(name -> columns.contains(name.toLowerCase(Locale.ROOT))));
    }

    private Finding ofStatement(Finding finding, Member member) {
        boolean addsPredicate = finding.rule() == Rule.MissingEpochPredicate
                || finding.rule() == Rule.EpochNotAdvanced
                || (finding.rule() == Rule.UnfencedWrite
                        && finding.paths().isEmpty()
                        && finding.fix().parts().size() > 1);
        FencedTable table = finding.table()
                .map(Names::table)
                .flatMap(declarations::fenced)
                .filter(Repeats::areRefusedBy)
                .orElse(null);
        if (!addsPredicate
                || table == null
                || finding.fix().partFor(Fix.Caller.REPEATING_JOB).isPresent()) {
            return finding;
        }
        Stream<Member> writers = member.field()
                .map(constant -> new Usages(graph.module())
                        .accesses(new ProgramIndex.KnownField(member.in(), constant))
                        .map(use -> use.member()))
                .orElseGet(() -> Stream.of(member));
        // Each call of a fenced job has a new epoch.
        Set<Member> callers = Links.of(graph).above(writers, each -> !new FencedJobMethods(graph).isJob(each));
        boolean repeats = callers.stream().anyMatch(new Roles(graph.module())::isJob)
                && callers.stream()
                        .filter(each -> !Initiators.of(graph).areOnly(Initiators.Kind.REQUEST, each))
                        .anyMatch(each -> mayWriteTwice(each, table));
        return repeats
                ? finding.withFix(finding.fixKind(), finding.fix().and(Fix.Caller.REPEATING_JOB, Messages.REENTRANT))
                : finding;
    }

    /** Whether a method compares the epoch after another write of the table, or in a loop in which a key may repeat. */
    private boolean mayWriteTwice(Member member, FencedTable table) {
        boolean hasStamped = false;
        for (Expression.Call call : graph.body(member).syntax().calls()) {
            List<Written> here = writtenBy(member, call)
                    .filter(each -> each.table().equals(table))
                    .toList();
            boolean stamps = here.stream().anyMatch(each -> !(each.write() instanceof Write.Delete));
            boolean compares = here.stream().anyMatch(each -> !Writes.onlyInserts(each.write()));
            if (compares && (hasStamped || (stamps && isRepeated(member, call)))) {
                return true;
            }
            hasStamped |= stamps;
        }
        return false;
    }

    private boolean isRepeated(Member member, Expression.Call call) {
        TypedBody body = graph.body(member);
        BodySyntax syntax = body.syntax();
        Stream<Span> callbacks = syntax.enclosingClosures(call)
                .filter(closure -> syntax.consumer(closure)
                        .filter(each -> CallbackUse.runsOnce(each.name()))
                        .isEmpty())
                .map(Expression::span);
        Set<Span> overJobs = evaluated(member).map(MethodState::claimLoops).orElse(Set.of());
        return (body.targets(call).isEmpty()
                        && call.name().toLowerCase(Locale.ROOT).contains("batch"))
                || Stream.concat(syntax.nodes(Statement.Loop.class).map(Statement.Loop::span), callbacks)
                        .anyMatch(loop -> loop.contains(call.span()) && !overJobs.contains(loop));
    }

    private Stream<Written> writtenBy(Member member, Expression.Call call) {
        Stream<MethodWrites.Found> direct = own(member).isEmpty()
                ? Stream.empty()
                : evaluated(member).stream()
                        .flatMap(body -> body.executedBy(call).stream())
                        .flatMap(each -> writes.in(each.use()));
        return Stream.concat(
                withPredicate(direct),
                graph.body(member).targets(call).stream().flatMap(callee -> reached(callee).stream()));
    }

    private List<Written> reached(Member method) {
        return reached.computeIfAbsent(
                method,
                key -> Links.of(graph).below(List.of(method)).stream()
                        .flatMap(each -> own(each).stream())
                        .toList());
    }

    private List<Written> own(Member method) {
        Callee callee = graph.module().methods().callee(method);
        return own.computeIfAbsent(
                method,
                key -> MethodWrites.mayHaveStatements(graph.body(method))
                        ? withPredicate(writes.in(callee)).toList()
                        : List.of());
    }

    private Stream<Written> withPredicate(Stream<MethodWrites.Found> all) {
        return all.flatMap(found -> found.tables().stream()
                .flatMap(name -> declarations.fenced(name).stream())
                .filter(FencedTable::hasEpochColumn)
                .map(table -> new Written(table, found.write())));
    }

    private Optional<MethodState> evaluated(Member method) {
        return writes.summaries().body(graph.module().methods().callee(method));
    }
}
