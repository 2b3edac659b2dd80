package dev.fencing.sql.proof.claim;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.EpochNames;
import dev.fencing.sql.proof.EpochUse;
import dev.fencing.sql.proof.ProofRules;
import dev.fencing.sql.proof.Reason;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.proof.fence.ClaimCheck;
import dev.fencing.sql.proof.fence.InsertProof;
import dev.fencing.sql.proof.fence.InsertedRows;
import dev.fencing.sql.proof.fence.MergeProof;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TableSource;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Condition;
import dev.fencing.sql.writes.TableReference;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.Writes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks a write to a claim table: a new claim must raise the job's epoch, and any other change to a held job must
 * compare the epoch. {@link Transition} has the rules for updates and deletes, {@link NewRow} those for inserts.
 */
public final class ClaimProof {

    private final Write.ToTable write;
    private final ClaimTable table;
    private final ProofRules rules;
    private final ClaimSetting setting;
    private final Set<LeaseEvidence> evidence = EnumSet.noneOf(LeaseEvidence.class);

    /** The moves of each part of the write, given whether it is known that no worker runs it. */
    private final List<Function<Boolean, Stream<Move>>> moves = new ArrayList<>();

    private boolean addsOnlyFreeRows = true;

    private ClaimProof(Write.ToTable write, ClaimTable table, ProofRules rules, ClaimSetting setting) {
        this.setting = setting;
        this.write = write;
        this.table = table;
        this.rules = rules;
    }

    /** Checks one write, given what is known about the code around it, such as the values bound to its parameters. */
    public static ClaimVerdict check(Write.ToTable write, ClaimTable table, ProofRules rules, ClaimSetting setting) {
        ClaimVerdict verdict = new ClaimProof(write, table, rules, setting).verdict();
        // A caller's constants only ever prove a statement. They are tried in every combination, which may be more than
        // the callers pass, and a baseline needs a finding to keep its rule when a caller changes.
        return verdict instanceof ClaimVerdict.Sound || !setting.hasPassedValues(write.at())
                ? verdict
                : new ClaimProof(write, table, rules, setting.withoutPassedValues()).verdict();
    }

    /**
     * Returns what a write does as a step of its table's {@link Protocol}.
     *
     * @param hasNoClaim whether it is known that no worker runs it
     */
    public static List<Move> moves(
            Write.ToTable write, ClaimTable table, ProofRules rules, ClaimSetting setting, boolean hasNoClaim) {
        ClaimProof proof = new ClaimProof(write, table, rules, setting);
        if (!(proof.verdict() instanceof ClaimVerdict.Sound) && setting.hasPassedValues(write.at())) {
            ClaimProof own = new ClaimProof(write, table, rules, setting.withoutPassedValues());
            proof = own.verdict() instanceof ClaimVerdict.Sound || !hasNoClaim ? own : proof;
        }
        return proof.moves.stream().flatMap(part -> part.apply(hasNoClaim)).toList();
    }

    /**
     * Whether a write is an upsert or a merge that code without a claim may run: it grants none, in a new row or an old
     * one.
     */
    public static boolean enqueuesOrUpdates(
            Write.ToTable write, ClaimTable table, ProofRules rules, ClaimSetting setting) {
        if (!isUpsert(write)) {
            return false;
        }
        ClaimProof proof = new ClaimProof(write, table, rules, setting);
        proof.verdict();
        List<Move> moves =
                proof.moves.stream().flatMap(part -> part.apply(true)).toList();
        return proof.addsOnlyFreeRows && !moves.isEmpty() && moves.stream().allMatch(Move::needsNoClaim);
    }

    private static boolean isUpsert(Write write) {
        return write instanceof Write.Merge || Writes.isUpsert(write);
    }

