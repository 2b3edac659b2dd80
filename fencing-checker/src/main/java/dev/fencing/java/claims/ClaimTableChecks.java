package dev.fencing.java.claims;

import dev.fencing.java.claims.fixes.ClaimAdvice;
import dev.fencing.java.claims.fixes.WorkerFacts;
import dev.fencing.java.claims.jobrows.ClaimEntityCheck;
import dev.fencing.java.claims.jobrows.LockedQueryCheck;
import dev.fencing.java.claims.jobrows.RepeatedKeyCheck;
import dev.fencing.java.claims.jobrows.RowStatementCheck;
import dev.fencing.java.claims.jobrows.WorkerCallCheck;
import dev.fencing.java.claims.methods.ClaimMethodCheck;
import dev.fencing.java.claims.results.KnownWork;
import dev.fencing.java.claims.transactions.proofs.TransactionProofs;
import dev.fencing.java.flow.models.orm.EntityQueries;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.paths.UnexplainedCalls;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.reporting.fixes.ComparedEpochs;
import dev.fencing.java.reporting.fixes.EpochAdvice;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.context.ProtocolCollector;
import java.util.List;
import java.util.function.Supplier;

/** Runs the checks of claim tables in one pass over a program. Each method belongs to one step of that pass. */
public final class ClaimTableChecks {

    private final OrmAnalysis orm;
    private final Declarations declarations;
    private final EntityQueries queries;
    private final MethodSummaries summaries;
    private final TransactionProofs proofs;
    private final WorkerFacts facts;
    private final ClaimEntityCheck entities;
    private final WorkerCallCheck workerCalls;
    private final LockedQueryCheck lockedQueries;
    private final RepeatedKeyCheck repeatedKeys;

    public ClaimTableChecks(
            ClaimAnalysis analysis,
            OrmAnalysis orm,
            Declarations declarations,
            DeclaredSql sql,
            EntityQueries queries,
            MethodSummaries summaries,
            ProtocolCollector protocols,
            ComparedEpochs epochs) {
        this.orm = orm;
        this.declarations = declarations;
        this.queries = queries;
        this.summaries = summaries;
        this.proofs = analysis.proofs();
        this.facts = new WorkerFacts(epochs, proofs.model());
        this.entities = new ClaimEntityCheck(
                sql.module(), declarations, sql.mapperSql().keySet(), protocols, proofs.heldRows(), facts);
        this.workerCalls = new WorkerCallCheck(sql, declarations, queries, summaries, entities.changes());
        this.lockedQueries = new LockedQueryCheck(sql, queries);
        this.repeatedKeys = new RepeatedKeyCheck(orm, sql, queries, summaries, protocols);
    }

    /** Whether a file must be checked even if none of its members has SQL. */
    public boolean areNeededFor(SourceFile file) {
        return entities.isNeeded(file);
    }

    /** Returns the checks for the members of one file. */
    public ClaimMemberChecks forMembers(DeclaredSql sql) {
        return new ClaimMemberChecks(
                new ClaimMethodCheck(sql, declarations, queries, summaries), new KnownWork(proofs.model(), orm));
    }

    /** Checks what the evaluated members of a file do to the rows of jobs. */
    public void checkFile(
            SourceFile file,
            List<MethodState> bodies,
            Supplier<UnexplainedCalls.Statements> statements,
            SqlRules sql,
            FileFindings findings) {
        lockedQueries.check(file, bodies, findings);
        RowStatementCheck rows = new RowStatementCheck(orm.graph().module(), sql, queries);
        entities.check(file, bodies, statements, rows, findings);
        if (!declarations.claims().isEmpty()) {
            for (Member member : orm.graph().members(file)) {
                rows.checkComparisons(member, proofs.javaChecks(), findings);
            }
        }
        repeatedKeys.check(file, bodies, findings);
    }

    /** Checks the calls and transactions of a file's workers, which lead into other files. */
    public void checkWorkers(SourceFile file, FileFindings findings) {
        workerCalls.check(file, findings);
        for (Member member : orm.graph().members(file)) {
            proofs.faults()
                    .in(member)
                    .forEach(each -> findings.addSevere(
                            member, each.rule(), each.at().span(), each.table(), each.message(), each.fix()));
        }
    }

    public EpochAdvice.OfClaims advice() {
        return new ClaimAdvice(facts, declarations);
    }

    /** Returns what a checker of one module must leave to the check of the whole build. */
    public ClaimsOutOfView outOfView() {
        return new ClaimsOutOfView(proofs.model(), declarations);
    }
}
