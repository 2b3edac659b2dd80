package dev.fencing.java.claims;

import dev.fencing.finding.Provenance;
import dev.fencing.finding.Rule;
import dev.fencing.java.claims.methods.TicketFinders;
import dev.fencing.java.claims.transactions.model.AssumedCopies;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.model.UntracedEpoch;
import dev.fencing.java.claims.transactions.proofs.TransactionProofs;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.spring.SpringModel;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.tables.Declarations;
import java.util.List;
import java.util.Optional;

/**
 * The questions that the other checks may ask the proofs about claim tables. It does not depend on the protocols, so a
 * second pass reuses it. Nothing is computed before they ask.
 */
public final class ClaimAnalysis {

    private final TransactionProofs proofs;
    private final TransactionModel model;

    /** {@code entities} declares the entities of the {@code tables}. */
    public ClaimAnalysis(Declarations tables, Declarations entities, MethodSummaries summaries, DeclaredSql sql) {
        this.proofs = TransactionProofs.of(tables, entities, summaries, sql);
        this.model = proofs.model();
    }

    /** Tells the evaluation which methods select rows by their ticket. Call it before anything is evaluated. */
    public static void declareTicketFinders(DeclaredSql sql, Declarations entities) {
        new TicketFinders(sql, entities).declare();
    }

    /** Lets the rules for SQL ask which rows the transaction of a statement has locked. */
    public void followLocks() {
        proofs.locks().applyTo(model.module());
    }

    /** Hands over the evaluated bodies of a file, so that the proofs need not evaluate them again. */
    public void evaluated(SourceFile file, List<MethodState> bodies) {
        model.sql().evaluated(file, bodies);
    }

    /** Whether a file has SQL that may be a statement of a claim table. */
    public boolean mayNameClaimTable(SourceFile file) {
        return model.sql().mayNameClaimTable(file);
    }

    /** Whether a member leads to a claim check. */
    public boolean reachesCheck(Member member) {
        return model.effects().reachesCheck(member);
    }

    /** Whether a member leads to a claim check that locks the job's row and compares the epoch in Java. */
    public boolean reachesCheckInJava(Member member) {
        return proofs.javaChecks().areReachedFrom(member);
    }

    /** Whether a member may begin a transaction, or any of its callers may have one around it. */
    public boolean mayUseTransaction(Member member) {
        return model.mayBegin(member) || model.mayBeInTransaction(member);
    }

    /** Returns the model of Spring's proxies that the proofs share with the checks of jobs. */
    public SpringModel spring() {
        return model.spring();
    }

    /** Whether a value comes from a query, a constant or a clock, and on no way from a claim. */
    public boolean isOtherEpoch(Mention value) {
        return UntracedEpoch.isOther(value, model);
    }

    /** Whether the user assumes that the expression at a position is the claim's epoch. */
    public boolean isAssumedEpoch(Provenance source, SourceFile file, Span at) {
        return UntracedEpoch.isAssumed(source, file, at, model);
    }

    /** Whether the user assumes that the entity which a member changes at a position is detached. */
    public boolean isAssumedCopy(Member member, Span at) {
        return new AssumedCopies(model).isChangedAt(member, at, Rule.UnfencedWrite);
    }

    /** Returns a sentence about the limit that has ended a proof for a member's statements on a claim table. */
    public Optional<String> limitIn(Member member) {
        return model.limitIn(member);
    }

    TransactionProofs proofs() {
        return proofs;
    }
}
