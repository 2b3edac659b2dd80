package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.runtime.internal.fence.SqlShape;
import dev.fencing.runtime.internal.fence.SqlShape.Wrapping;
import dev.fencing.runtime.internal.fence.StatementKind;
import dev.fencing.runtime.internal.jdbc.H2;
import dev.fencing.runtime.internal.jdbc.PostgreSql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only a few plain forms are recognised, and no comment or literal can disguise another as one of them. */
class SqlShapeTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            SELECT count(*) FROM t WHERE id IN (1, 2);                   | READ                  | READ
            (select a from t) union (select b from u)                    | READ                  | READ
            /* insert */ SELECT 'update; commit', "delete" FROM t -- f(x) | READ                 | READ
            WITH x AS (SELECT replace(a, 'b', 'c')) SELECT * FROM x      | READ                  | READ
            SELECT * FROM t FOR UPDATE                                   | LOCKING_READ          | LOCKING_READ
            SELECT * FROM t LOCK IN SHARE MODE                           | LOCKING_READ          | LOCKING_READ
            SELECT * INTO copy FROM t                                    | QUERY                 | QUERY
            SELECT shop.count(1)                                         | QUERY                 | QUERY
            SELECT "count"(1)                                            | QUERY                 | QUERY
            SELECT 'a\\'', pay /* now */ (1), ''                         | QUERY                 | QUERY
            SELECT 1 /*! , pay(1) */                                     | READ                  | QUERY
            SELECT 1 /* /* */ ' */, pay(1), '                            | QUERY                 | QUERY
            WITH gone AS (DELETE FROM t RETURNING id) SELECT * FROM gone | QUERY                 | QUERY
            WITH x AS (SELECT 1) UPDATE (SELECT 1) d, t SET a = 1        | QUERY                 | QUERY
            SELECT * FROM FINAL TABLE (UPDATE t SET a = 1)               | QUERY                 | QUERY
            insert into t values ('a; commit', 'b\\\\')                  | WRITE                 | WRITE
            ROLLBACK TO SAVEPOINT a                                      | ROLLBACK_TO_SAVEPOINT | ROLLBACK_TO_SAVEPOINT
            SET @a = pay(1)                                              | SETTING               | QUERY
            SET STATEMENT max_statement_time = 1 FOR UPDATE t SET a = 1  | SETTING               | OTHER
            SET TRANSACTION ISOLATION LEVEL SERIALIZABLE                 | SETTING               | SETTING
            SET autocommit = 1                                           | SETTING               | BEGIN
            SET `autocommit` = 1                                         | SETTING               | BEGIN
            START TRANSACTION                                            | BEGIN                 | BEGIN
            BEGIN; SET lock_timeout = 1                                  | BEGIN                 | BEGIN
            COMMIT WORK                                                  | COMMIT                | COMMIT
            COMMIT AND CHAIN                                             | ENDING                | ENDING
            ROLLBACK                                                     | ROLLBACK              | ROLLBACK
            LOCK TABLE t                                                 | LOCK                  | OTHER
            {call pay(1)}                                                | OTHER                 | OTHER
            SELECT 1; TRUNCATE t                                         | OTHER                 | OTHER
            DO $x$ BEGIN UPDATE t SET a = 1; END $x$                     | OTHER                 | SCRIPT
            UPDATE t SET a = 1; COMMIT                                   | SCRIPT                | SCRIPT
            SET TRANSACTION READ WRITE; UPDATE t SET a = 1               | SCRIPT                | SCRIPT
            UPDATE t SET a = '\\'; /* ; update */ COMMIT                 | SCRIPT                | SCRIPT
            --x COMMIT                                                   | SETTING               | SCRIPT
            """)
    void classifies(String sql, StatementKind onPostgreSql, StatementKind elsewhere) {
        assertThat(SqlShape.of(sql, new PostgreSql()).kind()).isEqualTo(onPostgreSql);
        assertThat(SqlShape.of(sql, new H2()).kind()).isEqualTo(elsewhere);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BEGIN; UPDATE t SET a = 1; COMMIT        | POSSIBLE
            TRUNCATE t                               | POSSIBLE
            REFRESH MATERIALIZED VIEW CONCURRENTLY v | POSSIBLE
            VACUUM t                                 | NEEDLESS
            CREATE INDEX CONCURRENTLY i ON t (a)     | NEEDLESS
            COMMIT; UPDATE t SET a = 1               | ENDS_EARLY
            BEGIN; UPDATE t SET a = 1                | LEAVES_OPEN
            """)
    void knowsWhetherATransactionWouldChangeIt(String sql, Wrapping wrapping) {
        assertThat(SqlShape.of(sql, new PostgreSql()).wrapping()).isEqualTo(wrapping);
    }

    @Test
    void namesEveryFunctionThatAQueryMayCall() {
        assertThat(SqlShape.of("SELECT $$'$$, Pay /* now */ (1), $$'$$, a$b(2)", new PostgreSql())
                        .calls())
                .containsExactlyInAnyOrder("pay", "a$b");
    }
}
