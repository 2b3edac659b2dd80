package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.runtime.internal.fence.StatementKind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only a statement that certainly does not write goes without a claim check. */
class StatementKindTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            SELECT count(*) FROM t WHERE id IN (1, 2);                        | READ
            (select a from t) union (select b from u)                         | READ
            /* insert */ SELECT 'update; commit', "delete" FROM t -- f(x)     | READ
            WITH x AS (SELECT 1) SELECT * FROM x                              | READ
            SELECT * FROM t FOR UPDATE                                        | QUERY
            SELECT * FROM t LOCK IN SHARE MODE                                | QUERY
            SELECT * INTO copy FROM t                                         | QUERY
            SELECT pay(1)                                                     | QUERY
            SELECT pay /* now */ (1)                                          | QUERY
            SELECT shop.count(1)                                              | QUERY
            SELECT "count"(1)                                                 | QUERY
            SELECT 'a\\'', pay(1), ''                                         | QUERY
            SELECT $$'$$, pay(1), $$'$$                                       | QUERY
            SELECT 1 /*! , pay(1) */                                          | QUERY
            SELECT 1 /* /* */ ' */, pay(1), '                                 | QUERY
            WITH gone AS (DELETE FROM t RETURNING id) SELECT * FROM gone      | QUERY
            SELECT * FROM FINAL TABLE (UPDATE t SET a = 1)                    | QUERY
            insert into t values ('a; commit')                                | WRITE
            ROLLBACK TO SAVEPOINT a                                           | WRITE
            SET @a = pay(1)                                                   | WRITE
            SET STATEMENT max_statement_time = 1 FOR UPDATE t SET a = 1       | WRITE
            SET TRANSACTION ISOLATION LEVEL SERIALIZABLE                      | SETTING
            START TRANSACTION                                                 | BEGIN
            COMMIT WORK                                                       | COMMIT
            ROLLBACK                                                          | ROLLBACK
            SET autocommit = 1                                                | OTHER
            {call pay(1)}                                                     | OTHER
            TRUNCATE t                                                        | OTHER
            SELECT 1; TRUNCATE t                                              | OTHER
            UPDATE t SET a = 1; COMMIT                                        | SCRIPT
            --x COMMIT                                                        | SCRIPT
            """)
    void classifies(String sql, StatementKind kind) {
        assertThat(StatementKind.of(sql)).isEqualTo(kind);
    }
}
