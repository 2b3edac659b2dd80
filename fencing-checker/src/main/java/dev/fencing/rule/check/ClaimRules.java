package dev.fencing.rule.check;

import dev.fencing.proof.EpochUse;
import dev.fencing.proof.ProofRules;
import dev.fencing.proof.claim.ClaimProof;
import dev.fencing.proof.claim.ClaimSetting;
import dev.fencing.proof.claim.ClaimVerdict;
import dev.fencing.proof.claim.RoutineLock;
import dev.fencing.proof.claim.RoutineLocks;
import dev.fencing.proof.fence.InsertProof;
import dev.fencing.proof.fence.InsertedRows;
import dev.fencing.rule.context.ClaimTableEvidence;
import dev.fencing.rule.context.ConfiguredTables;
import dev.fencing.rule.context.DeclaredTables;
import dev.fencing.rule.context.EpochBindings;
import dev.fencing.rule.context.EpochCounters;
import dev.fencing.rule.context.SqlOrigin;
import dev.fencing.rule.fix.FixAdvisor;
import dev.fencing.rule.message.ClaimMessages;
import dev.fencing.rule.message.ClaimWrites;
import dev.fencing.rule.message.Diagnostic;
import dev.fencing.rule.message.Messages;
import dev.fencing.rule.message.WriteKindNames;
import dev.fencing.rule.parse.ParsedScript;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.TokenCursor;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.Wording;
import dev.fencing.write.Write;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Checks writes to claim tables, using the statement and what is known about the Java code or routine around it. */
final class ClaimRules {

    /**
     * The dialects in which every expression in a SET list sees the old row. In MySQL, {@code SET a = 1, b = a} sees
     * the new value of {@code a}.
     */
    private static final Set<String> SIMULTANEOUS_ASSIGNMENT =
            Set.of("postgresql", "h2", "oracle", "sqlserver", "sqlite");

    private final SqlOrigin origin;
    private final EpochBindings bindings;
    private final ClaimTableEvidence evidence;
    private final EpochCounters counters;

    /**
     * The row locks of the stored routine that was checked last, so that its body is searched once for all of its
     * writes. The map has at most one entry. Its key is the defining statement and the text of the body.
     */
    private final Map<List<Object>, RoutineLocks> lastRoutine = new HashMap<>();

    ClaimRules(SqlOrigin origin, EpochBindings bindings, ClaimTableEvidence evidence, EpochCounters counters) {
        this.counters = counters;
        this.origin = origin;
        this.bindings = bindings;
        this.evidence = evidence;
    }

    /** Proves a write to a claim table, and reports {@code UnfencedClaim} or {@code UnfencedAcknowledgement}. */
    WriteOutcome check(DeclaredWrite declared, ClaimTable declaration, DeclaredTables tables) {
        Write.ToTable write = declared.write();
        ClaimTable exposed = declared.target().rename(declaration);
        ClaimSetting setting = withNewJob(write, exposed, setting(declared.step(), write, tables));
        ClaimTable table =
                declaration.withLease(leaseKind(write, declaration, exposed, declared.proofRules(), setting));
        ClaimTable target = exposed.withLease(table.leaseKind());
        ClaimVerdict verdict = ClaimProof.check(write, target, declared.proofRules(), setting);
        if (verdict instanceof ClaimVerdict.Sound sound) {
            return WriteOutcome.of(checkContext(write, table, sound, declared.wording()));
        }
        Wording wording = declared.wording();
        if (verdict instanceof ClaimVerdict.UndeclaredStatus undeclared) {
            return WriteOutcome.violation(ClaimMessages.undeclaredStatus(table, undeclared.status(), wording));
        }
        if (declared.isTopLevel()
                && (write instanceof Write.Update || write instanceof Write.Delete)
                && origin.context().nonJobReason(table.name()).isPresent()) {
            return WriteOutcome.of(
                    ClaimProof.needsNoClaim(write, target, declared.proofRules(), setting)
                            ? checkContext(
                                    write,
                                    table,
                                    new ClaimVerdict.Sound(Optional.empty(), false, List.of(), false),
                                    wording)
                            : Optional.of(ClaimMessages.ofNonJobWriter(table, wording)));
        }
        FixAdvisor advisor = declared.advisor(origin);
        Predicate<Write.ToTable> isSound = corrected ->
                ClaimProof.check(corrected, target, declared.proofRules(), ClaimSetting.NONE.with(setting.locks()))
                                instanceof ClaimVerdict.Sound fixed
                        && !(fixed.acknowledges() && omitsKey(corrected, table));
        Diagnostic diagnostic;
        if (verdict instanceof ClaimVerdict.UnfencedClaim claim) {
            diagnostic = advisor.forClaimTable(
                    counters, ClaimMessages.claim(table, write, claim.why(), wording), target, true, isSound);
        } else if (verdict instanceof ClaimVerdict.UnfencedAcknowledgement acknowledgement) {
            Diagnostic plain = ClaimMessages.acknowledgement(table, write, acknowledgement.why(), wording);
            boolean mayBeRequest = write instanceof Write.Update
                    && !(origin instanceof SqlOrigin.Migration)
                    && declared.isTopLevel()
                    && ClaimProof.needsNoClaim(write, target, declared.proofRules(), setting);
            Diagnostic fixed = advisor.forClaimTable(counters, plain, target, false, isSound);
            diagnostic = mayBeRequest
                    ? ClaimMessages.orNonJobWriter(table, fixed)
                    : ClaimMessages.orCancellation(table, write, fixed, wording);
        } else {
            throw new AssertionError("unknown verdict: " + verdict);
        }
        return new WriteOutcome(Optional.of(diagnostic), EpochResetRules.isReset(declared, origin));
    }

