package dev.fencing.java.reporting.fixes;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the values that a method compares with an epoch column, and where they lack {@code @FencingEpoch}. */
public final class ComparedEpochs {

    private final CallGraph graph;
    private final EpochOperands operands;
    private final Map<Member, List<EpochOperands.Operand>> compared = new HashMap<>();

    public ComparedEpochs(DeclaredSql sql, Declarations declarations, MethodSummaries summaries) {
        this.graph = CallGraph.of(sql.module());
        this.operands = new EpochOperands(
                sql,
                summaries,
                Stream.concat(
                        declarations.claims().stream().map(ClaimTable::epochColumn),
                        declarations.fenced().stream()
                                .filter(FencedTable::hasEpochColumn)
                                .map(FencedTable::epochColumn)));
    }

    public List<EpochOperands.Operand> in(Member member) {
        return compared.computeIfAbsent(member, operands::in);
    }

    /** Returns the value at a finding, or else those that its statement compares. */
    public List<EpochOperands.Operand> at(Finding finding, Member member) {
        return operands.expressionAt(member, new Span(finding.start(), finding.end()))
                .filter(each -> finding.table().isEmpty())
                .<List<EpochOperands.Operand>>map(each -> List.of(new EpochOperands.InBody(each)))
                .orElseGet(() -> in(member));
    }

    /** Returns the clause that says where these values lack {@code @FencingEpoch}. */
    public Optional<Fix> marks(List<EpochOperands.Operand> values) {
        return Optional.of(UnmarkedEpochs.behind(graph, values))
                .filter(places -> !places.isEmpty())
                .map(places -> Fix.of("put @FencingEpoch on " + String.join(", and on ", places) + ".")
                        .about(places));
    }
}
