package dev.fencing.sql.proof;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.proof.claim.ClaimProof;
import dev.fencing.sql.proof.claim.ClaimSetting;
import dev.fencing.sql.proof.claim.ClaimVerdict;
import dev.fencing.sql.proof.fence.FenceProof;
import dev.fencing.sql.proof.fence.Verdict;
import dev.fencing.sql.syntax.dialect.DialectNames;
import dev.fencing.sql.syntax.script.ScriptStatement;
import dev.fencing.sql.syntax.script.ScriptStatements;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableOptions;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.WriteScope;
import dev.fencing.sql.writes.parse.WriteFinder;
import java.util.List;

/** A test fixture that runs the proofs on a statement with fixture tables, dialect and rules. */
public record ProofFixture(Declarations declarations, Dialect dialect, ProofRules rules) {

    public static final ProofFixture STRICT = tables("inventory:writer_epoch:STRICT", "jobs");
    public static final ProofFixture REENTRANT = tables("inventory:writer_epoch:REENTRANT", "jobs");
    public static final ProofFixture SEQUENCED = tables("inventory:writer_epoch:STRICT:writer_seq", "jobs");

    public static ProofFixture tables(String fenced, String claims) {
        return new ProofFixture(
                TableOptions.parse(fenced, claims), DialectNames.named("postgresql"), ProofRules.SCRIPT);
    }

    public ProofFixture in(String dialect) {
        return new ProofFixture(declarations, DialectNames.named(dialect), rules);
    }

    public ProofFixture under(ProofRules others) {
        return new ProofFixture(declarations, dialect, others);
    }

    public Verdict verdict(String sql) {
        Write.ToTable write = write(sql);
        return FenceProof.prove(write, declarations.fenced(table(write)).orElseThrow(), rulesAt(write), declarations);
    }

    public ClaimVerdict claim(String sql) {
        Write.ToTable write = write(sql);
        return ClaimProof.check(
                write, declarations.claim(table(write)).orElseThrow(), rulesAt(write), ClaimSetting.NONE);
    }

    /** Returns the statement's only write to a declared table. */
    public Write.ToTable write(String sql) {
        List<Write.ToTable> writes = ScriptStatements.split(SqlText.of(sql), dialect).stream()
                .flatMap((ScriptStatement statement) -> WriteFinder.parse(statement, dialect).writes().stream())
                .filter(Write.ToTable.class::isInstance)
                .map(Write.ToTable.class::cast)
                .filter(write -> declarations.fenced(table(write)).isPresent()
                        || declarations.claim(table(write)).isPresent())
                .toList();
        if (writes.size() != 1) {
            throw new AssertionError(writes.size() + " writes to declared tables in: " + sql);
        }
        return writes.get(0);
    }

    private ProofRules rulesAt(Write.ToTable write) {
        return write.writeScope().kind() == WriteScope.Kind.SCRIPT ? rules : ProofRules.ROUTINE;
    }

    private static dev.fencing.sql.tables.TableName table(Write.ToTable write) {
        return write.target().name() instanceof Target.Name.Known known
                ? known.table()
                : dev.fencing.sql.tables.TableName.of("?");
    }
}