    /** Returns the move of a query that locks a row of the table by its epoch, as a claim check does. */
    public static Optional<Move> check(Select query, ClaimTable table, EpochNames names, ClaimSetting setting) {
        for (TableSource each : query.from().sources()) {
            QuerySource source = new QuerySource(each);
            boolean locks = !query.locks().isEmpty()
                    || ClaimCheck.hasLockHint(each)
                    || names.rules().writesTakeTurns();
            if (locks && source.table().filter(table.name()::matches).isPresent()) {
                Scope scope = Scope.ofQuery(source.alias(), table.epochColumn(), Map.of(), names);
                return new Transition(
                                new RowChange(table, scope, List.of()), List.of(query.where()), List.of(), setting)
                        .moves(false, false).stream()
                                .filter(move -> move.role() == Move.Role.HOLDER)
                                .map(move -> move.by(Move.Role.CHECK))
                                .findFirst();
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the evidence in a write for what the table's lease column holds: the time when the lease expires, or the
     * time of the worker's last heartbeat. An incorrect write is evidence too.
     */
    public static Set<LeaseEvidence> leaseEvidence(
            Write.ToTable write, ClaimTable table, ProofRules rules, ClaimSetting setting) {
        ClaimProof proof = new ClaimProof(write, table, rules, setting);
        proof.verdict();
        return proof.evidence;
    }

    private ClaimVerdict verdict() {
        if (write instanceof Write.Update update) {
            return changed(
                    scope(update.others()),
                    update.assignments(),
                    update.condition().parts(),
                    setting.assignsInOrder());
        }
        if (write instanceof Write.Delete delete) {
            return changed(scope(delete.others()), List.of(), delete.condition().parts(), false);
        }
        if (write instanceof Write.Insert insert) {
            return inserted(insert);
        }
        if (write instanceof Write.Merge merge) {
            return merged(merge);
        }
        if (write instanceof Write.NeverFenced never && addsRowsWithoutEpoch(never)) {
            return ClaimVerdict.Sound.UNCLAIMED;
        }
        return new ClaimVerdict.UnfencedAcknowledgement(Reason.Kind.CONDITION_IMPOSSIBLE.saying(
                "it cannot have a condition on " + rules.wording().column(table.epochColumn())));
    }

    private Scope scope(List<TableReference> others) {
        return Scope.of(write, table.epochColumn(), Optional.empty(), others, rules);
    }

    private ClaimVerdict inserted(Write.Insert insert) {
        List<TableReference> sources = insert.source() instanceof Write.Source.Query query ? query.from() : List.of();
        List<Select> rows = InsertProof.rows(insert.source()).orElse(List.of());
        Map<String, List<Tokens>> values =
                new HashMap<>(InsertedRows.values(insert.columns().orElse(List.of()), rows));
        values.replaceAll((column, all) -> all.stream()
                .map(value -> RowChange.inlined(column, value, table, setting))
                .toList());
        Scope scope = scope(sources);
        ClaimVerdict existing = existing(insert, scope, values);
        return added(insert.columns().orElse(List.of()), rows, scope, existing);
    }

    private ClaimVerdict changed(Scope scope, List<Assignment> assignments, List<Tokens> where, boolean inOrder) {
        List<Assignment> inlined = RowChange.inlined(assignments, table, setting);
        moves.add(hasNoClaim -> new ConditionalUpdate(table, scope, setting, inOrder, true)
                .transitions(inlined, where).stream()
                        .flatMap(each -> each.moves(assignments.isEmpty(), hasNoClaim).stream()));
        return mostSevere(new ConditionalUpdate(table, scope, setting, inOrder, false)
                .transitions(inlined, where).stream().map(this::verdictOn).toList());
    }

    private ClaimVerdict verdictOn(Transition transition) {
        transition.leaseEvidence().ifPresent(evidence::add);
        return transition.verdict();
    }

    private ClaimVerdict existing(Write.Insert insert, Scope scope, Map<String, List<Tokens>> values) {
        if (insert.onExisting() instanceof Write.OnExisting.Updates updates) {
            return changed(
                    scope.with(updates.incoming(), values),
                    updates.assignments(),
                    updates.condition().parts(),
                    false);
        }
        if (insert.onExisting() instanceof Write.OnExisting.Assigns assigns
                && !assigns.assignments().stream().allMatch(each -> RowChange.keeps(each, scope))) {
            Scope aliased = assigns.incoming()
                    .filter(alias -> alias.renamed().isEmpty())
                    .map(alias -> scope.with(alias.name(), values))
                    .orElse(scope);
            return changed(aliased.with(Scope.INCOMING, values), assigns.assignments(), List.of(), true);
        }
        return ClaimVerdict.Sound.UNCLAIMED;
    }

    private ClaimVerdict merged(Write.Merge merge) {
        Scope scope = scope(List.of(merge.source()));
        List<Tokens> on = MergeProof.hasUnmatched(merge.at()) ? List.of() : List.of(merge.on());
        List<ClaimVerdict> verdicts = new ArrayList<>();
        for (Write.Branch branch : merge.branches()) {
            if (branch instanceof Write.Branch.Updates updates) {
                verdicts.add(changed(scope, updates.assignments(), parts(updates.condition(), on), false));
            } else if (branch instanceof Write.Branch.Deletes deletes) {
                verdicts.add(changed(scope, List.of(), parts(deletes.condition(), on), false));
            }
        }
        ClaimVerdict verdict = mostSevere(verdicts);
        Tokens none = write.at().part(0, 0);
        for (Write.Branch branch : merge.branches()) {
            if (branch instanceof Write.Branch.Inserts inserts) {
                verdict = added(
                        inserts.columns().orElse(List.of()),
                        List.of(Select.row(none, inserts.values())),
                        scope,
                        verdict);
            }
        }
        return verdict;
    }

    /**
     * Checks the rows that an INSERT or MERGE adds, and returns the verdict on the whole statement.
     *
     * @param existing the verdict on what the statement does to existing rows, as in {@code ON CONFLICT DO UPDATE}
     */
    private ClaimVerdict added(List<String> columns, List<Select> rows, Scope scope, ClaimVerdict existing) {
        if (rows.isEmpty() || rows.stream().anyMatch(row -> row.values().size() != columns.size())) {
            addsOnlyFreeRows &= !columns.contains(table.epochColumn());
            return columns.contains(table.epochColumn())
                    ? new ClaimVerdict.UnfencedClaim(Reason.Kind.STORES_UNKNOWN.saying(
                            "the " + rules.wording().column(table.epochColumn()) + " of its new rows is unknown"))
                    : existing;
        }
        boolean takesOver = existing instanceof ClaimVerdict.Sound sound && sound.claims();
        NewRow check = new NewRow(write, table, scope, columns, takesOver, setting);
        rows.forEach(row -> check.leaseEvidence(row).ifPresent(evidence::add));
        moves.add(any -> check.moves(rows.get(0)));
        addsOnlyFreeRows &= rows.stream().map(check::verdict).allMatch(ClaimVerdict.Sound.UNCLAIMED::equals);
        return mostSevere(Stream.concat(Stream.of(existing), rows.stream().map(check::verdict))
                .toList());
    }

    /**
     * Whether the write is a COPY whose column list leaves out the epoch, as in {@code COPY jobs (id, status) FROM …}.
     * Such a COPY is treated as adding unclaimed jobs.
     */
    private boolean addsRowsWithoutEpoch(Write.NeverFenced never) {
        Tokens at = never.at();
        TokenCursor cursor = TokenCursor.of(at);
        int open = cursor.find(0, at.size(), "(", "FROM");
        return at.is(0, "COPY")
                && at.is(open, "(")
                && cursor.isBalanced()
                && !at.part(open, cursor.groupEnd(open)).mentions(table.epochColumn());
    }

    private static List<Tokens> parts(Condition condition, List<Tokens> on) {
        List<Tokens> parts = new ArrayList<>(condition.parts());
        parts.addAll(on);
        return parts;
    }

    private static ClaimVerdict mostSevere(List<ClaimVerdict> verdicts) {
        boolean constant = false;
        List<Grant> grants = new ArrayList<>();
        boolean acknowledges = false;
        List<EpochUse> uses = new ArrayList<>();
        for (ClaimVerdict verdict : verdicts) {
            if (!(verdict instanceof ClaimVerdict.Sound sound)) {
                return verdicts.stream()
                        .filter(ClaimVerdict.UnfencedClaim.class::isInstance)
                        .findFirst()
                        .orElse(verdict);
            }
            constant |= sound.startsAtConstant();
            sound.grant().ifPresent(grants::add);
            acknowledges |= sound.acknowledges();
            uses.addAll(sound.uses());
        }
        Optional<Grant> grant = grants.stream()
                .reduce((one, other) -> Grant.opaque(one.certain() && other.certain())
                        .withTickets(one.tickets())
                        .withTickets(other.tickets()));
        return new ClaimVerdict.Sound(grant, acknowledges && grant.isEmpty(), uses, constant);
    }
}
