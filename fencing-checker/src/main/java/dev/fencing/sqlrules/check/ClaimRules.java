package dev.fencing.sqlrules.check;

import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.EpochNames;
import dev.fencing.sql.proof.EpochUse;
import dev.fencing.sql.proof.ProofRules;
import dev.fencing.sql.proof.claim.ClaimProof;
import dev.fencing.sql.proof.claim.ClaimSetting;
import dev.fencing.sql.proof.claim.ClaimVerdict;
import dev.fencing.sql.proof.claim.Move;
import dev.fencing.sql.proof.claim.RoutineLock;
import dev.fencing.sql.proof.claim.RoutineLocks;
import dev.fencing.sql.proof.fence.InsertProof;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.WriteScope;
import dev.fencing.sql.writes.Writes;
import dev.fencing.sqlrules.context.ClaimTableEvidence;
import dev.fencing.sqlrules.context.ConfiguredTables;
import dev.fencing.sqlrules.context.DeclaredTables;
import dev.fencing.sqlrules.context.DeletedKeys;
import dev.fencing.sqlrules.context.EpochBindings;
import dev.fencing.sqlrules.context.EpochCounters;
import dev.fencing.sqlrules.context.ProtocolCollector;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.fix.FixAdvisor;
import dev.fencing.sqlrules.message.ClaimMessages;
import dev.fencing.sqlrules.message.ClaimWrites;
import dev.fencing.sqlrules.message.Diagnostic;
import dev.fencing.sqlrules.message.Messages;
import dev.fencing.sqlrules.message.WriteKindNames;
import dev.fencing.sqlrules.parse.ParsedScript;
import dev.fencing.sqlrules.result.PendingResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks writes to claim tables, using the statement and what is known about the Java code or routine around it. */
final class ClaimRules {

    private record RoutineKey(ParsedScript.Step step, SqlText body) {}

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
    private final ProtocolCollector protocols;

    /**
     * The row locks of the stored routine that was checked last, so that its body is searched once for all of its
     * writes. The map has at most one entry. Its key is the defining statement and the text of the body.
     */
    private final Map<RoutineKey, RoutineLocks> lastRoutine = new HashMap<>();

    ClaimRules(
            SqlOrigin origin,
            EpochBindings bindings,
            ClaimTableEvidence evidence,
            EpochCounters counters,
            ProtocolCollector protocols) {
        this.protocols = protocols;
        this.counters = counters;
        this.origin = origin;
        this.bindings = bindings;
        this.evidence = evidence;
    }

