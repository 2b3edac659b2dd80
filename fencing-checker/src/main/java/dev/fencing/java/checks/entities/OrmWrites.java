package dev.fencing.java.checks.entities;

import dev.fencing.finding.Indirection;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.finding.WriteSite.Effect;
import dev.fencing.java.checks.entities.OrmRules.Fault;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.paths.PathWrite;
import dev.fencing.java.jobs.paths.Reach;
import dev.fencing.java.jobs.paths.UnexplainedCalls;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.reporting.file.FileWrites;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.tables.FencedTable;
import java.util.List;
import java.util.Optional;

/** Reports a write without SQL if it is wrong anywhere, and otherwise records it, so that its paths decide. */
public record OrmWrites(OrmAnalysis orm, FileFindings findings, FileWrites writes) {

    /** How a write appears in the report and in a finding. */
    record Wording(
            String kind,
            Effect effect,
            Rule rule,
            String subject,
            Optional<Indirection> indirection,
            List<StatementDigest> statements) {
        Wording(String kind, Effect effect, Rule rule, String subject, Optional<Indirection> indirection) {
            this(kind, effect, rule, subject, indirection, List.of());
        }

        Wording(String kind, Rule rule, String subject) {
            this(kind, Effect.OTHER, rule, subject, Optional.empty());
        }
    }

    public static final String DIRTY_CHECK = "DIRTY CHECK";

    public static final String CASCADE = "CASCADE";

    /**
     * Records a call that may write a table. No path can supply an epoch predicate, so a job's call needs an allowance.
     */
    public void possible(UnexplainedCalls.Found found) {
        Mention at = found.call();
        FencedTable table = found.table();
        record(
                at,
                at.at().span(),
                writes.reach(at, table).of(found.open()),
                new Wording(
                        "CALL", Rule.UnverifiableWrite, "The SQL of " + found.callee() + " is unknown, and may write"),
                new OrmRules(orm)
                        .fault(at, table, false)
                        .map(fault -> table.hasEpochColumn()
                                ? new Fault(
                                        fault.problem(),
                                        "Use an explicit statement with the epoch predicate in a @FencedWrite method.")
                                : fault));
    }

    public static String message(String subject, FencedTable table, Fault fault) {
        return subject + " the fenced table " + table.name() + " " + fault.problem() + ".";
    }

    void record(Mention at, Span span, Reach reach, Wording wording, Optional<Fault> fault) {
        Member member = at.member();
        FencedTable table = reach.table();
        WriteSite site = new WriteSite(
                        table.name().toString(),
                        wording.kind(),
                        member.in().file().path(),
                        span.start(),
                        fault.isEmpty() ? WriteSite.Status.FENCED : WriteSite.Status.VIOLATING,
                        fault.isEmpty() ? "" : wording.rule().id(),
                        wording.indirection())
                .having(wording.effect());
        if (fault.isEmpty()) {
            writes.add(
                    member,
                    new PathWrite(at.at(), reach, wording.rule(), wording.subject(), Optional.of(site))
                            .running(wording.statements()));
            return;
        }
        String message = message(wording.subject(), table, fault.get());
        findings.add(findings.add(
                        member,
                        wording.rule(),
                        span,
                        table.name(),
                        message,
                        fault.get().fix())
                .map(allowance -> site.allowed(allowance.reason()))
                .orElse(site));
    }
}
