package dev.fencing.sqlrules.parse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.sql.SqlText;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the Java analysis asks about a SQL string. In the examples, {@code ~} is text computed at run time. */
final class StatementKindsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            SELECT quantity FROM inventory                          | true
            /* report */ SELECT quantity FROM inventory             | true
            WITH s AS (SELECT 1 FROM inventory) SELECT * FROM s     | true
            SELECT ~ FROM ~                                         | true
            select new Total(s.sku, s.quantity) from Stock s        | true
            from Stock                                              | true
            SELECT extract(epoch FROM now())                        | false
            SELECT 'from here'                                      | false
            WITH s AS (SELECT a FROM t) DELETE FROM u RETURNING a   | true
            WITH s AS (SELECT a FROM t) DELETE FROM u               | false
            DELETE FROM inventory                                   | false
            """)
    void recognisesQueriesOfTables(String sql, boolean expected) {
        assertThat(StatementKinds.mayBeQuery(sql) && StatementKinds.isTableQuery(parse(sql)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /* sync */ UPDATE t SET a = 1 RETURNING a                                                 | true
            WITH s AS (SELECT 1) UPDATE t SET a = 1 RETURNING a                                       | true
            WITH u AS (UPDATE t SET a = 1 RETURNING a) SELECT count(*) FROM u                         | false
            WITH u AS (DELETE FROM t RETURNING a) INSERT INTO log SELECT count(*) FROM u RETURNING id | false
            """)
    void onlyTheMainWriteDecidesWhetherRowsAreReturned(String sql, boolean expected) {
        assertThat(StatementKinds.returnsOnlyWrittenRows(parse(sql))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            update Stock s set s.quantity = 0            | Stock
            /* reset */ update Order set total = 0       | Order
            Update Stock Set quantity = 0                | Stock
            update Stock ~                               | Stock
            select s from Stock s for update             | ''
            """)
    void updatedNamesKeepTheirCase(String sql, String expected) {
        assertThat(String.join(" ", StatementKinds.updatedNames(parse(sql)))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UPDATE t SET a = ? WHERE id = ? AND t.a = ? ~                        | t STORED KEY COMPARED
            UPDATE t SET a = #{a}, b -= #{b} WHERE id = #{id}                    | t STORED STORED KEY
            UPDATE t SET a = (SELECT p FROM u WHERE id = ?), b = ? WHERE id = ?  | t KEY STORED KEY
            WITH s AS (SELECT id FROM u WHERE x = ?) UPDATE t SET a = ?          | t KEY STORED
            UPDATE t JOIN u ON u.id = ? SET t.a = ?                              | t KEY STORED
            UPDATE x SET a = ? FROM t x WHERE id = ?                             | t STORED KEY
            UPDATE t SET a = v.a FROM (VALUES (?)) v (a) WHERE id = ?            | t STORED KEY
            UPDATE t SET a = ? WHERE id = ?;                                     | t STORED KEY
            """)
    void eachParameterOfAnUpdateHasARole(String sql, String expected) {
        assertThat(UpdateParameters.of(parse(sql)))
                .map(update -> update.parameters().stream()
                        .map(parameter -> parameter.role().name())
                        .collect(Collectors.joining(" ", update.table() + " ", "")))
                .containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT a FROM t WHERE id = ? FOR UPDATE;                           | true
            SELECT a FROM t ~ FOR NO KEY UPDATE SKIP LOCKED                    | true
            SELECT a FROM t WHERE id IN (~) ORDER BY id LIMIT 1 FOR UPDATE     | true
            SELECT a FROM t LOCK IN SHARE MODE                                 | true
            SELECT a FROM t x WITH (ROWLOCK, UPDLOCK) WHERE id = ?             | true
            SELECT a FROM t FOR READ ONLY WITH RS USE AND KEEP UPDATE LOCKS    | true
            WITH u AS (UPDATE t SET b = 1 RETURNING id) SELECT a FROM t, u     | true
            SELECT share FROM t                                                | false
            SELECT a FROM t WITH (NOLOCK)                                      | false
            """)
    void onlyLockingSyntaxLocksRows(String sql, boolean expected) {
        assertThat(TableReads.locksRows(parse(sql))).isEqualTo(expected);
    }

    private static ParsedSql parse(String sql) {
        return SqlParser.detectingDialect()
                .parse(SqlText.builder()
                        .appendWithHoles(sql.replace('~', SqlText.HOLE), 0)
                        .build());
    }
}
