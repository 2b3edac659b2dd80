package dev.fencing.java.checks.jobs;

import dev.fencing.finding.Rule;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import java.util.Comparator;
import java.util.Set;

/** A reason why a job gets no lease. {@code message} is a sentence without its period. */
record JobProblem(Member member, Rule rule, Span at, String message, String fix) {

    /**
     * Reports it, as an unfenced write if the job writes some tables. {@code writes} then joins the first to the
     * message.
     */
    void report(Set<FencedTable> tables, String writes, FileFindings findings) {
        TableName table = tables.stream()
                .map(FencedTable::name)
                .min(Comparator.comparing(TableName::toString))
                .orElse(null);
        if (table == null) {
            findings.put(
                    new Problem(rule, at, message + ".", fix).in(member.in().file()));
        } else {
            findings.add(
                    member, Rule.UnfencedWrite, at, table, message + writes + " the fenced table " + table + ".", fix);
        }
    }
}
