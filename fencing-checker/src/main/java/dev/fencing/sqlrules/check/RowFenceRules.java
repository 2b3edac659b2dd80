package dev.fencing.sqlrules.check;

import dev.fencing.finding.FixKind;
import dev.fencing.finding.Rule;
import dev.fencing.sql.proof.EpochUse;
import dev.fencing.sql.proof.Reason;
import dev.fencing.sql.proof.fence.FenceProof;
import dev.fencing.sql.proof.fence.Verdict;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.WriteScope;
import dev.fencing.sql.writes.Writes;
import dev.fencing.sqlrules.context.EpochBindings;
import dev.fencing.sqlrules.context.InsertColumns;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.context.WrittenTable;
import dev.fencing.sqlrules.fix.RepeatedWrites;
import dev.fencing.sqlrules.message.ClaimWrites;
import dev.fencing.sqlrules.message.Diagnostic;
import dev.fencing.sqlrules.message.Messages;
import dev.fencing.sqlrules.message.MisplacedOr;
import java.util.List;
import java.util.Optional;

/**
 * The rules for tables with an epoch column: a write must compare the claim's epoch with the row's, and store it.
 * Reports {@code MissingEpochPredicate}, {@code EpochNotFromClaim} and {@code EpochNotAdvanced}, or
 * {@code IndirectWrite} in a trigger, or {@code UnfencedWrite} for a statement that cannot have a condition.
 */
