package dev.fencing.rule.check;

import dev.fencing.proof.ProofRules;
import dev.fencing.proof.claim.ClaimProof;
import dev.fencing.proof.claim.ClaimVerdict;
import dev.fencing.proof.fence.ClaimCheck;
import dev.fencing.rule.WriteContext;
import dev.fencing.rule.context.ConfiguredTables;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.dialect.Dialects;
import dev.fencing.sql.script.Statement;
import dev.fencing.sql.script.Statements;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableName;
import dev.fencing.write.Target;
import dev.fencing.write.Write;
import dev.fencing.write.parse.WriteFinder;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Whether the number of rows that a text writes says something: a plain insert either works or throws. */
public final class UpdateCountRules {

    private final Declarations declarations;

    public UpdateCountRules(Declarations declarations) {
        this.declarations = declarations;
    }

    /** Whether the number of rows that any statement in a text writes must be looked at. */
    public boolean matters(SqlText text) {
        return matters(text, WriteContext.NONE);
    }

    /** The same in a known context. Nothing fences out a writer that is not a job. */
    public boolean matters(SqlText text, WriteContext context) {
        return isAny(
                ConfiguredTables.resolve(text, context.configuredTables(), declarations),
                (write, table) -> context.nonJobReason(table).isEmpty() && matters(write, table));
    }

    /** Whether any statement in a text writes a fenced table, be it by a plain insert. */
    public boolean areFenced(SqlText text) {
        return isAny(text, (write, table) -> declarations.fenced(table).isPresent());
    }

    private static boolean isAny(SqlText text, BiPredicate<Write.ToTable, TableName> wanted) {
        Dialect dialect = Dialects.detect(text);
        for (Statement statement : Statements.split(text, dialect)) {
            for (Write write : WriteFinder.writesIn(statement, dialect)) {
                if (write instanceof Write.ToTable toTable
                        && toTable.target().name() instanceof Target.Name.Known known
                        && wanted.test(toTable, known.table())) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean matters(Write.ToTable write, TableName table) {
        if (declarations
                .fenced(table)
                .filter(fenced -> !fenced.hasEpochColumn())
                .isPresent()) {
            // A fenced transaction throws; only a statement that checks the claim itself reports through its count.
            return ClaimCheck.of(write, ProofRules.CODE, declarations) instanceof ClaimCheck.Checked;
        }
        if (declarations.fenced(table).isPresent()) {
            boolean plain = write instanceof Write.Insert insert
                    && (insert.onExisting() instanceof Write.OnExisting.Fails
                            || insert.onExisting() instanceof Write.OnExisting.Keeps);
            return !plain && !(write instanceof Write.NeverFenced) && !(write instanceof Write.Unreadable);
        }
        Optional<ClaimTable> claims = declarations.claim(table);
        return claims.isPresent()
                && ClaimProof.judge(write, claims.get(), ProofRules.CODE) instanceof ClaimVerdict.Sound sound
                && sound.acknowledges();
    }
}
