package dev.fencing.sqlrules.check;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.proof.ProofRules;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.WriteScope;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.context.WrittenTable;
import dev.fencing.sqlrules.fix.FixAdvisor;
import dev.fencing.sqlrules.message.WriteKindNames;
import dev.fencing.sqlrules.parse.ParsedScript.Step;

/**
 * A write to a fenced table or claim table, with the context that the rules need to check it.
 *
 * @param schema the schema when the write runs
 */
record DeclaredWrite(Step step, Write.ToTable write, WrittenTable target, Schema schema, ProofRules proofRules) {

    /** Returns the name of the statement kind in messages, such as {@code UPDATE}. */
    String kind() {
        return WriteKindNames.of(write);
    }

    Wording wording() {
        return proofRules.wording();
    }

    /** Returns the name by which messages refer to the declared table. */
    String tableInMessages() {
        return wording().table(target.declared().name());
    }

    Dialect dialect() {
        return step.script().dialect();
    }

    /** Whether the write is outside the body of any stored routine, trigger or {@code CREATE RULE}. */
    boolean isTopLevel() {
        return write.writeScope().kind() == WriteScope.Kind.SCRIPT;
    }

    /** Whether the write is in the body of a trigger or of a PostgreSQL {@code CREATE RULE}. */
    boolean isIndirect() {
        return write.writeScope().isTriggered();
    }

    /** Whether the write is an UPDATE that assigns the epoch column and nothing else. */
    boolean setsOnlyEpoch() {
        String epochColumn = target.epochColumn().orElse("");
        return write instanceof Write.Update update
                && !update.assignments().isEmpty()
                && update.assignments().stream().allMatch(each -> each.column().equals(epochColumn));
    }

    FixAdvisor advisor(SqlOrigin origin) {
        return new FixAdvisor(step, write, origin, wording());
    }
}