    /** Proves a write to a claim table, and reports {@code UnfencedClaim} or {@code UnfencedAcknowledgement}. */
    WriteOutcome check(DeclaredWrite declared, ClaimTable declaration, DeclaredTables tables) {
        Write.ToTable write = declared.write();
        ClaimTable exposed = declared.target().rename(declaration);
        ClaimSetting ofStatement = withNewJob(
                write,
                exposed,
                setting(declared.step(), write.at(), tables).with(locks(declared.step(), write, declared.dialect())));
        ClaimTable table =
                declaration.withLease(leaseKind(write, declaration, exposed, declared.proofRules(), ofStatement));
        ClaimTable target = exposed.withLease(table.leaseKind());
        // The transaction is followed only for a statement that is not correct by itself.
        ClaimSetting setting = declared.isTopLevel()
                        && !(ClaimProof.check(write, target, declared.proofRules(), ofStatement)
                                instanceof ClaimVerdict.Sound)
                ? ofStatement.with(origin.context().values().selectHeldRow())
                : ofStatement;
        ClaimVerdict verdict = ClaimProof.check(write, target, declared.proofRules(), setting);
        Wording wording = declared.wording();
        boolean isPlain = declared.isTopLevel() && write instanceof Write.UpdateOrDelete;
        boolean hasNoClaim = declared.isTopLevel()
                && origin.context().nonJobReason(table.name()).isPresent()
                && (isPlain || ClaimProof.enqueuesOrUpdates(write, target, declared.proofRules(), setting));
        // A migration runs once, so its own statements are no part of the protocol.
        boolean runsOnce = origin instanceof SqlOrigin.Migration && declared.isTopLevel();
        List<Move> moves =
                runsOnce ? List.of() : ClaimProof.moves(write, target, declared.proofRules(), setting, hasNoClaim);
        ProtocolRules protocol = new ProtocolRules(protocols, table, wording);
        if (origin.context().values().selectFirst()) {
            List<Move> purges =
                    moves.stream().map(move -> move.by(Move.Role.PURGE)).toList();
            protocol.add(declared.step().script(), write.at(), setting, purges);
            Diagnostic alone = ClaimMessages.ofNonJobWriter(table, nextEpoch(table, wording), wording);
            return verdict.equals(ClaimVerdict.Sound.UNCLAIMED)
                    ? WriteOutcome.of(checkContext(write, table, ClaimVerdict.Sound.UNCLAIMED, wording)
                            .or(() -> protocol.checkOverruling(purges, alone)))
                    : WriteOutcome.violation(alone);
        }
        protocol.add(declared.step().script(), write.at(), setting, moves);
        FixAdvisor advisor = declared.advisor(origin);
        if (verdict instanceof ClaimVerdict.Sound sound) {
            return WriteOutcome.of(checkContext(write, table, sound, wording)
                    .or(() -> protocol.check(moves, Optional.of(advisor)))
                    .or(() -> hasNoClaim ? Optional.empty() : protocol.checkHeldStatuses(moves))
                    .or(() -> protocol.checkSpelling(moves, declared.dialect())));
        }
        if (verdict instanceof ClaimVerdict.UndeclaredStatus undeclared) {
            return WriteOutcome.violation(ClaimMessages.undeclaredStatus(table, undeclared.status(), wording));
        }
        RejectedJobWrite rejected = new RejectedJobWrite(
                declared, origin, counters, protocol, target, setting, moves, nextEpoch(table, wording));
        if (hasNoClaim) {
            Diagnostic alone = rejected.ofNonJobWriter().about(rejected.mendingStatuses());
            return moves.stream().allMatch(Move::needsNoClaim)
                    ? WriteOutcome.of(checkContext(write, table, ClaimVerdict.Sound.UNCLAIMED, wording)
                            .or(() -> protocol.checkOverruling(moves, alone))
                            .or(() -> protocol.check(moves, Optional.of(advisor))))
                    : WriteOutcome.violation(alone);
        }
        List<Move> withoutClaim = ClaimProof.moves(write, target, declared.proofRules(), setting, true);
        boolean needsNoClaim = isPlain
                && write instanceof Write.Update
                && withoutClaim.stream().allMatch(move -> move.role() == Move.Role.OTHER);
        if (runsOnce && needsNoClaim && withoutClaim.stream().allMatch(Move::keepsClaim)) {
            // A back-fill of another column is no worker's, and leaves every claim as it is.
            return WriteOutcome.of(Optional.empty());
        }
        Diagnostic diagnostic;
        if (verdict instanceof ClaimVerdict.UnfencedClaim claim) {
            diagnostic = rejected.ofClaim(claim.why());
        } else if (verdict instanceof ClaimVerdict.UnfencedAcknowledgement acknowledgement) {
            diagnostic = rejected.ofAcknowledgement(acknowledgement.why(), needsNoClaim && !runsOnce);
        } else {
            throw new AssertionError("unknown verdict: " + verdict);
        }
        return new WriteOutcome(
                Optional.of(diagnostic.about(rejected.mendingStatuses())), EpochResetRules.isReset(declared, origin));
    }

