package dev.fencing.sqlrules.check;

import dev.fencing.finding.FixKind;
import dev.fencing.sql.proof.Reason;
import dev.fencing.sql.proof.claim.ClaimProof;
import dev.fencing.sql.proof.claim.ClaimSetting;
import dev.fencing.sql.proof.claim.ClaimVerdict;
import dev.fencing.sql.proof.claim.Move;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sql.writes.Condition;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.context.EpochCounters;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.message.Advice;
import dev.fencing.sqlrules.message.AllowanceSyntax;
import dev.fencing.sqlrules.message.CallerFixes;
import dev.fencing.sqlrules.message.ClaimMessages;
import dev.fencing.sqlrules.message.ClaimWrites;
import dev.fencing.sqlrules.message.Diagnostic;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /** Returns each status in the statement with which it would be correct, if the table declared that as held. */
    List<String> mendingStatuses() {
        if (!target.hasStatus()) {
            return List.of();
        }
        return Condition.conjunctsOf(declared.write())
                .filter(part -> part.names().anyMatch(target.statusColumn()::equals))
                .flatMap(part -> ProtocolRules.literals(part, setting).stream())
                .distinct()
                .filter(status -> ClaimProof.check(declared.write(), holding(status), declared.proofRules(), setting)
                        instanceof ClaimVerdict.Sound)
                .toList();
    }

    private ClaimTable holding(String status) {
        return new ClaimTable(
                target.name(),
                target.epochColumn(),
                target.statusColumn(),
                List.of(status),
                target.leaseColumn(),
                target.declaredKey(),
                target.holderColumn(),
                target.leaseKind(),
                target.hasTicket());
    }

    Diagnostic ofNonJobWriter() {
        Diagnostic ending = ClaimMessages.ofNonJobWriter(protocol.table(), raisedEpoch(), declared.wording());
        if (!origin.canReplaceStatement() || moves.stream().allMatch(Move::needsNoClaim)) {
            return ending;
        }
        return orOwnColumn(Diagnostic.of(
                ending.rule(),
                "This write of a @NonJobWriter may grant or restore a claim in "
                        + declared.wording().table(protocol.table().name()) + ".",
                withoutGrant()));
    }

    /** Raising the epoch as well would turn an operator's edit into a claim. */
    private Advice withoutGrant() {
        return ClaimWrites.bindsStatus(target, declared.write())
                ? Advice.of(
                        "Store only a constant status that no held job has, with one statement for each such status.")
                : ClaimMessages.withoutGrant(protocol.table(), declared.wording());
    }

    private Advice allowance() {
        if (origin instanceof SqlOrigin.Code) {
            return ClaimMessages.allowance(protocol.table(), declared.wording());
        }
        Advice comment = Advice.of("add this comment "
                + AllowanceSyntax.withPosition(
                        origin.commentStyle(), protocol.table().name()));
        return origin instanceof SqlOrigin.Migration
                ? comment.append(
                        "\nIf a database has applied this migration, use the baseline instead, because a comment can change its checksum.")
                : comment;
    }

    Diagnostic ofClaim(Reason reason) {
        Diagnostic plain =
                ClaimMessages.claim(protocol.table(), declared.write(), reason, nextEpoch, declared.wording());
        if (onlyCounts()) {
            return ofCountingTable(plain);
        }
        List<String> writtenBack = ClaimWrites.writtenBack(target, declared.write());
        if (hasOneText() && isBesideClaimMethod() && !writtenBack.isEmpty()) {
            return orOwnColumn(plain.withAdvice(without(writtenBack)));
        }
        return orOwnColumn(
                endsClaim() && hasOneText()
                        ? asEnd(plain)
                        : corrected(plain, true, Optional.empty())
                                .fixedBy(endsClaim() ? FixKind.END_CLAIM : FixKind.CLAIM));
    }

    /** No condition selects the free rows of a table that has neither a status nor a lease. */
    private boolean onlyCounts() {
        return !target.hasStatus() && !target.hasLease() && origin.canReplaceStatement();
    }

    private Diagnostic ofCountingTable(Diagnostic plain) {
        String epoch = declared.wording().column(target.epochColumn());
        String claim = target.hasTicket()
                ? "store a new UUID.randomUUID() in " + epoch
                : "set " + epoch + " = " + raisedEpoch() + ", and start a new row at 1";
        return plain.withAdvice(Advice.of(
                setting.inClaimMethod()
                        ? "In each claim, " + claim + "."
                        : "If it claims the job, annotate its method with @ClaimStatement, " + claim
                                + ". If the worker runs it, select its job by " + claimColumns() + "."));
    }

    private Advice without(List<String> columns) {
        Wording wording = declared.wording();
        Advice unset = Advice.of("If it is no claim, leave "
                + columns.stream().map(wording::column).collect(Collectors.joining(" and ")) + " out of its SET list"
                + target.holderColumn()
                        .filter(columns::contains)
                        .map(holder ->
                                " (a statement that ends the job may set " + wording.column(holder) + " to NULL)")
                        .orElse(""));
        return ClaimWrites.endsInAnyStatus(target, declared.write())
                ? unset.append(", and add to its condition: ").append(holderTest())
                : unset.append(".");
    }

    /**
     * A statement that binds any status, or tests none, might claim. Beside the real claim method, that is unlikely.
     */
    private boolean endsClaim() {
        return hasCallers()
                && isBesideClaimMethod()
                && (ClaimWrites.bindsStatus(target, declared.write())
                        || ClaimWrites.ignoresState(target, declared.write()))
                && !ClaimWrites.increments(target, declared.write());
    }

    private boolean isBesideClaimMethod() {
        return origin instanceof SqlOrigin.Code code && code.java().moduleHasClaims() && !setting.inClaimMethod();
    }

    private Diagnostic asEnd(Diagnostic asClaim) {
        Advice ofWorker = Advice.of("If it is no claim, add to its condition: ").append(holderTest());
        boolean mayBeRequest = ClaimProof.moves(declared.write(), target, declared.proofRules(), setting, true).stream()
                .allMatch(Move::needsNoClaim);
        return mayBeRequest
                ? orOperator(asClaim.withAdvice(ofWorker), false)
                : asClaim.withAdvice(ofWorker.as(FixKind.CLAIM));
    }

    /** {@code mayBeRequest} is set for an update that would be correct in a {@code @NonJobWriter}. */
    Diagnostic ofAcknowledgement(Reason reason, boolean mayBeRequest) {
        ClaimTable table = protocol.table();
        Write.ToTable write = declared.write();
        Wording wording = declared.wording();
        Diagnostic plain = ClaimMessages.acknowledgement(table, write, reason, nextEpoch, wording, hasOneText());
        if (onlyCounts() && !ClaimWrites.discardsRows(write)) {
            return ofCountingTable(plain);
        }
        Optional<Diagnostic> special = origin.canReplaceStatement()
                ? ofEnqueuing(plain).or(() -> ofOtherJobs(plain, mayBeRequest)).or(() -> ofBatch(plain, mayBeRequest))
                : Optional.empty();
        if (special.isPresent()) {
            return orOwnColumn(special.get());
        }
        // A cancel that is added later may change only the status.
        Optional<String> statusTest = hasOneText() && ClaimWrites.endsInAnyStatus(target, write)
                ? Optional.of(protocol.heldTest())
                : protocol.missingTest(moves);
        Diagnostic fixed = corrected(plain, false, statusTest);
        if (!hasCallers()) {
            return inScript(fixed, mayBeRequest);
        }
        Diagnostic both = orOperator(fixed, mayBeRequest);
        if (!hasOneText()) {
            return ClaimMessages.orUnclaimed(
                    table,
                    write,
                    mayBeRequest ? both : ClaimMessages.orCancellation(table, write, both, wording),
                    wording);
        }
        boolean isByNonHolder = ClaimWrites.isByNonHolder(target, write);
        if (isByNonHolder && ClaimWrites.cancels(write) && !ClaimWrites.hasNoCondition(write)) {
            return orOwnColumn(ofCancel(plain, mayBeRequest));
        }
        return orOwnColumn(
                CallerFixes.orReaper(isByNonHolder ? both.fixedBy(FixKind.SELECT_JOBS) : both, table, write, wording));
    }

    /** Nothing shows who runs a script, and a reaper would match no row with a worker's epoch. */
    private Diagnostic inScript(Diagnostic ofWorker, boolean mayBeRequest) {
        Write write = declared.write();
        boolean mayReap =
                ClaimWrites.clearsLease(target, write) && ofWorker.advice().kind() != FixKind.ALLOW_WRITE;
        Diagnostic fixed = origin.canReplaceStatement() && !mayReap
                ? ofWorker
                : ClaimMessages.orUnclaimed(protocol.table(), write, ofWorker, declared.wording());
        return mayBeRequest
                ? ClaimMessages.orNonJobWriter(protocol.table(), fixed)
                : ClaimMessages.orCancellation(protocol.table(), write, fixed, declared.wording());
    }

    /** An upsert that enqueues has no epoch, and a condition on it would drop the request for a job that is held. */
    private Optional<Diagnostic> ofEnqueuing(Diagnostic plain) {
        if (!(declared.write() instanceof Write.Insert)
                || !ClaimProof.enqueuesOrUpdates(declared.write(), target, declared.proofRules(), setting)) {
            return Optional.empty();
        }
        boolean keepsClaim = moves.stream().allMatch(Move::keepsClaim);
        Diagnostic allowed = plain.withAdvice(Advice.of(
                        keepsClaim
                                ? "It leaves every claim as it is, so "
                                : "Record the request in a column that is no part of the claim, and update only that. Then ")
                .append(allowance()));
        return Optional.of(
                origin instanceof SqlOrigin.Code && declared.isTopLevel()
                        ? orOperator(allowed, keepsClaim).fixedBy(FixKind.DECLARE_WRITER)
                        : allowed);
    }

    /** A statement for several jobs would match none of them with the epoch of one claim. */
    private Optional<Diagnostic> ofOtherJobs(Diagnostic plain, boolean mayBeRequest) {
        Write write = declared.write();
        if (!hasCallers() || ClaimWrites.hasNoCondition(write)) {
            return Optional.empty();
        }
        if (ClaimWrites.comparesBesideOr(target, write)) {
            return Optional.of(plain.withAdvice(Advice.of("Its OR makes that comparison optional. Join the key and "
                    + declared.wording().column(target.epochColumn())
                    + " with AND, and put any other alternatives in brackets.")));
        }
        boolean omitsKey = ClaimWrites.omitsKey(target, write);
        if (omitsKey && ClaimWrites.renewsByOwner(target, write)) {
            return Optional.of(plain.withAdvice(Advice.of(
                                    "It renews all leases of one owner, and has no single epoch. If a late renewal does no harm, ")
                            .append(allowance()))
                    .fixedBy(FixKind.SELECT_JOBS));
        } else if (ClaimWrites.sweeps(target, write)) {
            return Optional.of(ofSweep(plain, mayBeRequest));
        }
        return omitsKey && !target.hasTicket() ? Optional.of(withoutKey(plain, mayBeRequest)) : Optional.empty();
    }

    private Diagnostic withoutKey(Diagnostic plain, boolean mayBeRequest) {
        String columns = claimColumns();
        if (mayBeRequest && moves.stream().allMatch(Move::keepsClaim)) {
            Advice either = Advice.of("If it is for the worker's own job, select that by " + columns
                            + ". If it is for other jobs, ")
                    .append(allowance());
            return orOperator(plain.withAdvice(either), true).fixedBy(FixKind.SELECT_JOBS);
        }
        if (declared.write() instanceof Write.Update && ClaimWrites.hasNoSignOfHolder(target, declared.write())) {
            Advice either = Advice.of("If it is for the worker's own job, select that by " + columns
                            + ". If it ends other jobs, also set " + ending() + ", and ")
                    .append(allowance());
            return orOperator(plain.withAdvice(either), mayBeRequest).fixedBy(FixKind.SELECT_JOBS);
        }
        Advice own = Advice.of("A worker may end only its own claim, so select its job by " + columns + ".");
        return orOperator(plain.withAdvice(own), mayBeRequest);
    }

    /** One parameter for the epoch would end only one job of a batch. */
    private Optional<Diagnostic> ofBatch(Diagnostic plain, boolean mayBeRequest) {
        if (!(origin instanceof SqlOrigin.Code)
                || !declared.isTopLevel()
                || !ClaimWrites.joinsBoundKeys(target, declared.write())) {
            return Optional.empty();
        }
        Diagnostic single = plain.withAdvice(Advice.of("Use a plain UPDATE or DELETE for each job, with "
                + claimColumns() + " as parameters of its WHERE clause."));
        return Optional.of(hasCallers() ? orOperator(single, mayBeRequest) : single);
    }

    private String claimColumns() {
        return Stream.concat(target.keyColumns().stream(), Stream.of(target.epochColumn()))
                .map(declared.wording()::column)
                .collect(Collectors.joining(" and "));
    }

    /** A reaper with a limit of its own also means jobs whose lease is still renewed, so its condition must stay. */
    private Diagnostic ofSweep(Diagnostic plain, boolean mayBeRequest) {
        Write write = declared.write();
        boolean lacksExpiry = target.hasLease()
                && ClaimWrites.mayRelease(target, write)
                && !ClaimWrites.hasLimit(write)
                && !mayBeRequest;
        if (ClaimWrites.hasLimit(write)
                && ClaimWrites.limitsOnlyLease(target, write)
                && !mayBeRequest
                && ClaimWrites.mayRelease(target, write)) {
            return plain.withAdvice(Advice.of("Its test of the lease may also find running jobs. Replace it with: "
                            + ClaimMessages.free(protocol.table(), write, declared.wording())))
                    .fixedBy(FixKind.SELECT_JOBS);
        } else if (lacksExpiry) {
            Diagnostic expired = plain.withAdvice(Advice.of(CallerFixes.ONLY_EXPIRED + "AND ("
                    + ClaimMessages.free(protocol.table(), write, declared.wording()) + ")"));
            return CallerFixes.orReaper(orOperator(expired, false), protocol.table(), write, declared.wording())
                    .fixedBy(FixKind.SELECT_JOBS);
        }
        return orOperator(
                        plain.withAdvice(Advice.of(
                                        "Run it from a scheduled method that claims nothing. Annotate its own method with ")
                                .append(ofOperator(mayBeRequest))),
                        mayBeRequest)
                .fixedBy(FixKind.DECLARE_WRITER);
    }

    /** A worker may cancel its own job too. Neither it nor an operator means to leave a running job alone. */
    private Diagnostic ofCancel(Diagnostic plain, boolean mayBeRequest) {
        return orOperator(
                        plain.withAdvice(Advice.of("Bind the claim's value, and add to its condition: ")
                                .append(holderTest())),
                        mayBeRequest)
                .fixedBy(FixKind.DECLARE_WRITER);
    }

    /** Returns what a holder must test. The epoch is left out if the condition already compares it. */
    private Advice holderTest() {
        String epoch = "AND " + declared.wording().column(protocol.table().epochColumn()) + " = "
                + declared.advisor(origin).placeholder();
        if (!target.hasStatus()) {
            return Advice.of(epoch);
        }
        boolean hasEpoch = ClaimWrites.requiresValue(declared.write(), target.epochColumn());
        return Advice.of((hasEpoch ? "" : epoch + " ") + "AND " + protocol.heldTest());
    }

    private Diagnostic orOperator(Diagnostic ofWorker, boolean annotationIsEnough) {
        return CallerFixes.offered(ofWorker, ofOperator(annotationIsEnough));
    }

    private Advice ofOperator(boolean annotationIsEnough) {
        boolean needsNoEnding = annotationIsEnough || declared.write() instanceof Write.Delete;
        Wording wording = declared.wording();
        return Advice.of("")
                .appendCode(language ->
                        language.nonJobWriter(wording.table(protocol.table().name())))
                .keyed("operator", needsNoEnding)
                .append(needsNoEnding ? "." : ", and also set " + ending() + ", which stops a running worker.");
    }

    private String ending() {
        return ClaimMessages.ending(protocol.table(), raisedEpoch(), declared.wording());
    }

    /** In an upsert, a bare column could also be that of the new row. */
    private String raisedEpoch() {
        Write.ToTable write = declared.write();
        return write instanceof Write.Insert
                        && origin.canReplaceStatement()
                        && !counters.nextValues().containsKey(protocol.table().epochColumn())
                ? declared.advisor(origin).ofTarget(nextEpoch)
                : nextEpoch;
    }

    private boolean hasCallers() {
        return origin instanceof SqlOrigin.Code
                && declared.isTopLevel()
                && declared.write() instanceof Write.UpdateOrDelete;
    }

    /** A fix that fits one variant of a dynamic statement may not fit the others. */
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
        if (!resets) {
            return usual;
        }
        Advice own = Advice.of(CallerFixes.forReset(protocol.table(), declared.wording()));
        boolean reaps = ClaimWrites.sweeps(target, declared.write())
                && ClaimWrites.hasLimit(declared.write())
                && !ClaimWrites.limitsOnlyLease(target, declared.write())
                && origin.context().nonJobReason(protocol.table().name()).isEmpty();
        return usual.withAdvice(
                reaps
                        ? own.append("\n-- If it ends running jobs, annotate its method with ")
                                .append(ofOperator(false))
                        : own);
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
