package dev.fencing.sqlrules.check;

import dev.fencing.finding.WriteContext;
import dev.fencing.sql.Verbs;
import dev.fencing.sql.proof.ProofRules;
import dev.fencing.sql.proof.claim.ClaimProof;
import dev.fencing.sql.proof.claim.ClaimSetting;
import dev.fencing.sql.proof.claim.ClaimVerdict;
import dev.fencing.sql.proof.fence.ClaimCheck;
import dev.fencing.sql.proof.fence.PossibleCheck;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.Writes;
import dev.fencing.sqlrules.context.ConfiguredTables;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Decides whether a statement's update count can show that the worker was fenced out. The count of a plain INSERT
 * cannot, because the INSERT either succeeds or throws.
 */
public record UpdateCountRules(Declarations declarations) {

    /** Whether the caller must test the update count. A non-job writer need not, because it is never fenced out. */
    public boolean matters(ParsedSql sql, WriteContext context) {
        ParsedSql resolved = ConfiguredTables.resolve(sql, context.configuredTables(), declarations);
        ClaimSetting setting = new ClaimStatements(declarations).setting(resolved, context);
        boolean isAssumed = context.values().areOfAssumedCheck()
                && PossibleCheck.of(resolved.tokens(), resolved.writes(), declarations)
                        .filter(each -> each.known().isEmpty())
                        .isPresent();
        return anyWrite(
                resolved,
                (write, table) ->
                        context.nonJobReason(table).isEmpty() && (isAssumed || matters(write, table, setting)));
    }

    /** See {@link ClaimStatements#endsPassedClaim}. */
    public boolean endsPassedClaim(ParsedSql sql, WriteContext context) {
        return new ClaimStatements(declarations).endsPassedClaim(sql, context);
    }

    /** Returns the claim check that a statement is; see {@link StatementRole#of}. */
    public Optional<StatementRole.Check> claimCheck(ParsedSql sql, boolean isLocked) {
        return StatementRole.of(sql, declarations, isLocked).check();
    }

    /** Returns the epoch column of a table that has the predicate. */
    public Optional<String> epochColumn(TableName table) {
        return declarations.fenced(table).filter(FencedTable::hasEpochColumn).map(FencedTable::epochColumn);
    }

    /** Whether any statement writes a fenced table, including by a plain insert. */
    public boolean areFenced(ParsedSql sql) {
        return anyWrite(sql, (write, table) -> declarations.fenced(table).isPresent());
    }

    /** Returns the fenced tables that the statements write, unless their update count shows a lost claim. */
    public List<FencedTable> writtenWithoutCheck(ParsedSql sql) {
        return declarations.fenced().stream()
                .filter(table -> anyWrite(
                        sql,
                        (write, name) ->
                                declarations.fenced(name).filter(table::equals).isPresent()
                                        && !(ClaimCheck.of(write, ProofRules.CODE, declarations)
                                                instanceof ClaimCheck.Checked)))
                .toList();
    }

    /** Whether any statement may insert rows into a fenced table. */
    public boolean insertsFenced(ParsedSql sql) {
        return anyWrite(
                sql,
                (write, table) -> declarations.fenced(table).isPresent()
                        && Verbs.INSERTING.upperCase().stream()
                                .anyMatch(verb -> write.at().is(0, verb)));
    }

    private static boolean anyWrite(ParsedSql sql, BiPredicate<Write.ToTable, TableName> test) {
        return sql.writes().stream()
                .anyMatch(write -> write instanceof Write.ToTable toTable
                        && toTable.target().name() instanceof Target.Name.Known known
                        && test.test(toTable, known.table()));
    }

    private boolean matters(Write.ToTable write, TableName table, ClaimSetting setting) {
        if (declarations
                .fenced(table)
                .filter(fenced -> !fenced.hasEpochColumn())
                .isPresent()) {
            // The table has no epoch column and relies on a fenced transaction, which throws if the claim is stale. An
            // update count of 0 signals a stale claim only if the statement itself checks the claim table.
            return ClaimCheck.of(write, ProofRules.CODE, declarations) instanceof ClaimCheck.Checked;
        }
        if (declarations.fenced(table).isPresent()) {
            boolean plain = Writes.onlyInserts(write);
            return !plain && !(write instanceof Write.NeverFenced) && !(write instanceof Write.Unreadable);
        }
        Optional<ClaimTable> claims = declarations.claim(table);
        return claims.isPresent()
                && ClaimProof.check(write, claims.get(), ProofRules.CODE, setting) instanceof ClaimVerdict.Sound sound
                && sound.acknowledges();
    }
}
