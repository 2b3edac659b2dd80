package dev.fencing.code.checks.claims;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.checks.advice.Initiators;
import dev.fencing.code.checks.advice.PathMessages;
import dev.fencing.code.checks.advice.RequestAdvice;
import dev.fencing.code.checks.file.DeclaredSql;
import dev.fencing.code.commit.program.TransactionModel;
import dev.fencing.code.execution.JobCode;
import dev.fencing.code.execution.Roles;
import dev.fencing.code.resolve.EpochTypes;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.Finding;
import dev.fencing.rule.FixKind;
import dev.fencing.rule.Rule;
import dev.fencing.rule.message.CallerFixes;
import dev.fencing.rule.result.Results;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.Declarations;
import dev.fencing.table.FencedTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Completes the fix of a finding with what only the Java code shows: who runs the statement, and where an annotation is
 * missing.
 */
public final class EpochAdvice {

    private static final Set<Rule> NEED_CHECK =
            Set.of(Rule.UnfencedWrite, Rule.UnfencedInsert, Rule.UnfencedAcknowledgement);

    private final CallGraph graph;
    private final Declarations declarations;
    private final TransactionModel transactions;
    private final EpochOperands operands;
    private final RequestAdvice requests;
    private final Map<Member, List<EpochOperands.Operand>> compared = new HashMap<>();

    public EpochAdvice(
            DeclaredSql sql, Declarations declarations, MethodSummaries summaries, TransactionModel transactions) {
        this.graph = CallGraph.of(sql.module());
        this.declarations = declarations;
        this.transactions = transactions;
        this.requests = new RequestAdvice(graph, declarations);
        this.operands = new EpochOperands(
                sql,
                summaries,
                Stream.concat(
                        declarations.claims().stream().map(ClaimTable::epochColumn),
                        declarations.fenced().stream()
                                .filter(FencedTable::hasEpochColumn)
                                .map(FencedTable::epochColumn)));
    }

    public CheckResult apply(SourceFile file, CheckResult result) {
        return Results.map(
                result,
                finding -> graph.positions(file)
                        .innermost(new Span(finding.start(), finding.start()))
                        .map(member -> requests.apply(finding, member).orElseGet(() -> apply(finding, member)))
                        .orElse(finding));
    }

    /** Completes a finding about the statement that a mapper file has under an id. */
    public Finding apply(Finding finding, String statement) {
        List<Member> methods = graph.declared(Names.parent(statement), Names.simple(statement));
        return methods.size() == 1 ? apply(finding, methods.get(0)) : finding;
    }

    private Finding apply(Finding finding, Member member) {
        Optional<FencedTable> table = finding.table().flatMap(name -> declarations.fenced(Names.table(name)));
        if (finding.rule() == Rule.EpochNotFromClaim && finding.fixKind() == FixKind.TAKE_EPOCH) {
            List<EpochOperands.Operand> values = operands.expressionAt(member, new Span(finding.start(), finding.end()))
                    .filter(each -> finding.table().isEmpty())
                    .<List<EpochOperands.Operand>>map(each -> List.of(new EpochOperands.InBody(each)))
                    .orElseGet(() -> comparedIn(member));
            return marks(values)
                    .map(marks -> finding.advising("If that is the claim's epoch, " + marks + "\nOtherwise: "
                            + finding.remedy().orElse("")))
                    .orElseGet(() -> withReturnedEpoch(finding));
        } else if (table.filter(FencedTable::hasEpochColumn).isPresent()) {
            return withFencedWrite(finding, member, table.get());
        } else if (!NEED_CHECK.contains(finding.rule())
                || declarations.claims().isEmpty()
                || Initiators.of(graph).areOnly(Initiators.Kind.REQUEST, member)) {
            return forCallers(finding, member);
        }
        Finding fitted = forCallers(finding, member);
        Set<Member> methods = transactions.inTransactionOf(member);
        List<String> steps = new ArrayList<>();
        table.ifPresent(written -> methods.stream()
                .filter(each -> transactions.checksInOwnWrite(each, written.name())
                        && new Roles(graph.module()).fencedWrite(each).isEmpty())
                .forEach(each -> steps.add(annotate(each, written)
                        + ", because only then does the claim check inside its statement count.")));
        marks(methods.stream().flatMap(each -> comparedIn(each).stream()).toList())
                .ifPresent(marks ->
                        steps.add("A comparison counts as a claim check only if its epoch is marked, so " + marks));
        return steps.isEmpty()
                ? fitted
                : fitted.advising(String.join("\n", steps) + "\nIf that is not enough: "
                        + fitted.remedy().orElse(""));
    }

