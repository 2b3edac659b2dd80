package dev.fencing.fuzz;

import dev.fencing.sql.SqlSource;
import dev.fencing.sql.proof.ProofRules;
import dev.fencing.sql.proof.claim.ClaimProof;
import dev.fencing.sql.proof.claim.ClaimSetting;
import dev.fencing.sql.proof.fence.FenceProof;
import dev.fencing.sql.syntax.script.ScriptStatement;
import dev.fencing.sql.syntax.script.ScriptStatements;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableOptions;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.parse.WriteFinder;

/** Of every write a verdict is given, whichever its table: as a strict, a reentrant and a claim table. */
class ProofFuzzTest {

    private static final Declarations DECLARED = TableOptions.parse(
            "inventory:writer_epoch:STRICT,report_line:writer_epoch:REENTRANT:writer_seq",
            "jobs:lease_epoch:status:claimed:lease_expires_at");

    @SqlFuzzTest
    void proof(byte[] bytes) {
        SqlSource source = FuzzedSql.source(bytes);
        BoundedTime.hold(source.text().length(), () -> read(source));
    }

    private static void read(SqlSource source) {
        for (ScriptStatement statement : ScriptStatements.split(source.text(), source.dialect())) {
            for (Write write : WriteFinder.parse(statement, source.dialect()).writes()) {
                if (write instanceof Write.ToTable known) {
                    prove(known);
                }
            }
        }
    }

    private static void prove(Write.ToTable write) {
        DECLARED.fenced().forEach(table -> FenceProof.prove(write, table, ProofRules.SCRIPT, DECLARED));
        DECLARED.claims().forEach(table -> ClaimProof.check(write, table, ProofRules.SCRIPT, ClaimSetting.NONE));
    }
}
