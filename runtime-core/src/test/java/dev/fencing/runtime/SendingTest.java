package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.runtime.internal.fence.Sending;
import dev.fencing.runtime.internal.fence.Sending.Form;
import dev.fencing.runtime.internal.fence.Sending.Mode;
import dev.fencing.runtime.internal.fence.SqlShape;
import dev.fencing.runtime.internal.fence.SqlShape.Wrapping;
import dev.fencing.runtime.internal.fence.StatementKind;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.H2;
import dev.fencing.runtime.internal.jdbc.MariaDb;
import dev.fencing.runtime.internal.jdbc.PostgreSql;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The statement, the session's state and the database give one way to send a job's write. */
class SendingTest {
    private static final Map<String, Dialect> DIALECTS =
            Map.of("pg", new PostgreSql(), "mysql", new MariaDb(true, false, OptionalLong.empty()), "h2", new H2());

    /** The last column applies where no session can be marked. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pg    | UPDATE t SET a = 1               | SINGLE           | IN_TRANSACTION        | IN_TRANSACTION  | IN_TRANSACTION
            pg    | UPDATE t SET a = 1               | BATCH            | IN_TRANSACTION        | IN_TRANSACTION  | IN_TRANSACTION
            pg    | UPDATE t SET a = 1               | SINGLE           | AUTO_COMMIT           | OWN_TRANSACTION | OWN_TRANSACTION
            pg    | UPDATE t SET a = 1               | BATCH            | AUTO_COMMIT           | MARKED_SESSION  | OWN_TRANSACTION
            pg    | UPDATE t SET a = 1               | SINGLE           | AUTO_COMMIT_READ_ONLY | MARKED_SESSION  | OWN_TRANSACTION
            pg    | SELECT s.pay()                   | FETCHED_IN_PARTS | AUTO_COMMIT           | OWN_TRANSACTION | OWN_TRANSACTION
            pg    | CALL pay()                       | SINGLE           | IN_TRANSACTION        | IN_TRANSACTION  | IN_TRANSACTION
            pg    | CALL pay()                       | SINGLE           | AUTO_COMMIT           | MARKED_SESSION  | OWN_TRANSACTION
            pg    | VACUUM t                         | SINGLE           | AUTO_COMMIT           | MARKED_SESSION  | UNFENCED
            pg    | LOCK t; DELETE FROM t            | SINGLE           | IN_TRANSACTION        | BEFORE_THE_MARK | BEFORE_THE_MARK
            pg    | DELETE FROM t; COMMIT            | SINGLE           | IN_TRANSACTION        | MARKED_SESSION  | LOCKED_FIRST
            pg    | DELETE FROM t; COMMIT            | SINGLE           | AUTO_COMMIT           | MARKED_SESSION  | LOCKED_FIRST_IN_OWN_TRANSACTION
            pg    | COMMIT; DELETE FROM t            | SINGLE           | IN_TRANSACTION        | MARKED_SESSION  | REFUSED
            pg    | COMMIT; DELETE FROM t            | SINGLE           | AUTO_COMMIT           | MARKED_SESSION  | REFUSED
            pg    | BEGIN; DELETE FROM t             | SINGLE           | IN_TRANSACTION        | MARKED_SESSION  | LOCKED_FIRST
            pg    | BEGIN; DELETE FROM t             | SINGLE           | AUTO_COMMIT           | MARKED_SESSION  | REFUSED
            mysql | UPDATE t SET a = 1               | FETCHED_IN_PARTS | AUTO_COMMIT           | OWN_TRANSACTION | OWN_TRANSACTION
            mysql | UPDATE t SET a = 1               | SINGLE           | AUTO_COMMIT_BY_SQL    | MARKED_SESSION  | REFUSED
            mysql | SELECT s.pay()                   | FETCHED_IN_PARTS | AUTO_COMMIT           | MARKED_SESSION  | OWN_TRANSACTION
            mysql | CALL pay()                       | SINGLE           | IN_TRANSACTION        | MARKED_SESSION  | LOCKED_FIRST
            mysql | LOCK TABLES t WRITE              | SINGLE           | IN_TRANSACTION        | MARKED_SESSION  | REFUSED
            mysql | COMMIT; DELETE FROM t            | SINGLE           | AUTO_COMMIT           | MARKED_SESSION  | LOCKED_FIRST_IN_OWN_TRANSACTION
            h2    | SELECT s.pay()                   | FETCHED_IN_PARTS | AUTO_COMMIT           | OWN_TRANSACTION | OWN_TRANSACTION
            h2    | TRUNCATE TABLE t                 | SINGLE           | AUTO_COMMIT           | MARKED_SESSION  | LOCKED_FIRST_IN_OWN_TRANSACTION
            """)
    void chooses(String database, String sql, Form form, Mode mode, Sending usual, Sending withoutMark) {
        Dialect dialect = DIALECTS.getOrDefault(database, new H2());
        SqlShape shape = SqlShape.of(sql, dialect);

        assertThat(Sending.choose(shape.kind(), shape.wrapping(), form, mode, true, dialect))
                .isEqualTo(usual);
        assertThat(Sending.choose(shape.kind(), shape.wrapping(), form, mode, false, dialect))
                .isEqualTo(withoutMark);
    }

    @Test
    void onlyMaintenanceIsEverUnfencedAndASessionIsMarkedOnlyIfItCanBe() {
        int cases = 0;
        for (Dialect dialect : DIALECTS.values()) {
            for (StatementKind kind : StatementKind.values()) {
                for (Wrapping wrapping : Wrapping.values()) {
                    for (Form form : Form.values()) {
                        for (Mode mode : Mode.values()) {
                            assertThat(Sending.choose(kind, wrapping, form, mode, true, dialect))
                                    .isNotIn(Sending.UNFENCED, Sending.REFUSED);
                            Sending way = Sending.choose(kind, wrapping, form, mode, false, dialect);
                            assertThat(way).isNotEqualTo(Sending.MARKED_SESSION);
                            assertThat(way != Sending.UNFENCED || wrapping == Wrapping.NEEDLESS)
                                    .isTrue();
                            cases++;
                        }
                    }
                }
            }
        }
        assertThat(cases).isGreaterThan(2000);
    }
}
