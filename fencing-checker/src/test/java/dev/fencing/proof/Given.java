package dev.fencing.proof;

import dev.fencing.proof.claim.ClaimProof;
import dev.fencing.proof.claim.ClaimVerdict;
import dev.fencing.proof.fence.FenceProof;
import dev.fencing.proof.fence.Verdict;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.dialect.Dialects;
import dev.fencing.sql.script.Statement;
import dev.fencing.sql.script.Statements;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableOptions;
import dev.fencing.write.Target;
import dev.fencing.write.Write;
import dev.fencing.write.WriteScope;
import dev.fencing.write.parse.WriteFinder;
import java.util.List;

/** A test fixture that runs the proofs on a statement with given tables, dialect and rules. */
public record Given(Declarations declarations, Dialect dialect, ProofRules rules) {

    static final Given STRICT = tables("inventory:writer_epoch:STRICT", "jobs");
    static final Given REENTRANT = tables("inventory:writer_epoch:REENTRANT", "jobs");
    static final Given SEQUENCED = tables("inventory:writer_epoch:STRICT:writer_seq", "jobs");

    public static Given tables(String fenced, String claims) {
        return new Given(TableOptions.parse(fenced, claims), Dialects.named("postgresql"), ProofRules.SCRIPT);
    }

    Given in(String dialect) {
        return new Given(declarations, Dialects.named(dialect), rules);
    }

    Given under(ProofRules others) {
        return new Given(declarations, dialect, others);
    }

    Verdict verdict(String sql) {
        Write.ToTable write = write(sql);
        return FenceProof.prove(write, declarations.fenced(table(write)).orElseThrow(), rulesAt(write), declarations);
    }

    public ClaimVerdict claim(String sql) {
        Write.ToTable write = write(sql);
        return ClaimProof.judge(write, declarations.claim(table(write)).orElseThrow(), rulesAt(write));
    }

    /** Returns the statement's only write to a declared table. */
    Write.ToTable write(String sql) {
        List<Write.ToTable> writes = Statements.split(SqlText.of(sql), dialect).stream()
                .flatMap((Statement statement) -> WriteFinder.writesIn(statement, dialect).stream())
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

    private static dev.fencing.table.TableName table(Write.ToTable write) {
        return write.target().name() instanceof Target.Name.Known known
                ? known.table()
                : dev.fencing.table.TableName.of("?");
    }
}