    /** Checks the queries in a statement that lock a job's row by its epoch. They are the holder's claim checks. */
    List<PendingResult> checkQueries(
            ParsedScript.Step step, Tokens statement, WriteScope scope, ProofRules rules, DeclaredTables tables) {
        List<PendingResult> results = new ArrayList<>();
        for (ClaimTable table : tables.declarations().claims()) {
            if (statement.names().noneMatch(table.epochColumn()::equals)) {
                continue;
            }
            ClaimSetting setting = setting(step, statement, tables);
            ProtocolRules protocol = new ProtocolRules(protocols, table, origin.wording(table.name()));
            if (step.writes().isEmpty()) {
                Select.allIn(statement).forEach(query -> protocol.addPoll(query, setting));
            }
            // A claim method locks a row to take it, and not to check a claim.
            for (Select query : setting.inClaimMethod() ? List.<Select>of() : Select.allIn(statement)) {
                List<Move> moves =
                        ClaimProof.check(query, table, new EpochNames(scope, rules, table.epochColumn()), setting)
                                .stream()
                                .toList();
                protocol.add(step.script(), query.tokens(), setting, moves);
                protocol.check(moves, Optional.empty())
                        .or(() -> protocol.checkSpelling(moves, step.script().dialect()))
                        .ifPresent(found -> results.add(
                                PendingResult.ofChange(step, query.tokens(), table.name(), Optional.of(found))));
            }
        }
        return results;
    }

    /** Adding 1 to an epoch that comes from a sequence would give one that the sequence issues again. */
    private String nextEpoch(ClaimTable table, Wording wording) {
        return counters.nextValues().getOrDefault(table.epochColumn(), wording.column(table.epochColumn()) + " + 1");
    }

    /**
     * Takes the first epoch of a new job for 0 if it is bound from the job's object. That object is usually a
     * parameter, and whatever it holds, the insert changes no row that a worker has claimed.
     */
    private ClaimSetting withNewJob(Write.ToTable write, ClaimTable table, ClaimSetting setting) {
        if (setting.inClaimMethod() || !Writes.onlyInserts(write)) {
            return setting;
        }
        List<Token> first = InsertProof.values(write).getOrDefault(table.epochColumn(), List.of()).stream()
                .flatMap(Tokens::parameters)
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

    private ClaimSetting setting(ParsedScript.Step step, Tokens at, DeclaredTables tables) {
        Dialect dialect = step.script().dialect();
        boolean bound =
                origin instanceof SqlOrigin.Code && at.text() == step.script().text();
        return new ClaimSetting(
                origin instanceof SqlOrigin.Code code && code.java().claims(),
                !SIMULTANEOUS_ASSIGNMENT.contains(dialect.id()),
                bound
                        ? token -> bindings.value(token, origin.context())
                                .map(value -> ConfiguredTables.resolve(
                                        value, origin.context().configuredTables(), tables, dialect))
                        : ClaimSetting.NONE.bound(),
                List.of());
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
                && !Writes.deletes(write);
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
        RoutineKey key = new RoutineKey(step, write.at().text());
        lastRoutine.keySet().retainAll(Set.of(key));
        // PostgreSQL and Oracle run a routine in one transaction. A quoted body ($$ … $$) indicates PostgreSQL.
        return lastRoutine
                .computeIfAbsent(
                        key,
                        _ -> new RoutineLocks(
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
        DeletedKeys keys = protocols.keysOf(wording.mappedTable().orElse(table.name()));
        if (sound.startsAtConstant()) {
            keys.addConstantClaim();
        } else if (sound.claims()
                && (write.at().hasAny("NEXTVAL")
                        || (write.at().hasAny("NEXT") && write.at().hasAny("VALUE")))) {
            keys.addSequence();
        } else if (sound.claims()) {
            keys.addCountingClaim();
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
                .map(value -> ClaimMessages.boundToOther(
                        table, Messages.boundToOther(WriteKindNames.of(write), table.name(), value, wording)))
                .or(() -> bindings.other(sound.uses()).map(value -> ClaimMessages.storesOther(table, value, wording)))
                .or(() -> Writes.deletes(write)
                                && keys.addDelete(origin instanceof SqlOrigin.Migration
                                        && write.writeScope().kind() == WriteScope.Kind.SCRIPT)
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
    static boolean omitsKey(Write write, ClaimTable table) {
        boolean singleTable =
                write instanceof Write.UpdateOrDelete change && change.others().isEmpty();
        // No two claims have the same ticket.
        return singleTable && !table.hasTicket() && ClaimWrites.omitsKey(table, write);
    }
}
