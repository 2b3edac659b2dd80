package dev.fencing.sqlrules.check;

import dev.fencing.finding.Bindings;
import dev.fencing.finding.WriteContext;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.ProofRules;
import dev.fencing.sql.proof.claim.ClaimEnd;
import dev.fencing.sql.proof.claim.ClaimOutput;
import dev.fencing.sql.proof.claim.ClaimProof;
import dev.fencing.sql.proof.claim.ClaimSetting;
import dev.fencing.sql.proof.claim.ClaimVerdict;
import dev.fencing.sql.proof.claim.EpochAssignments;
import dev.fencing.sql.proof.claim.EpochQuery;
import dev.fencing.sql.proof.claim.Grant;
import dev.fencing.sql.proof.claim.Move;
import dev.fencing.sql.proof.claim.RowKeys;
import dev.fencing.sql.proof.fence.JobRowCheck;
import dev.fencing.sql.proof.fence.JobRowWrite;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.Writes;
import dev.fencing.sqlrules.context.ConfiguredTables;
import dev.fencing.sqlrules.context.DeclaredTables;
import dev.fencing.sqlrules.context.EpochBindings;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Finds the correct claims in a SQL string, and the queries that return a claim table's epoch. */
public record ClaimStatements(Declarations declarations) {

    /**
     * A statement that claims a job's row and increases its epoch.
     *
     * @param stored the bound value for each column that the statement sets with {@code column = ?}
     * @param tickets the values that it stores as a ticket
     * @param inSession the values of the session that hold its new epoch. There are none if it may claim several rows.
     */
    public record Claim(
            Grant grant,
            Map<String, BoundValue> stored,
            List<BoundValue> tickets,
            RowKeys keys,
            ClaimOutput output,
            Set<String> inSession) {}

    /**
     * A query that reads the epoch from a claim table.
     *
     * @param required the bound value for each column that the condition tests with {@code column = ?}
     * @param givenEpoch whether its condition includes {@code epoch = ?}, so that it cannot return any other epoch
     * @param isSingle whether it returns at most one row
     */
    public record Read(
            EpochQuery query, Map<String, BoundValue> required, boolean givenEpoch, RowKeys keys, boolean isSingle) {}

    public List<Claim> claimsIn(ParsedSql written, WriteContext context) {
        ParsedSql text = ConfiguredTables.resolve(written, context.configuredTables(), declarations);

        ClaimSetting setting = setting(text, context).asClaimMethod();
        List<Claim> claims = new ArrayList<>();
        for (Write write : text.writes()) {
            ClaimTable table =
                    Target.tableOf(write).flatMap(declarations::claim).orElse(null);
            if (table != null
                    && write instanceof Write.ToTable toTable
                    && ClaimProof.check(toTable, table, ProofRules.CODE, setting) instanceof ClaimVerdict.Sound sound) {
                sound.grant()
                        .ifPresent(grant -> claims.add(new Claim(
                                grant,
                                values(grant.stored(), setting),
                                grant.tickets().stream()
                                        .flatMap(each -> setting.bound().apply(each).stream())
                                        .toList(),
                                RowKeys.of(write, text.tokens(), table),
                                ClaimOutput.of(text.tokens(), write, table),
                                inSession(write, text))));
            }
        }
        return claims;
    }

    /** Whether a statement may change a row of a claim table that a worker holds, without comparing its epoch. */
    public boolean changesHeldRows(ParsedSql written, WriteContext context) {
        ParsedSql text = ConfiguredTables.resolve(written, context.configuredTables(), declarations);
        ClaimSetting setting = setting(text, context);
        return text.writes().stream()
                .anyMatch(write -> write instanceof Write.ToTable toTable
                        && !Writes.onlyInserts(write)
                        && Target.tableOf(write)
                                .flatMap(declarations::claim)
                                .filter(table -> !(ClaimProof.check(toTable, table, ProofRules.CODE, setting)
                                        instanceof ClaimVerdict.Sound))
                                .isPresent());
    }

    /** Whether a statement that {@link #changesHeldRows} ends the claim of a job whose key it is given. */
    public boolean endsAnyClaimOfKey(ParsedSql written, WriteContext context) {
        ParsedSql text = ConfiguredTables.resolve(written, context.configuredTables(), declarations);
        return changesHeldRows(written, context)
                && text.writes().stream().anyMatch(write -> endsClaimOfKey(write, text, context));
    }

    private boolean endsClaimOfKey(Write write, ParsedSql text, WriteContext context) {
        Optional<ClaimTable> table = Target.tableOf(write).flatMap(declarations::claim);
        return write instanceof Write.ToTable toTable
                && table.isPresent()
                && !RowKeys.of(write, text.tokens(), table.get()).values().isEmpty()
                && !ClaimProof.moves(toTable, table.get(), ProofRules.CODE, setting(text, context), true).stream()
                        .allMatch(Move::keepsClaim);
    }

    public List<Read> readsIn(ParsedSql text, WriteContext context) {
        ClaimSetting setting = setting(text, context);
        BoundValue result = BoundValue.named("").with(text.resultColumn("1"));
        Tokens query = ConfiguredTables.resolve(
                        result, context.configuredTables(), new DeclaredTables(declarations), text.dialect())
                .selected()
                .orElseThrow()
                .query();
        return declarations.claims().stream()
                .flatMap(table -> EpochQuery.of(query, table).stream()
                        .map(found -> new Read(
                                found,
                                values(found.equalities(), setting),
                                found.equalities().containsKey(table.epochColumn()),
                                RowKeys.of(query, table),
                                RowKeys.of(query, table).selectsOneRow() || isLimitedToOne(query))))
                .toList();
    }

