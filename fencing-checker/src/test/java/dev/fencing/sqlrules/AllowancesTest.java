package dev.fencing.sqlrules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An allowance comment covers the named tables in the next statement, and nothing else. */
final class AllowancesTest {

    private static final String WRITE = "UPDATE inventory SET quantity = 0;\n";

    private final Examples postgresql = Examples.in("postgresql");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -- fencing:allow inventory because stock take                       |
            -- fencing:allow Inventory because stock take                       |
            -- fencing:allow app.inventory because stock take                   |
            --fencing:allow inventory because stock take                        |
            /* fencing:allow inventory because stock take */                    |
            -- fencing:allow report_line, inventory because stock take          |
            -- fencing:allow inventory until 2026-06-01 because stock take      |
            -- fencing:allow inventory until 2026-05-31 because stock take      | 1 InvalidAllowance inventory
            -- fencing:allow inventory until spring because stock take          | 1 InvalidAllowance inventory
            -- fencing:allow inventory                                          | 1 InvalidAllowance inventory
            -- fencing:allow inventory because                                  | 1 InvalidAllowance inventory
            -- fencing:allow because stock take                                 | 1 InvalidAllowance
            -- fencing:allow inventry because stock take                        | 1 InvalidAllowance inventry
            -- fencing:alow inventory because stock take                        | 1 InvalidAllowance inventory
            -- fencing:allows inventory because stock take                      | 1 InvalidAllowance inventory
            -- fence:allow inventory because stock take                         | 1 InvalidAllowance inventory
            -- fencing-allow inventory because stock take                       | 1 InvalidAllowance inventory
            """)
    void anAllowanceNamesItsTablesAndItsReason(String comment, String expected) {
        assertThat(postgresql.script(comment + "\n" + WRITE))
                .isEqualTo(Optional.ofNullable(expected).map(List::of).orElse(List.of()));
    }

    @Test
    void coversOnlyTheNextStatement() {
        assertThat(postgresql.script("-- fencing:allow inventory because stock take\n" + WRITE + WRITE))
                .containsExactly("3 MissingEpochPredicate inventory");
    }

    @Test
    void otherCommentsMayPrecedeTheStatement() {
        assertThat(postgresql.script("-- fencing:allow inventory because stock take\n-- by hand\n\n" + WRITE))
                .isEmpty();
    }

    @Test
    void coversOnlyTheNamedTables() {
        assertThat(postgresql.script("-- fencing:allow report_line because stock take\n" + WRITE))
                .containsExactly("1 UnusedAllowance report_line", "2 MissingEpochPredicate inventory");
    }

    @Test
    void allowanceAfterItsStatementIsReportedInsteadOfTheWrite() {
        assertThat(postgresql.script(
                        "UPDATE inventory SET quantity = 0; -- fencing:allow inventory because x\nSELECT 1;"))
                .containsExactly("1 InvalidAllowance inventory");
        assertThat(postgresql.script(WRITE + "-- fencing:allow inventory because x\n"))
                .containsExactly("2 InvalidAllowance inventory");
        assertThat(postgresql.script("UPDATE inventory -- fencing:allow inventory because x\nSET quantity = 0;"))
                .containsExactly("1 InvalidAllowance inventory");
    }

    @Test
    void fileAllowanceMustBeAtTheTop() {
        assertThat(postgresql.script("-- fencing:allow-file inventory because empty database\n" + WRITE + WRITE))
                .isEmpty();
        assertThat(postgresql.script("SELECT 1;\n-- fencing:allow-file inventory because empty database\n" + WRITE))
                .containsExactly("2 InvalidAllowance inventory");
    }

    @Test
    void allowanceInsideARoutineCoversItsNextStatement() {
        assertThat(postgresql.script("""
                CREATE FUNCTION f() RETURNS void LANGUAGE plpgsql AS $$ BEGIN
                  -- fencing:allow inventory because stock take
                  UPDATE inventory SET quantity = 0;
                  UPDATE inventory SET reserved = 0;
                END $$;
                """)).containsExactly("4 MissingEpochPredicate inventory");
    }

    @Test
    void allowanceBeforeARoutineCoversItsWholeBody() {
        assertThat(postgresql.script("""
                -- fencing:allow inventory because stock take
                CREATE FUNCTION f() RETURNS void LANGUAGE plpgsql AS $$ BEGIN
                  UPDATE inventory SET quantity = 0;
                  UPDATE inventory SET reserved = 0;
                END $$;
                """)).isEmpty();
    }

    @Test
    void coversSchemaChanges() {
        assertThat(postgresql.script(
                        "-- fencing:allow inventory because moved to another service\nDROP TABLE inventory;"))
                .isEmpty();
    }

    @Test
    void allowanceInAStringLiteralIsIgnored() {
        assertThat(postgresql.script("INSERT INTO note VALUES ('-- fencing:allow inventory because x');\n" + WRITE))
                .containsExactly("2 MissingEpochPredicate inventory");
    }
}
