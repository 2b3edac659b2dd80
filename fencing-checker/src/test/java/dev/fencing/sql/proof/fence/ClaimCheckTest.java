package dev.fencing.sql.proof.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.sql.proof.ProofFixture;
import dev.fencing.sql.proof.ProofRules;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClaimCheckTest {

    private static final String JOB = "SELECT 1 FROM jobs WHERE id = :id AND lease_epoch = :epoch ";

    @ParameterizedTest
    @ValueSource(strings = {"FOR SHARE", "LIMIT 1 FOR UPDATE", "FETCH FIRST ROW ONLY FOR SHARE", "LOCK IN SHARE MODE"})
    void queryThatLocksTheJobChecksTheClaim(String clauses) {
        assertThat(check("EXISTS (" + JOB + clauses + ")")).isInstanceOf(ClaimCheck.Checked.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "FOR KEY SHARE", "LIMIT 2 FOR SHARE", "LIMIT 1 OFFSET 1 FOR SHARE"})
    void queryWithoutAPlainRowLockIsFlawed(String clauses) {
        assertThat(check("EXISTS (" + JOB + clauses + ")")).isInstanceOf(ClaimCheck.Flawed.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "NOT EXISTS (" + JOB + "FOR SHARE)",
                "EXISTS (" + JOB + "FOR SHARE) OR sku = :sku",
                "EXISTS (WITH jobs AS (SELECT * FROM archive) " + JOB + "FOR SHARE)",
                "EXISTS ((WITH jobs AS (SELECT * FROM archive) " + JOB + "FOR SHARE))"
            })
    void conditionThatCanHoldWithoutTheJobChecksNothing(String condition) {
        assertThat(check(condition)).isInstanceOf(ClaimCheck.Absent.class);
    }

    private static ClaimCheck.Result check(String condition) {
        ProofFixture fixture = ProofFixture.STRICT;
        return ClaimCheck.of(
                fixture.write("DELETE FROM inventory WHERE " + condition), ProofRules.CODE, fixture.declarations());
    }
}
