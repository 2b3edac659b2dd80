package dev.fencing.sqlrules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.sql.Limit;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** SQL that just reaches a {@link Limit} is analysed. SQL that exceeds it is reported as not analysed. */
final class LimitsTest {

    private static final String DELETE = "DELETE FROM inventory";
    private static final Examples POSTGRESQL = Examples.in("postgresql");

    /** @param sql builds SQL of a given size that deletes from {@code inventory} */
    record Case(String name, Limit limit, String dialect, IntFunction<String> sql) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Case> cases() {
        return Stream.of(
                new Case("DO", Limit.NESTED_SQL, "postgresql", n -> blocks(n, DELETE)),
                new Case(
                        "EXECUTE",
                        Limit.NESTED_SQL,
                        "oracle",
                        n -> nest(n, DELETE, (i, s) -> "EXECUTE IMMEDIATE " + quoted(s))),
                new Case(
                        "shell",
                        Limit.NESTED_SQL,
                        "postgresql",
                        n -> "\\! " + nest(n, DELETE, (i, s) -> "sh -c " + quoted(s))),
                new Case(
                        "PL/Python",
                        Limit.NESTED_SQL,
                        "postgresql",
                        n -> blocks(n - 2, "DO $$ plpy.execute('" + DELETE + "') $$ LANGUAGE plpython3u")),
                new Case(
                        "inline views",
                        Limit.QUERY_DEPTH,
                        "oracle",
                        n -> "DELETE FROM " + nest(n + 1, "inventory", (i, s) -> "(SELECT * FROM " + s + ")")),
                new Case(
                        "CTEs",
                        Limit.QUERY_DEPTH,
                        "sqlserver",
                        n -> "WITH c0 AS (SELECT * FROM inventory)"
                                + each(n, i -> ", c" + (i + 1) + " AS (SELECT * FROM c" + i + ")") + " DELETE FROM c"
                                + n),
                new Case(
                        "joins",
                        Limit.JOIN_DEPTH,
                        "mysql",
                        n -> "DELETE i FROM " + "(".repeat(n) + "inventory i JOIN b ON i.id = b.id" + ")".repeat(n)),
                new Case(
                        "casts",
                        Limit.DYNAMIC_DEPTH,
                        "postgresql",
                        n -> blocks(
                                1,
                                "EXECUTE 'SELECT 1; ' || "
                                        + nest(n, quoted(DELETE), (i, s) -> "CAST(" + s + " AS text)"))),
                new Case(
                        "choices",
                        Limit.DYNAMIC_DEPTH,
                        "postgresql",
                        n -> blocks(1, "EXECUTE " + nest(n, quoted(DELETE), (i, s) -> "COALESCE(NULL, " + s + ")"))),
                new Case(
                        "variables",
                        Limit.DYNAMIC_DEPTH,
                        "mysql",
                        n -> "SET @v0 = " + quoted(DELETE) + ";"
                                + each(n - 1, i -> "SET @v" + (i + 1) + " = @v" + i + ";") + "PREPARE s FROM @v"
                                + (n - 1)),
                new Case(
                        "pieces",
                        Limit.DYNAMIC_PIECES,
                        "postgresql",
                        n -> blocks(1, "EXECUTE " + "'SELECT 1;' || ".repeat(n - 1) + quoted(DELETE))),
                new Case(
                        "CASE",
                        Limit.DYNAMIC_ALTERNATIVES,
                        "postgresql",
                        n -> blocks(
                                1,
                                "EXECUTE CASE x " + each(n - 1, i -> "WHEN " + i + " THEN 'SELECT 1' ") + "ELSE "
                                        + quoted(DELETE) + " END")),
                new Case(
                        "assignments",
                        Limit.DYNAMIC_ALTERNATIVES,
                        "postgresql",
                        n -> blocks(
                                1,
                                "s := " + quoted(DELETE) + ";" + " IF x THEN s := 'SELECT 1'; END IF;".repeat(n - 1)
                                        + " EXECUTE s")),
                new Case(
                        "appends",
                        Limit.DYNAMIC_APPENDS,
                        "postgresql",
                        n -> blocks(
                                1, "s := " + quoted(DELETE) + ";" + " s := s || ' ';".repeat(n - 1) + " EXECUTE s")),
                new Case(
                        "psql",
                        Limit.PSQL_SUBSTITUTION,
                        "postgresql",
                        n -> "\\set s " + quoted(DELETE + " ".repeat(n - DELETE.length())) + "\nEXPLAIN ANALYZE :s;"),
                new Case(
                        "tokens",
                        Limit.STATEMENT_TOKENS,
                        "postgresql",
                        n -> DELETE + " RETURNING" + " a".repeat(n - 4)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    @Tag("slow")
    void sqlIsAnalysedAtALimitAndReportedPastIt(Case example) {
        Examples in = Examples.in(example.dialect());
        String past = example.sql().apply(example.limit().value() + 1);

        assertThat(rules(in, example.sql().apply(example.limit().value()))).containsExactly(Rule.MissingEpochPredicate);
        assertThat(in.scriptResult(past).findings()).singleElement().satisfies(finding -> {
            assertThat(finding.rule()).isEqualTo(Rule.UnparsableSql);
            assertThat(finding.table()).contains("inventory");
            assertThat(finding.message()).contains(example.limit().description());
        });
        assertThat(rules(in, "SELECT 1 FROM inventory;\n" + past.replace("inventory", "unrelated")))
                .containsExactly(Rule.UnreadInput);
        assertThat(rules(in, "-- fencing:allow-file inventory because it runs offline\n" + past))
                .isEmpty();
    }

    @Test
    void ctesThatMultiplyTheirTablesStopAtTheLimit() {
        String ctes = each(18, i -> ", c" + (i + 1) + " AS (SELECT * FROM c" + i + " a, c" + i + " b, c" + i + " c)");

        assertThat(rules(
                        Examples.in("sqlserver"),
                        "SELECT 1 FROM inventory; WITH c0 AS (SELECT * FROM unrelated)" + ctes + " DELETE FROM c18"))
                .containsExactly(Rule.UnreadInput);
    }

    @Test
    void unreadSqlThatCannotWriteIsNotReported() {
        assertThat(rules(POSTGRESQL, blocks(12, "PERFORM 1 FROM inventory"))).isEmpty();
        assertThat(rules(
                        POSTGRESQL,
                        blocks(
                                1,
                                "s := 'SELECT 1 FROM inventory WHERE a';"
                                        + " IF x THEN s := s || ' AND b'; END IF;".repeat(30) + " EXECUTE s")))
                .isEmpty();
    }

    @Test
    void allowanceSuppressesTheWarningAboutUnreadSql() {
        assertThat(rules(
                        POSTGRESQL,
                        "-- fencing:allow inventory because it is unrelated\n" + blocks(12, "DELETE FROM other")))
                .isEmpty();
    }

    @Test
    @Tag("long")
    void statementPastTheLengthLimitIsReported() {
        String atLimit = "DELETE" + " ".repeat(Limit.STATEMENT_LENGTH.value() - DELETE.length()) + " FROM inventory";
        assertThat(rules(POSTGRESQL, atLimit)).containsExactly(Rule.MissingEpochPredicate);
        assertThat(rules(POSTGRESQL, atLimit + " i")).containsExactly(Rule.UnparsableSql);
    }

    @Test
    void updateOfTooManyTablesIsReported() {
        IntFunction<String> update = n -> "UPDATE inventory" + each(n - 1, i -> ", t" + i) + " SET quantity = 0";
        assertThat(rules(Examples.in("mysql"), update.apply(64))).containsExactly(Rule.MissingEpochPredicate);
        assertThat(rules(Examples.in("mysql"), update.apply(65))).containsExactly(Rule.UnparsableSql);
    }

    @Test
    void dynamicSqlPastTheVolumeLimitIsReported() {
        IntFunction<String> script = n -> "SET @s = 'SELECT 1" + " ".repeat(100_000) + "';"
                + "PREPARE s FROM @s;".repeat(n) + "PREPARE s FROM " + quoted(DELETE);
        assertThat(rules(Examples.in("mysql"), script.apply(30))).containsExactly(Rule.MissingEpochPredicate);
        assertThat(rules(Examples.in("mysql"), script.apply(31))).containsExactly(Rule.UnparsableSql);
    }

    @Test
    void chainOfTooManyViewsIsReported() {
        IntFunction<String> script =
                n -> "CREATE TABLE inventory (writer_epoch bigint NOT NULL); CREATE VIEW v0 AS SELECT * FROM inventory;"
                        + each(n - 1, i -> "CREATE VIEW v" + (i + 1) + " AS SELECT * FROM v" + i + ";")
                        + "DELETE FROM v" + (n - 1);
        assertThat(rules(POSTGRESQL, script.apply(1_000))).containsExactly(Rule.MissingEpochPredicate);
        assertThat(rules(POSTGRESQL, script.apply(1_001))).containsExactly(Rule.UnreadInput);
    }

    @Test
    void aLongPlaceholderMayStillBeATable() {
        assertThat(rules(POSTGRESQL, "DELETE FROM ${" + "a".repeat(600) + "}")).containsExactly(Rule.UnverifiableWrite);
    }

    @Test
    void writeAfterALongForallRangeIsFound() {
        assertThat(rules(
                        Examples.in("oracle"),
                        "BEGIN FORALL i IN 1 .. n" + " + n".repeat(100) + " " + DELETE + "; END;"))
                .containsExactly(Rule.MissingEpochPredicate);
    }

    @Test
    void aConditionTooDeepToProveIsNotFenced() {
        IntFunction<String> delete =
                n -> DELETE + " WHERE " + nest(n, "writer_epoch < :epoch", (i, s) -> "a = 1 AND (" + s + ")");
        assertThat(rules(POSTGRESQL, delete.apply(60))).isEmpty();
        assertThat(rules(POSTGRESQL, delete.apply(70))).containsExactly(Rule.MissingEpochPredicate);
    }

    @Test
    void schemaChangesAreFoundWhereverWritesAre() {
        String drop = "ALTER TABLE inventory DROP COLUMN writer_epoch";
        for (int depth = 1; depth <= 8; depth++) {
            assertThat(rules(POSTGRESQL, blocks(depth, drop))).containsExactly(Rule.EpochColumnChanged);
        }
        assertThat(rules(POSTGRESQL, blocks(9, drop))).containsExactly(Rule.UnparsableSql);
        assertThat(rules(
                        POSTGRESQL,
                        blocks(1, "EXECUTE format('ALTER TABLE %I DROP COLUMN %I', 'inventory', 'writer_epoch')")))
                .containsExactly(Rule.EpochColumnChanged);
        assertThat(rules(POSTGRESQL, blocks(1, "CREATE FUNCTION f() RETURNS int AS 'SELECT 1' LANGUAGE sql; " + drop)))
                .containsExactly(Rule.EpochColumnChanged);
        assertThat(rules(Examples.in("mysql"), "SET @s = " + quoted(drop) + "; PREPARE s FROM @s"))
                .containsExactly(Rule.EpochColumnChanged);
    }

    @Test
    void writeInABlockIsReportedEvenIfItsFunctionIsDropped() {
        assertThat(rules(
                        POSTGRESQL,
                        blocks(1, DELETE + "; CREATE FUNCTION f() RETURNS int AS 'SELECT 1' LANGUAGE sql")
                                + "; DROP FUNCTION f"))
                .containsExactly(Rule.MissingEpochPredicate);
    }

    @Tag("slow")
    @Test
    void everyRowOfALongInsertIsChecked() {
        String rows = "('abcdefghijklmnopqrstuvwxyz', 0), ".repeat(6_000);
        String insert = "INSERT INTO inventory (sku, writer_epoch) VALUES ('a', %d), " + rows + "('b', %d), " + rows
                + "('c', %d)";
        assertThat(POSTGRESQL.scriptResult(insert.formatted(0, 0, 0)).sites())
                .extracting(WriteSite::status)
                .containsExactly(WriteSite.Status.FENCED);
        for (String sql : List.of(insert.formatted(7, 0, 0), insert.formatted(0, 7, 0), insert.formatted(0, 0, 7))) {
            assertThat(rules(POSTGRESQL, sql)).containsExactly(Rule.EpochNotFromClaim);
        }
        assertThat(rules(POSTGRESQL, insert.formatted(0, 0, 0) + " ON CONFLICT (sku) DO UPDATE SET quantity = 0"))
                .containsExactly(Rule.MissingEpochPredicate);
    }

    @Tag("slow")
    @Test
    void oneFindingCoversTheInsertsPastTheLimit() {
        String insert = "INSERT INTO inventory (writer_epoch) VALUES (7);\n";
        CheckResult result = POSTGRESQL.scriptResult(insert.repeat(10_005));
        assertThat(result.sites()).hasSize(10_005);
        assertThat(result.findings()).hasSize(10_001);
        assertThat(result.findings().get(10_000).message()).contains("More than 10,000");
        assertThat(POSTGRESQL
                        .scriptResult(insert.repeat(10_006))
                        .findings()
                        .get(10_000)
                        .identity()
                        .statement())
                .isNotEqualTo(result.findings().get(10_000).identity().statement());
    }

    private static List<Rule> rules(Examples in, String sql) {
        return in.scriptResult(sql).findings().stream().map(Finding::rule).toList();
    }

    private static String blocks(int depth, String sql) {
        return nest(depth, sql, (i, s) -> "DO $b" + i + "$ BEGIN " + s + "; END $b" + i + "$");
    }

    private static String nest(int depth, String innermost, BiFunction<Integer, String, String> wrap) {
        String sql = innermost;
        for (int i = 0; i < depth; i++) {
            sql = wrap.apply(i, sql);
        }
        return sql;
    }

    private static String each(int count, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining());
    }

    private static String quoted(String sql) {
        return "'" + sql.replace("'", "''") + "'";
    }
}