    /** A job that was selected before such a claim has the old epoch, and the claim returns no other. */
    private Finding withReturnedEpoch(Finding finding) {
        EpochTypes types = EpochTypes.of(graph.module());
        List<Member> claims = types.claimMethods();
        return claims.isEmpty() || types.hasTickets() || !claims.stream().allMatch(EpochTypes::returnsAtMostCount)
                ? finding
                : finding.advising(
                        PathMessages.name(claims.get(0))
                                + " does not return the epoch. Call it from a new method with @ClaimStatement, in a transaction. If it has changed all its rows,"
                                + " read each job again by its key, and return those. Let the worker call that method, and pass on its result.");
    }

    private static String annotate(Member method, FencedTable table) {
        return "Annotate " + PathMessages.name(method) + " with @FencedWrite(\"" + table.name() + "\")";
    }

    /** A method that already binds an epoch needs no other method to move its statement into. */
    private Finding withFencedWrite(Finding finding, Member member, FencedTable table) {
        if (finding.rule() != Rule.UnfencedWrite
                || finding.fixKind() != FixKind.TAKE_EPOCH
                || table.repository().isPresent()
                || comparedIn(member).isEmpty()) {
            return finding;
        }
        return finding.advising(annotate(member, table)
                + marks(comparedIn(member)).map(marks -> ", and " + marks).orElse("."));
    }

    private List<EpochOperands.Operand> comparedIn(Member member) {
        return compared.computeIfAbsent(member, operands::in);
    }

    private Optional<String> marks(List<EpochOperands.Operand> values) {
        return Optional.of(UnmarkedEpochs.behind(graph, values))
                .filter(places -> !places.isEmpty())
                .map(places -> "put @FencingEpoch on " + String.join(", and on ", places) + ".");
    }

    private Finding forCallers(Finding finding, Member member) {
        Optional<CallerFixes> both = CallerFixes.of(finding);
        if (both.isEmpty()) {
            return finding;
        }
        Set<Initiators.Kind> initiators = Initiators.of(graph).of(member);
        if (initiators.equals(Set.of(Initiators.Kind.REQUEST))) {
            return finding.saying(
                    finding.message(),
                    Initiators.ONLY_REQUESTS + "Annotate " + PathMessages.name(member) + " with "
                            + both.get().ofOperator());
        } else if (!initiators.contains(Initiators.Kind.WORKER)) {
            return finding;
        }
        String value = finding.table()
                        .flatMap(name -> declarations.claim(Names.table(name)))
                        .filter(ClaimTable::hasTicket)
                        .isPresent()
                ? "ticket"
                : "epoch";
        boolean hasEpoch = JobCode.of(graph.module()).hasClaim(member);
        return finding.advising(both.get().ofWorker() + "\n-- "
                + (hasEpoch
                        ? "Bind the claim's " + value + ". "
                        : "Pass the claim's " + value + " to " + PathMessages.name(member)
                                + ", in a parameter or record component with @FencingEpoch. ")
                + "If anything else depends on this write, throw when it changes no row."
                + (initiators.contains(Initiators.Kind.REQUEST)
                        ? "\n-- Web requests run it too, and have no claim. Give them a copy, in a method with "
                                + both.get().ofOperator()
                        : ""));
    }
}
