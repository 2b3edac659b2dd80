package dev.fencing.rule.check;

import dev.fencing.proof.claim.ClaimProof;
import dev.fencing.proof.claim.ClaimSetting;
import dev.fencing.proof.claim.ClaimVerdict;
import dev.fencing.proof.claim.Move;
import dev.fencing.rule.FixKind;
import dev.fencing.rule.context.EpochCounters;
import dev.fencing.rule.context.SqlOrigin;
import dev.fencing.rule.message.Advice;
import dev.fencing.rule.message.CallerFixes;
import dev.fencing.rule.message.ClaimMessages;
import dev.fencing.rule.message.ClaimWrites;
import dev.fencing.rule.message.Diagnostic;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.Wording;
import dev.fencing.write.Write;
import java.util.List;
import java.util.Optional;

/**
 * Words the finding and the fix for a write to a claim table that {@link ClaimRules} has rejected.
 *
 * @param target the table as the statement names it
 * @param nextEpoch the expression with which a claim raises the epoch
 */
record RejectedJobWrite(
        DeclaredWrite declared,
        SqlOrigin origin,
        EpochCounters counters,
        ProtocolRules protocol,
        ClaimTable target,
        ClaimSetting setting,
        List<Move> moves,
        String nextEpoch) {

    Diagnostic ofNonJobWriter() {
        return orOwnColumn(ClaimMessages.ofNonJobWriter(protocol.table(), nextEpoch, declared.wording()));
    }

    Diagnostic ofClaim(String reason) {
        Diagnostic plain =
                ClaimMessages.claim(protocol.table(), declared.write(), reason, nextEpoch, declared.wording());
        return orOwnColumn(
                endsClaim()
                        ? asEnd(plain)
                        : corrected(plain, true, Optional.empty()).fixedBy(FixKind.CLAIM));
    }

    /**
     * A statement that binds any status might claim. Beside the real claim method, it is far more likely to end one.
     */
    private boolean endsClaim() {
        return hasOneText()
                && origin instanceof SqlOrigin.Code code
                && code.java().moduleHasClaims()
                && !setting.inClaimMethod()
                && ClaimWrites.bindsStatus(target, declared.write())
                && !ClaimWrites.increments(target, declared.write());
    }

    private Diagnostic asEnd(Diagnostic asClaim) {
        ClaimTable table = protocol.table();
        Wording wording = declared.wording();
        Advice ofWorker = Advice.of(
                        "If it is no claim, pass only constants for the status, and add to its condition: AND "
                                + wording.column(table.epochColumn()) + " = ")
                .appendEpoch()
                .append(" AND " + protocol.heldTest())
                .withEpoch(origin.placeholder());
        return CallerFixes.offered(
                asClaim.withAdvice(ofWorker),
                table,
                Optional.of(ClaimMessages.ending(table, nextEpoch, wording)),
                wording);
    }

    /** {@code mayBeRequest} is set for an update that would be correct in a {@code @NonJobWriter}. */
    Diagnostic ofAcknowledgement(String reason, boolean mayBeRequest) {
        ClaimTable table = protocol.table();
        Write.ToTable write = declared.write();
        Wording wording = declared.wording();
        Diagnostic plain = ClaimMessages.acknowledgement(table, write, reason, nextEpoch, wording, hasOneText());
        // A cancel that is added later may change only the status.
        Optional<String> statusTest = hasOneText() && ClaimWrites.endsInAnyStatus(target, write)
                ? Optional.of(protocol.heldTest())
                : protocol.missingTest(moves);
        Diagnostic fixed = corrected(plain, false, statusTest);
        if (!hasCallers()) {
            return mayBeRequest
                    ? ClaimMessages.orNonJobWriter(table, fixed)
                    : ClaimMessages.orCancellation(table, write, fixed, wording);
        }
        Diagnostic both = CallerFixes.offered(
                fixed,
                table,
                Optional.of(ClaimMessages.ending(table, nextEpoch, wording))
                        .filter(any -> !mayBeRequest && write instanceof Write.Update),
                wording);
        if (hasOneText()) {
            return orOwnColumn(CallerFixes.orReaper(both, table, write, wording));
        }
        return mayBeRequest ? both : ClaimMessages.orCancellation(table, write, both, wording);
    }

    private boolean hasCallers() {
        return origin instanceof SqlOrigin.Code
                && declared.isTopLevel()
                && declared.write() instanceof Write.UpdateOrDelete;
    }

    /**
     * A baseline's fingerprint of a dynamic statement depends on which of its variants have equal findings. So their
     * texts must go on differing in the same cases as in earlier releases.
     */
    private boolean hasOneText() {
        return hasCallers() && origin.canReplaceStatement();
    }

    /** Adding 1 instead would prove a retry, and use up the attempts of its job. */
    private Diagnostic orOwnColumn(Diagnostic usual) {
        boolean resets = hasOneText()
                && !setting.inClaimMethod()
                && ClaimWrites.resetsEpoch(target, declared.write())
                && moves.stream()
                        .allMatch(move -> move.endsClaim() || (move.status().isEmpty() && !move.renews()));
        return resets ? usual.withAdvice(Advice.of(CallerFixes.forReset(protocol.table(), declared.wording()))) : usual;
    }

    private Diagnostic corrected(Diagnostic plain, boolean isClaim, Optional<String> statusTest) {
        return declared.advisor(origin).forClaimTable(counters, plain, target, isClaim, statusTest, this::isSound);
    }

    private boolean isSound(Write.ToTable corrected) {
        ClaimSetting alone = ClaimSetting.NONE.with(setting.locks());
        return ClaimProof.check(corrected, target, declared.proofRules(), alone) instanceof ClaimVerdict.Sound fixed
                && !(fixed.acknowledges() && ClaimRules.omitsKey(corrected, protocol.table()))
                && !protocol.undoesCancel(ClaimProof.moves(corrected, target, declared.proofRules(), alone, false));
    }
}
