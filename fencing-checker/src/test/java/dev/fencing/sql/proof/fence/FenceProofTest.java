package dev.fencing.sql.proof.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.proof.EpochUse;
import dev.fencing.sql.proof.ProofFixture;
import dev.fencing.sql.proof.ProofRules;
import dev.fencing.sql.proof.Reason;
import dev.fencing.sql.syntax.script.ScriptStatements;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.parse.WriteFinder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FenceProofTest {

    private static final String FENCED = "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE ";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "writer_epoch < :epoch",
                ":epoch > writer_epoch",
                "sku = :sku AND writer_epoch < :epoch",
                "(((sku = :sku))) AND ((writer_epoch) < ((:epoch)))",
                "inventory.writer_epoch < :epoch",
                "app.inventory.writer_epoch < :epoch",
                "\"inventory\".\"writer_epoch\" < :epoch",
                "writer_epoch::bigint < :epoch::bigint",
                "CAST(writer_epoch AS bigint) < CAST(:epoch AS numeric(20, 0))",
                "COALESCE(writer_epoch, -1) < :epoch",
                "NVL(writer_epoch, 0) < :epoch",
                "writer_epoch IS NULL OR writer_epoch < :epoch",
                "NOT (writer_epoch >= :epoch)",
                "NOT (:epoch <= writer_epoch)",
                "NOT NOT writer_epoch < :epoch",
                "NOT (writer_epoch IS NOT NULL AND writer_epoch >= :epoch)",
                "NOT (sku <> :sku OR writer_epoch >= :epoch)",
                "(writer_epoch < :epoch) IS TRUE",
                "(writer_epoch >= :epoch) IS FALSE",
                "NOT ((writer_epoch < :epoch) IS NOT TRUE)",
                "quantity BETWEEN 1 AND 9 AND writer_epoch < :epoch",
                "quantity BETWEEN (SELECT 1) AND CASE WHEN true THEN 9 ELSE 8 END AND writer_epoch < :epoch",
                "writer_epoch < :epoch AND EXISTS (SELECT 1 FROM claims c WHERE c.sku = inventory.sku OR true)",
                "(sku = 'a' AND writer_epoch < :epoch) OR (sku = 'b' AND :epoch > writer_epoch)",
                "sku ~ '^A' AND tags @> ARRAY['x'] AND writer_epoch < :epoch",
                "writer_epoch < :epoch AND writer_epoch < 42",
                "note LIKE '%a OR b%' AND writer_epoch < :epoch"
            })
    void conditionThatImpliesAnOlderEpochIsFenced(String condition) {
        fenced(ProofFixture.STRICT, FENCED + condition);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "true",
                "sku = :sku",
                "writer_epoch <= :epoch",
                "writer_epoch BETWEEN 0 AND :epoch",
                "writer_epoch > :epoch",
                "writer_epoch <> :epoch",
                "writer_epoch = :epoch",
                "writer_epoch IS NOT NULL",
                "writer_epoch < :epoch OR sku = :sku",
                "sku = :sku OR location = :location AND writer_epoch < :epoch",
                "NOT (writer_epoch < :epoch)",
                "NOT (writer_epoch >= :epoch AND sku = :sku)",
                "(writer_epoch < :epoch) IS NOT FALSE",
                "(writer_epoch >= :epoch) IS NOT TRUE",
                "CASE WHEN writer_epoch < :epoch THEN true ELSE false END",
                "sku IN (SELECT sku FROM inventory WHERE writer_epoch < :epoch)",
                "EXISTS (SELECT 1 WHERE writer_epoch < :epoch)",
                "writer_epoch + 0 < :epoch",
                "abs(writer_epoch) < :epoch",
                "COALESCE(quantity, writer_epoch) < :epoch",
                "other.inventory.writer_epoch.x < :epoch",
                "i.writer_epoch < :epoch",
                "writer_epoch < :epoch = false",
                "writer_epoch < :epoch XOR sku = :sku",
                "writer_epoch < :epoch || sku = :sku",
                "! writer_epoch >= :epoch",
                "writer_epoch BETWEEN SYMMETRIC 0 AND :epoch",
                "writer_epoch < :a OR writer_epoch < :b",
                "(quantity, writer_epoch) < (1, :epoch)",
                "((writer_epoch < :epoch)"
            })
    void conditionThatAdmitsANewerEpochIsNotFenced(String condition) {
        assertThat(ProofFixture.STRICT.verdict(FENCED + condition)).isInstanceOf(Verdict.MissingPredicate.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "writer_epoch <= :epoch",
                "writer_epoch = :epoch",
                "writer_epoch BETWEEN 0 AND :epoch",
                ":epoch BETWEEN writer_epoch AND 100",
                "NOT (writer_epoch > :epoch)",
                "NOT (writer_epoch NOT BETWEEN 0 AND :epoch)",
                "(writer_epoch, quantity) < (:epoch, 5)",
                "(:epoch, 5) >= (writer_epoch, quantity)"
            })
    void reentrantTablesAcceptAnEqualEpoch(String condition) {
        fenced(ProofFixture.REENTRANT, FENCED + condition);
        assertThat(ProofFixture.STRICT.verdict(FENCED + condition)).isInstanceOf(Verdict.MissingPredicate.class);
    }

    @Test
    void sequenceNumberAllowsSeveralWritesWithOneEpoch() {
        String update = "UPDATE inventory SET quantity = 0, writer_epoch = :epoch, writer_seq = :step WHERE ";
        fenced(ProofFixture.SEQUENCED, update + "(writer_epoch, writer_seq) < (:epoch, :step)");
        fenced(ProofFixture.SEQUENCED, update + "ROW(:epoch, :step) > ROW(writer_epoch, writer_seq)");
        fenced(
                ProofFixture.SEQUENCED,
                update + "writer_epoch < :epoch OR (writer_epoch = :epoch AND writer_seq < :step)");
        fenced(ProofFixture.SEQUENCED, update + "writer_epoch <= :epoch AND writer_seq < :step");
        assertThat(ProofFixture.STRICT.verdict(update + "(writer_epoch, writer_seq) < (:epoch, :step)"))
                .isInstanceOf(Verdict.MissingPredicate.class);
        assertThat(ProofFixture.SEQUENCED.verdict(update + "(writer_epoch, writer_seq) <= (:epoch, :step)"))
                .isInstanceOf(Verdict.MissingPredicate.class);
        assertThat(
                        ProofFixture.SEQUENCED.verdict(
                                update
                                        + "writer_epoch < :epoch OR (writer_epoch = :epoch AND writer_seq < :step) OR writer_seq < :step"))
                .isInstanceOf(Verdict.MissingPredicate.class);
        assertThat(ProofFixture.SEQUENCED.verdict("UPDATE inventory SET writer_epoch = :epoch"
                        + " WHERE (writer_epoch, writer_seq) < (:epoch, :step)"))
                .isEqualTo(new Verdict.NotAdvanced(
                        Reason.Kind.SEQUENCE_NOT_STORED.saying("it does not store the writer_seq that it compares"),
                        uses(ProofFixture.SEQUENCED, "COMPARED")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "42",
                "'42'",
                "NULL",
                "quantity",
                "j.lease_epoch",
                "(SELECT lease_epoch FROM jobs WHERE id = :job)",
                "extract(epoch FROM clock_timestamp())::bigint",
                "(random() * 1000000)::bigint",
                ":epoch + 1",
                "GREATEST(:epoch, 5)",
                "@@identity",
                "CAST(:epoch AS smallint)",
                "TRY_CAST(:epoch AS bigint)",
                "current_setting('fencing.other')::bigint",
                "ALL (SELECT lease_epoch FROM jobs)",
                "CASE WHEN true THEN :epoch END"
            })
    void valueThatIsNotTheClaimsEpochIsReported(String value) {
        assertThat(ProofFixture.STRICT.verdict("DELETE FROM inventory WHERE sku = :sku AND writer_epoch < " + value))
                .isInstanceOf(Verdict.NotFromClaim.class);
        assertThat(ProofFixture.STRICT.verdict("DELETE FROM inventory WHERE sku = :sku OR writer_epoch < " + value))
                .isInstanceOf(Verdict.MissingPredicate.class);
        assertThat(ProofFixture.STRICT.verdict(
                        "UPDATE inventory SET writer_epoch = " + value + " WHERE writer_epoch < :epoch"))
                .isInstanceOf(Verdict.NotFromClaim.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "?",
                "$1",
                "?1",
                ":epoch",
                ":'epoch'",
                "#{epoch}",
                "#{epoch,jdbcType=BIGINT}",
                "${epoch}",
                "@epoch",
                "(((:epoch)))",
                "CAST((:epoch) AS bigint)",
                ":epoch::int8",
                "CONVERT(bigint, @epoch)",
                "current_setting('fencing.epoch')::bigint",
                "current_setting('fencing.epoch', true)::bigint"
            })
    void epochMayUseAnyParameterStyle(String parameter) {
        fenced(
                ProofFixture.STRICT.in("auto"),
                "UPDATE inventory SET writer_epoch = " + parameter + " WHERE sku = 'x' AND writer_epoch < "
                        + parameter);
    }

    @Test
    void storedEpochMustBeTheComparedOne() {
        String where = " WHERE writer_epoch < :epoch";
        notAdvanced("UPDATE inventory SET quantity = 0" + where);
        notAdvanced("UPDATE inventory SET writer_epoch = :attempt" + where);
        notAdvanced("UPDATE inventory SET writer_epoch = writer_epoch" + where);
        notAdvanced("UPDATE inventory SET writer_epoch = DEFAULT" + where);
        notAdvanced("UPDATE inventory SET (quantity, writer_epoch) = (:epoch, :n)" + where);
        notAdvanced("UPDATE inventory SET (quantity, writer_epoch) = (SELECT 1, :other)" + where);
        notAdvanced("UPDATE inventory SET writer_epoch = :epoch, writer_epoch = :other" + where);
        notAdvanced("UPDATE inventory SET writer_epoch = $2 WHERE writer_epoch < $1");
        fenced(ProofFixture.STRICT, "UPDATE inventory SET (quantity, writer_epoch) = (0, :epoch)" + where);
        fenced(ProofFixture.STRICT, "UPDATE inventory SET (quantity, writer_epoch) = (SELECT 1, :epoch)" + where);
        fenced(ProofFixture.STRICT, "UPDATE inventory SET writer_epoch = GREATEST(writer_epoch, :epoch)" + where);
        fenced(
                ProofFixture.STRICT,
                "UPDATE inventory SET writer_epoch = :b WHERE writer_epoch < :a AND writer_epoch < :b");
        assertThat(ProofFixture.STRICT.verdict("UPDATE inventory SET writer_epoch = GREATEST(writer_epoch, :epoch)"
                        + " WHERE writer_epoch IS NULL OR writer_epoch < :epoch"))
                .isInstanceOf(Verdict.NotFromClaim.class);
        assertThat(ProofFixture.STRICT
                        .in("sqlserver")
                        .verdict("UPDATE inventory SET writer_epoch += @epoch WHERE writer_epoch < @epoch"))
                .isNotInstanceOf(Verdict.Fenced.class);
    }

    /** In MySQL, GREATEST returns NULL for a NULL epoch, which leaves the row open to older claims. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "writer_epoch < :epoch IS NOT FALSE",
                "writer_epoch <=> quantity",
                "writer_epoch < ALL (SELECT lease_epoch FROM jobs)",
                "NOT writer_epoch >= ANY (SELECT lease_epoch FROM jobs)"
            })
    void greatestStoresNoEpochIfTheConditionHoldsForNull(String test) {
        String update =
                "UPDATE inventory SET writer_epoch = GREATEST(writer_epoch, :epoch) WHERE COALESCE(writer_epoch, 0) < :epoch AND ";

        assertThat(ProofFixture.STRICT.in("mysql").verdict(update + test)).isInstanceOf(Verdict.NotFromClaim.class);
        fenced(ProofFixture.STRICT.in("mysql"), update + "writer_epoch >= 0");
    }

    @Test
    void rowWithNullEpochMayBeBackfilled() {
        fenced(ProofFixture.STRICT, "UPDATE inventory SET writer_epoch = 0 WHERE writer_epoch IS NULL");
        fenced(ProofFixture.STRICT, "UPDATE inventory SET writer_epoch = :epoch WHERE writer_epoch IS NULL");
        fenced(ProofFixture.STRICT, "DELETE FROM inventory WHERE writer_epoch IS NULL");
        notAdvanced("UPDATE inventory SET quantity = 0 WHERE writer_epoch IS NULL");
        assertThat(ProofFixture.STRICT.verdict("UPDATE inventory SET writer_epoch = 7 WHERE writer_epoch IS NULL"))
                .isInstanceOf(Verdict.NotFromClaim.class);
    }

    @Test
    void comparedEpochMustBelongToTheWrittenRow() {
        String update = "UPDATE inventory i SET quantity = 0, writer_epoch = :epoch FROM report_line l WHERE ";
        fenced(ProofFixture.STRICT, update + "i.writer_epoch < :epoch");
        missingPredicate(update + "l.writer_epoch < :epoch");
        missingPredicate(update + "inventory.writer_epoch < :epoch");
        missingPredicate(
                "UPDATE inventory SET writer_epoch = :epoch FROM archive.inventory AS x WHERE x.writer_epoch < :epoch");
        missingPredicate(
                "UPDATE app.inventory SET writer_epoch = :epoch FROM archive.inventory WHERE archive.inventory.writer_epoch < :epoch");
    }

    @Test
    void derivedTableMayCarryTheEpoch() {
        fenced(
                ProofFixture.STRICT,
                "UPDATE inventory i SET quantity = v.n, writer_epoch = v.epoch"
                        + " FROM (VALUES (:sku, :n, :epoch), (:sku2, :n2, :epoch)) v (sku, n, epoch)"
                        + " WHERE i.sku = v.sku AND i.writer_epoch < v.epoch");
        assertThat(ProofFixture.STRICT.verdict("UPDATE inventory i SET quantity = v.n, writer_epoch = v.epoch"
                        + " FROM (VALUES (:sku, :n, :epoch), (:sku2, :n2, 7)) v (sku, n, epoch)"
                        + " WHERE i.sku = v.sku AND i.writer_epoch < v.epoch"))
                .isInstanceOf(Verdict.NotFromClaim.class);
        assertThat(ProofFixture.STRICT.verdict("UPDATE inventory i SET writer_epoch = v.epoch"
                        + " FROM (SELECT :epoch AS epoch UNION SELECT lease_epoch FROM jobs) v"
                        + " WHERE i.writer_epoch < v.epoch"))
                .isInstanceOf(Verdict.NotFromClaim.class);
    }

    @Test
    void dynamicPartIsSafeOnlyWhereItCannotAddAnOr() {
        verdictWithHole("fenced", "UPDATE inventory SET quantity = ", ", writer_epoch = ? WHERE writer_epoch < ?");
        verdictWithHole("fenced", "DELETE FROM inventory WHERE writer_epoch < ? AND sku IN (", ")");
        verdictWithHole("fenced", "DELETE FROM inventory WHERE (", ") AND writer_epoch < ?");
        verdictWithHole("fenced", "DELETE FROM inventory WHERE sku = ", " AND writer_epoch < ?");
        verdictWithHole("fenced", "DELETE FROM inventory WHERE sku = '", "' AND writer_epoch < ?");
        verdictWithHole("fenced", "DELETE FROM inventory WHERE ", " = ? AND writer_epoch < ?");
        verdictWithHole("fenced", "DELETE FROM inventory WHERE quantity BETWEEN 0 AND ", " AND writer_epoch < ?");
        verdictWithHole("fenced", "DELETE FROM inventory WHERE stock_", "_id = 5 AND writer_epoch < ?");
        verdictWithHole("missing", "DELETE FROM inventory WHERE ", " AND writer_epoch < ?");
        verdictWithHole("missing", "DELETE FROM inventory WHERE writer_epoch < ? AND ", "");
        verdictWithHole("missing", "DELETE FROM inventory WHERE writer_epoch < ? ", "");
        verdictWithHole("missing", "DELETE FROM inventory WHERE NOT ", " AND writer_epoch < ?");
        verdictWithHole("claim", "DELETE FROM inventory WHERE writer_epoch < ", "");
    }

    @Test
    void routineParametersCountAsEpochs() {
        String head = "CREATE FUNCTION take(p_sku text, p_epoch bigint) RETURNS void LANGUAGE plpgsql AS $$ BEGIN ";
        fenced(ProofFixture.STRICT, head + "DELETE FROM inventory WHERE writer_epoch < p_epoch; END $$");
        fenced(ProofFixture.STRICT, head + "DELETE FROM inventory WHERE writer_epoch < take.p_epoch; END $$");
        fenced(ProofFixture.STRICT, head + "DELETE FROM inventory WHERE writer_epoch < $2; END $$");
        assertThat(ProofFixture.STRICT.verdict(head + "DELETE FROM inventory WHERE writer_epoch < v_epoch; END $$"))
                .isInstanceOf(Verdict.NotFromClaim.class);
        assertThat(ProofFixture.STRICT
                        .in("mysql")
                        .verdict("CREATE PROCEDURE p(IN writer_epoch BIGINT, IN p_epoch BIGINT)"
                                + " DELETE FROM inventory WHERE writer_epoch < p_epoch"))
                .isInstanceOf(Verdict.MissingPredicate.class);
    }

    @Test
    void positionalParametersAreAssumedToHoldTheSameEpoch() {
        String update = "UPDATE inventory SET writer_epoch = ? WHERE writer_epoch < ?";
        fenced(ProofFixture.STRICT, update);
    }

    private static void verdictWithHole(String expected, String before, String after) {
        SqlText text = SqlText.builder()
                .append(before, 0)
                .hole(before.length())
                .append(after, before.length() + 1)
                .build();
        Write write = WriteFinder.parse(
                        ScriptStatements.split(text, ProofFixture.STRICT.dialect())
                                .get(0),
                        ProofFixture.STRICT.dialect())
                .writes()
                .get(0);
        Verdict verdict = FenceProof.prove(
                (Write.ToTable) write,
                ProofFixture.STRICT.declarations().fenced().get(0),
                ProofRules.CODE,
                ProofFixture.STRICT.declarations());
        Class<? extends Verdict> kind = switch (expected) {
            case "fenced" -> Verdict.Fenced.class;
            case "missing" -> Verdict.MissingPredicate.class;
            default -> Verdict.NotFromClaim.class;
        };
        assertThat(verdict).as(before + "…" + after).isInstanceOf(kind);
    }

    private static List<EpochUse> uses(ProofFixture fixture, String role) {
        Verdict verdict = fixture.verdict(
                "UPDATE inventory SET writer_epoch = :epoch" + " WHERE (writer_epoch, writer_seq) < (:epoch, :step)");
        return ((Verdict.NotAdvanced) verdict)
                .uses().stream().filter(use -> use.role().name().equals(role)).toList();
    }

    private static void fenced(ProofFixture fixture, String sql) {
        assertThat(fixture.verdict(sql)).as(sql).isInstanceOf(Verdict.Fenced.class);
    }

    private static void missingPredicate(String sql) {
        assertThat(ProofFixture.STRICT.verdict(sql)).as(sql).isInstanceOf(Verdict.MissingPredicate.class);
    }

    private static void notAdvanced(String sql) {
        assertThat(ProofFixture.STRICT.verdict(sql)).as(sql).isInstanceOf(Verdict.NotAdvanced.class);
    }
}