record RowFenceRules(
        Declarations declarations, SqlOrigin origin, EpochBindings bindings, ClaimCheckRules claimCheckRules) {

    /**
     * Checks a write to a table with an epoch column.
     *
     * @param notPermitted the violation from {@link PermissionRules} if the write is not in a permitted
     *     {@code @FencedWrite} method; it is reported in preference to any other
     */
    WriteOutcome check(DeclaredWrite write, FencedTable table, Optional<Diagnostic> notPermitted) {
        if (write.write() instanceof Write.NeverFenced never) {
            return WriteOutcome.of(notPermitted.or(() -> checkBulkWrite(write, never, table)));
        }
        Verdict verdict = prove(write.write(), write, table);
        boolean proved = verdict instanceof Verdict.Fenced;
        Optional<Diagnostic> diagnostic = diagnose(write, table, verdict);
        if (!proved && !write.isIndirect()) {
            diagnostic = diagnostic.map(each -> withFix(each, write, table, verdict));
        }
        if (notPermitted.isPresent()) {
            // The user must move the SQL into a permitted method. If the SQL is also wrong, show both steps.
            return WriteOutcome.violation(
                    proved || diagnostic.isEmpty()
                            ? notPermitted.get()
                            : notPermitted
                                    .get()
                                    .withFurtherStep(diagnostic.get().advice()));
        }
        if (diagnostic.isEmpty()) {
            return WriteOutcome.of(claimCheckRules.insert(write, verdict));
        }
        return new WriteOutcome(diagnostic, !write.isIndirect() && EpochResetRules.isReset(write, origin));
    }

    /**
     * Checks a write that cannot have an epoch predicate, such as TRUNCATE or a bulk load. It is a violation, with one
     * exception for migrations that rebuild a table: the write may copy rows, with their epochs, into a new table that
     * later replaces the fenced table.
     */
    private Optional<Diagnostic> checkBulkWrite(DeclaredWrite write, Write.NeverFenced bulk, FencedTable table) {
        boolean copiesEpochs = write.target().hasOtherName()
                && bulk.copy().filter(copy -> isFenced(copy, write, table)).isPresent();
        return copiesEpochs
                ? Optional.empty()
                : Optional.of(write.advisor(origin)
                        .adapt(Messages.neverFenced(bulk.kind(), table, write.wording()), table.name()));
    }

    private Diagnostic withFix(Diagnostic diagnostic, DeclaredWrite write, FencedTable table, Verdict verdict) {
        Diagnostic usual = advised(diagnostic, write, table, verdict);
        // A script without a claim needs an allowance, however the table compares epochs.
        if (usual.advice().kind() == FixKind.ALLOW_WRITE) {
            return usual;
        }
        boolean matchesEqual =
                reason(verdict).kind() == Reason.Kind.MATCHES_EQUAL && !MisplacedOr.isOutermostIn(write.write());
        // A condition that requires an equal epoch is meant for a row that the job has stamped.
        boolean isStamped = matchesEqual && ClaimWrites.requiresValue(write.write(), table.epochColumn());
        // An upsert meets its own row whenever a key repeats, and on MySQL the count does not show the refusal.
        boolean isUpsert = Writes.isUpsert(write.write());
        if ((isStamped || isUpsert) && RepeatedWrites.areRefusedBy(table)) {
            FencedTable reentrant = RepeatedWrites.allowedIn(table);
            Diagnostic fixed =
                    advised(diagnose(write, reentrant, verdict).orElse(diagnostic), write, reentrant, verdict);
            return usual.withAdvice(Messages.orReentrant(fixed).advice().keyedAs(usual.advice()));
        }
        if (matchesEqual) {
            return isStamped ? usual : Messages.orSecondWrite(usual, table);
        }
        // The callers of a routine are unknown, so any of them may repeat a key.
        boolean mayRepeat = write.write() instanceof Write.Update update
                && update.writeScope().kind() == WriteScope.Kind.ROUTINE
                && write.target().epochColumn().isPresent()
                && diagnostic.rule() == Rule.MissingEpochPredicate;
        return mayRepeat && RepeatedWrites.areRefusedBy(table) ? Messages.orReentrant(usual) : usual;
    }

    private Diagnostic advised(Diagnostic diagnostic, DeclaredWrite write, FencedTable table, Verdict verdict) {
        return write.advisor(origin)
                .forFencedTable(
                        diagnostic, table, write.target(), verdict, corrected -> isFenced(corrected, write, table));
    }

    private boolean isFenced(Write.ToTable statement, DeclaredWrite context, FencedTable table) {
        return prove(statement, context, table) instanceof Verdict.Fenced;
    }

    private Verdict prove(Write.ToTable statement, DeclaredWrite context, FencedTable table) {
        return FenceProof.prove(
                InsertColumns.resolve(statement, context.schema(), context.dialect()),
                context.target().rename(table),
                context.proofRules(),
                declarations);
    }

    private Optional<Diagnostic> diagnose(DeclaredWrite write, FencedTable table, Verdict verdict) {
        WrittenTable target = write.target();
        boolean epochHidden = target.epochColumn().isEmpty();
        Reason reason = epochHidden
                ? Reason.Kind.HIDDEN_BY_VIEW.saying(
                        "its target " + target.name() + " does not expose " + table.epochColumn(),
                        target.name().toString())
                : reason(verdict);
        Optional<Diagnostic> diagnostic = diagnose(write, table, verdict, reason);
        if (write.isIndirect()) {
            return diagnostic.map(any -> Messages.trigger(
                    write.kind(), table, write.write().writeScope().firesOn(), reason));
        }
        return epochHidden
                ? diagnostic.map(each -> each.withAdvice(Messages.throughView(table, target.name())))
                : diagnostic;
    }

    private Optional<Diagnostic> diagnose(DeclaredWrite write, FencedTable table, Verdict verdict, Reason reason) {
        String kind = write.kind();
        if (verdict instanceof Verdict.Fenced fenced) {
            return boundToOther(write, table, fenced.uses());
        }
        if (verdict instanceof Verdict.MissingPredicate) {
            return Optional.of(Messages.missingPredicate(kind, table, reason, write.wording()));
        }
        if (verdict instanceof Verdict.NotFromClaim notFromClaim) {
            return Optional.of(Messages.notFromClaim(kind, table, notFromClaim.why(), origin));
        }
        if (verdict instanceof Verdict.NotAdvanced notAdvanced) {
            return boundToOther(write, table, notAdvanced.uses())
                    .or(() -> bindings.storesClaim(notAdvanced.uses())
                            ? Optional.empty()
                            : Optional.of(Messages.notAdvanced(kind, table, reason, write.wording())));
        }
        throw new AssertionError("unknown verdict: " + verdict);
    }

    private Optional<Diagnostic> boundToOther(DeclaredWrite write, FencedTable table, List<EpochUse> uses) {
        return bindings.other(uses)
                .map(value -> Messages.boundToOther(write.kind(), table.name(), value, write.wording()));
    }

    private static Reason reason(Verdict verdict) {
        if (verdict instanceof Verdict.MissingPredicate missing) {
            return missing.why();
        }
        if (verdict instanceof Verdict.NotFromClaim notFromClaim) {
            return notFromClaim.why();
        }
        return verdict instanceof Verdict.NotAdvanced notAdvanced
                ? notAdvanced.why()
                : Reason.Kind.BOUND_TO_OTHER.saying("the epoch does not come from the claim");
    }
}