    private Set<String> inSession(Write write, ParsedSql text) {
        JobRowWrite rows = JobRowWrite.of(write, declarations).orElseThrow();
        RowKeys keys = RowKeys.of(write, text.tokens(), rows.table());
        // A table without a declared key may have only one row.
        boolean isOne = rows.rows() != JobRowWrite.Rows.ANY
                || keys.selectsOneRow()
                || isLimitedToOne(write.at())
                || (rows.table().declaredKey().isEmpty() && !keys.isList());
        return isOne ? EpochAssignments.rememberedBy(write, rows.table()) : Set.of();
    }

    private static boolean isLimitedToOne(Tokens query) {
        int limit = TokenCursor.of(query).find(0, query.size(), "LIMIT", "FIRST", "TOP");
        return limit >= 0
                && limit + 1 < query.size()
                && query.part(limit + 1, limit + 2).asWritten().equals("1");
    }

    /** Returns the rows that each statement of a holder changes. */
    public List<RowKeys> acknowledgementsIn(ParsedSql written, WriteContext context) {
        ParsedSql text = ConfiguredTables.resolve(written, context.configuredTables(), declarations);
        ClaimSetting setting = setting(text, context);
        return text.writes().stream()
                .flatMap(write -> Target.tableOf(write)
                        .flatMap(declarations::claim)
                        .filter(table -> write instanceof Write.ToTable toTable
                                && ClaimProof.check(toTable, table, ProofRules.CODE, setting)
                                        instanceof ClaimVerdict.Sound sound
                                && sound.acknowledges())
                        .map(table -> RowKeys.of(write, text.tokens(), table))
                        .stream())
                .toList();
    }

    /** Whether a statement ends another worker's claim by the epoch that its writer has seen, as a reaper may. */
    public boolean endsSeenClaim(ParsedSql text, WriteContext context) {
        return text.writes().size() == 1
                && text.writes().get(0) instanceof Write.ToTable write
                && JobRowCheck.of(write, declarations) instanceof JobRowCheck.Checked checked
                && ClaimProof.check(write, checked.table(), ProofRules.CODE, setting(text, context))
                        .equals(ClaimVerdict.Sound.UNCLAIMED);
    }

    /** Whether that is so only because of the row that the callers of its method have seen and pass. */
    public boolean endsPassedClaim(ParsedSql text, WriteContext context) {
        return endsSeenClaim(text, context)
                && !endsSeenClaim(
                        text,
                        context.with(
                                context.configuredTables(),
                                (name, ordinal) ->
                                        context.values().boundTo(name, ordinal).map(BoundValue::withoutPassed)));
    }

    /** Whether the only write of a text ends a claim. */
    public boolean endsClaim(ParsedSql written, WriteContext context) {
        ParsedSql text = ConfiguredTables.resolve(written, context.configuredTables(), declarations);
        return text.writes().size() == 1
                && acknowledgementsIn(written, context).stream()
                        .anyMatch(
                                keys -> ClaimEnd.isMadeBy(text.writes().get(0), keys.table(), setting(text, context)));
    }

    /** Returns how a query selects the rows of each claim table that it locks. */
    public List<RowKeys> locksIn(ParsedSql text) {
        return declarations.claims().stream()
                .filter(table -> text.writes().isEmpty() && RowKeys.areLocked(text.tokens(), table))
                .map(table -> RowKeys.of(text.tokens(), table))
                .toList();
    }

    /**
     * Returns the {@link ClaimSetting} that tells the claim proof which values are bound to the parameters of
     * {@code text}.
     */
    ClaimSetting setting(ParsedSql text, WriteContext context) {
        Function<Token, Optional<BoundValue>> bound = bindings(text, context.values());

        return ClaimSetting.of(token -> bound.apply(token)
                .map(value -> ConfiguredTables.resolve(
                        value, context.configuredTables(), new DeclaredTables(declarations), text.dialect()))
                .or(() -> ClaimSetting.NONE.bound().apply(token)));
    }

    /**
     * Describes the column {@code label} of a query's result, together with the values bound to the query's parameters.
     */
    public static BoundValue.Selected resultColumn(ParsedSql query, String label, WriteContext.Values values) {
        return new BoundValue.Selected(query.tokens(), label, bindings(query, values));
    }

    /** Returns a function that maps each parameter token of {@code text} to the value that is bound to it. */
    private static Function<Token, Optional<BoundValue>> bindings(ParsedSql text, WriteContext.Values values) {
        EpochBindings parameters = EpochBindings.of(text, Bindings.unknown());
        WriteContext context = WriteContext.NONE.with(List.of(), values);
        return token -> parameters.value(token, context);
    }

    private static Map<String, BoundValue> values(Map<String, Token> parameters, ClaimSetting setting) {
        Map<String, BoundValue> values = new HashMap<>();
        parameters.forEach(
                (column, token) -> setting.bound().apply(token).ifPresent(value -> values.put(column, value)));
        return values;
    }
}