    /**
     * Takes the first epoch of a new job for 0 if it is bound from the job's object. That object is usually a
     * parameter, and whatever it holds, the insert changes no row that a worker has claimed.
     */
    private ClaimSetting withNewJob(Write.ToTable write, ClaimTable table, ClaimSetting setting) {
        if (setting.inClaimMethod()
                || !(write instanceof Write.Insert insert)
                || !(insert.onExisting() instanceof Write.OnExisting.Fails
                        || insert.onExisting() instanceof Write.OnExisting.Keeps)) {
            return setting;
        }
        List<Token> first = InsertProof.rows(insert.source())
                .flatMap(rows -> insert.columns().map(columns -> InsertedRows.values(columns, rows)))
                .map(values -> values.getOrDefault(table.epochColumn(), List.of()))
                .orElse(List.of())
                .stream()
                .flatMap(value -> value.list().stream())
                .filter(token -> token.kind() == TokenKind.PARAMETER)
                .filter(token -> setting.bound()
                        .apply(token)
                        .flatMap(BoundValue::constant)
                        .isEmpty())
                .filter(token -> bindings.isEpochOfObject(token, table.epochColumn()))
                .toList();
        BoundValue unclaimed =
                BoundValue.named("").with(BoundValue.Constant.ofLiteral(table.hasTicket() ? "null" : "0"));
        return new ClaimSetting(
                false,
                setting.assignsInOrder(),
                token -> first.contains(token)
                        ? Optional.of(unclaimed)
                        : setting.bound().apply(token),
                setting.locks());
    }

    private ClaimSetting setting(ParsedScript.Step step, Write write, DeclaredTables tables) {
        Dialect dialect = step.script().dialect();
        boolean bound = origin instanceof SqlOrigin.Code
                && write.at().text() == step.script().text();
        return new ClaimSetting(
                origin instanceof SqlOrigin.Code code && code.java().claims(),
                !SIMULTANEOUS_ASSIGNMENT.contains(dialect.id()),
                bound
                        ? token -> bindings.value(token, origin.context())
                                .map(value -> ConfiguredTables.resolve(
                                        value, origin.context().configuredTables(), tables, dialect))
                        : ClaimSetting.NONE.bound(),
                locks(step, write, dialect));
    }

