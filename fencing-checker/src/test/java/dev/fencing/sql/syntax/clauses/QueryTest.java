package dev.fencing.sql.syntax.clauses;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class QueryTest {

    @Test
    void dividesASelectIntoClauses() {
        Select select = Sql.select(
                "SELECT DISTINCT TOP (5) PERCENT a, b INTO x, y FROM t JOIN u ON t.i = u.i WHERE c GROUP BY a LIMIT 1");

        assertThat(select.isDistinct()).isTrue();
        assertThat(select.hasTop()).isTrue();
        assertThat(Sql.written(select.values())).containsExactly("a", "b");
        assertThat(select.into()).hasToString("x, y");
        assertThat(select.from().tokens()).hasToString("t JOIN u ON t.i = u.i");
        assertThat(select.where()).hasToString("c");
        assertThat(Sql.written(select.clauses())).containsExactly("GROUP BY a", "LIMIT 1");
    }

    @Test
    void findsAnIntoClauseAfterTheCondition() {
        Select select = Sql.select("SELECT a FROM t WHERE b INTO x FOR UPDATE");

        assertThat(select.where()).hasToString("b");
        assertThat(select.into()).hasToString("x");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a AND start < 1 OR b",
                "a AND LOG(x) > 1 OR b",
                "a AND offset = 1 OR t.limit = 2",
                "a AND 2 * window > 1 OR lock IN (1)",
                "a < :t::timestamp WITH TIME ZONE OR b"
            })
    void columnNamedLikeAKeywordDoesNotEndTheCondition(String condition) {
        assertThat(Sql.select("SELECT 1 FROM t WHERE " + condition + " ORDER BY a")
                        .where())
                .hasToString(condition);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            t.a                     | t.a                     | a
            a + 1 AS b              | a + 1                   | b
            f(a) b                  | f(a)                    | b
            b = a + 1               | a + 1                   | b
            a AND b                 | a AND b                 |
            f(a) offset             | f(a)                    | offset
            a IS DISTINCT FROM b    | a IS DISTINCT FROM b    |
            NEXT VALUE FOR s AS id  | NEXT VALUE FOR s        | id
            CASE WHEN a THEN b END  | CASE WHEN a THEN b END  |
            """)
    void separatesAnItemFromItsAlias(String item, String value, @Nullable String name) {
        SelectItem parsed = Sql.select("SELECT " + item + " FROM t").items().get(0);

        assertThat(parsed.value()).hasToString(value);
        assertThat(parsed.name()).isEqualTo(Optional.ofNullable(name));
    }

    @Test
    void equalsSignInASelectListIsAComparisonOutsideSqlServer() {
        assertThat(Query.of(Sql.tokens("SELECT a = 1", "mysql"))
                        .first()
                        .values()
                        .get(0))
                .hasToString("a = 1");
    }

    @Test
    void selectStarHasKnownValuesOnlyForUnnest() {
        assertThat(Sql.select("SELECT a, t.* FROM t").values()).isEmpty();
        assertThat(Sql.written(Sql.select("SELECT * FROM unnest(:a, :b) r").values()))
                .containsExactly(":a", ":b");
        assertThat(Sql.select("SELECT * FROM unnest(:a) WITH ORDINALITY").values())
                .isEmpty();
    }

    @Test
    void parsesWithClausesAndSetOperations() {
        Query query = Query.of(Sql.tokens(
                "(WITH RECURSIVE a (x) AS (SELECT 1) SEARCH DEPTH FIRST BY x, y SET s, b AS MATERIALIZED (TABLE a)"
                        + " (SELECT x FROM b) UNION ALL VALUES (2), (3))"));

        assertThat(query.with()).extracting(WithClause.CommonTable::name).containsExactly("a", "b");
        assertThat(query.with().get(0).columns()).containsExactly("x");
        assertThat(query.knownBranches().orElseThrow())
                .extracting(branch -> branch.values().get(0).asWritten())
                .containsExactly("x", "2", "3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "EXECUTE plan",
                "TABLE t",
                "SELECT 1 UNION",
                "SELECT (1",
                "VALUES (1) unknown",
                "SELECT 1 UNION (SELECT 2 EXCEPT SELECT 3)"
            })
    void queryWithUnknownSyntaxHasNoKnownBranches(String sql) {
        assertThat(Query.of(Sql.tokens(sql)).knownBranches()).isEmpty();
    }

    @Test
    void parsesLockingClauses() {
        assertThat(Sql.select("SELECT 1 FROM a, b FOR NO KEY UPDATE OF a SKIP LOCKED FOR KEY SHARE OF b x LIMIT 1")
                        .locks())
                .containsExactly(
                        new LockClause(LockClause.Mode.NO_KEY_UPDATE, List.of("a"), true, true),
                        new LockClause(LockClause.Mode.KEY_SHARE, List.of("b"), false, false));
        assertThat(Sql.select("SELECT 1 FROM a LOCK IN SHARE MODE").locks())
                .containsExactly(new LockClause(LockClause.Mode.SHARE, List.of(), false, true));
        assertThat(Sql.select("SELECT 1 FROM a FOR XML AUTO").locks()).isEmpty();
    }

    @Test
    void parsesOnlyPlainRowLimits() {
        assertThat(limits("LIMIT 5 FOR UPDATE")).containsExactly("5");
        assertThat(limits("FETCH FIRST 2 ROWS ONLY")).containsExactly("2");
        assertThat(limits("FETCH FIRST ROW ONLY")).containsExactly("omitted");
        assertThat(limits("LIMIT 1, 5")).isEmpty();
        assertThat(limits("FETCH FIRST 1 PERCENT ROWS ONLY")).isEmpty();
        assertThat(limits("FETCH FIRST ROW WITH TIES")).isEmpty();
    }

    private static List<String> limits(String clauses) {
        return Sql.select("SELECT 1 FROM t " + clauses).limits().stream()
                .map(limit -> limit.count().map(Token::value).orElse("omitted"))
                .toList();
    }

    @Test
    void findsEverySelectOfAStatement() {
        Tokens statement = Sql.tokens("WITH c AS (SELECT 1 FROM a) INSERT INTO x SELECT (SELECT 1 FROM b) FROM c, d"
                + " UNION SELECT 1 FROM e ON CONFLICT DO NOTHING");

        assertThat(Select.allIn(statement))
                .extracting(select -> select.from().tokens().asWritten())
                .containsExactly("a", "c, d", "b", "e");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            (                  | )
            (SELECT * FROM     | )
            (a JOIN            | )
            CASE WHEN          | END
            NOT (a AND         | )
            USE INDEX          | (
            SELECT 1 UNION (   | ]
            """)
    void deepNestingDoesNotOverflowTheStack(String open, String close) {
        int depth = 20_000;
        Tokens sql = Sql.tokens("SELECT * FROM t, " + (open + " ").repeat(depth) + "x" + (" " + close).repeat(depth));

        assertThat(Select.allIn(sql))
                .isNotEmpty()
                .allMatch(select -> select.from().sources().size() <= depth);
        assertThat(BooleanExpression.of(sql.part(5, sql.size()), true)).isNotNull();
    }
}