    /**
     * Decides whether the table's lease column holds an expiry time or the time of the last heartbeat, and records any
     * hint that this write gives. If the write is correct either way, returns {@code UNKNOWN}. That avoids making an
     * assumption that a later statement could contradict, which would force all statements to be checked again.
     *
     * @param seen {@code table}, renamed as the statement refers to it, for example through a view
     */
    private ClaimTable.LeaseKind leaseKind(
            Write.ToTable write, ClaimTable table, ClaimTable seen, ProofRules rules, ClaimSetting setting) {
        if (table.leaseKind() != ClaimTable.LeaseKind.UNKNOWN || !table.hasLease()) {
            return table.leaseKind();
        }
        evidence.addEvidence(table.name(), ClaimProof.leaseEvidence(write, seen, rules, setting));
        boolean indifferent = ClaimProof.check(write, seen, rules, setting) instanceof ClaimVerdict.Sound expiry
                && ClaimProof.check(write, seen.withLease(ClaimTable.LeaseKind.HEARTBEAT), rules, setting)
                        instanceof ClaimVerdict.Sound heartbeat
                && expiry.claims() == heartbeat.claims()
                && !deletes(write);
        return indifferent ? table.leaseKind() : evidence.assumeLease(table);
    }

    /**
     * Returns the rows that the enclosing routine has locked before this write, as with {@code SELECT … FOR UPDATE}.
     */
    private List<RoutineLock> locks(ParsedScript.Step step, Write write, Dialect dialect) {
        Tokens statement = step.statement().tokens();
        boolean quoted = write.at().text() != statement.text();
        if (write.writeScope().boundElsewhere() || (!quoted && write.at().start() == statement.start())) {
            return List.of();
        }
        List<Object> key = List.of(step, write.at().text());
        lastRoutine.keySet().retainAll(Set.of(key));
        // PostgreSQL and Oracle run a routine in one transaction. A quoted body ($$ … $$) indicates PostgreSQL.
        return lastRoutine
                .computeIfAbsent(
                        key,
                        unused -> new RoutineLocks(
                                quoted ? TokenCursor.of(write.at()).enclosingTokens() : statement,
                                quoted || dialect.id().equals("oracle")))
                .before(write);
    }

    /**
     * Checks a write whose SQL is correct by itself: that a claim is in a {@code @ClaimStatement} method, that the
     * claim's epoch is bound, that a DELETE does not restart the epoch, and that an acknowledgement tests the key.
     */
    private Optional<Diagnostic> checkContext(
            Write.ToTable write, ClaimTable table, ClaimVerdict.Sound sound, Wording wording) {
        if (sound.startsAtConstant()) {
            evidence.addConstantClaim(table.name());
        }
        if (sound.claims()
                && origin instanceof SqlOrigin.Code code
                && code.java().moduleHasClaims()
                && !code.java().claims()) {
            return Optional.of(ClaimMessages.claimOutside(table, code.java().method(), wording));
        }
        return bindings.other(sound.uses().stream()
                        .filter(use -> use.role() == EpochUse.Role.COMPARED)
                        .toList())
                .map(value -> Messages.boundToOther(WriteKindNames.of(write), table.name(), value, wording))
                .or(() -> bindings.other(sound.uses()).map(value -> ClaimMessages.storesOther(table, value, wording)))
                .or(() -> deletes(write) && evidence.addDelete(table.name())
                        ? Optional.of(ClaimMessages.restart(table, wording))
                        : Optional.empty())
                .or(() -> sound.acknowledges() && omitsKey(write, table)
                        ? Optional.of(ClaimMessages.withoutKey(table, wording))
                        : Optional.empty());
    }

    /**
     * Whether the WHERE clause of a single-table write lacks a column of the declared key. If no key is declared, none
     * is required: the table may have only one row, or take all epochs from one shared counter.
     */
    private static boolean omitsKey(Write write, ClaimTable table) {
        boolean singleTable = (write instanceof Write.Update update
                        && update.others().isEmpty())
                || (write instanceof Write.Delete delete && delete.others().isEmpty());
        // No two claims have the same ticket.
        return singleTable
                && !table.hasTicket()
                && table.declaredKey().stream()
                        .anyMatch(column -> ClaimWrites.condition(write).stream()
                                .flatMap(part -> part.list().stream())
                                .noneMatch(
                                        token -> token.isName() && token.value().equalsIgnoreCase(column)));
    }

    private static boolean deletes(Write write) {
        return write instanceof Write.Delete
                || (write instanceof Write.Merge merge
                        && merge.branches().stream().anyMatch(Write.Branch.Deletes.class::isInstance));
    }
}
