package dev.fencing.sql.syntax.clauses;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FromClauseTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            s.a, db..b AS x                                        | TABLE a, TABLE x
            a WITH (UPDLOCK) LEFT OUTER JOIN b y ON LEFT(p, 1) = q | TABLE a, LEFT TABLE y
            a USE INDEX FOR ORDER BY (i) NATURAL FULL JOIN b       | TABLE a, FULL TABLE b
            a FOR SYSTEM_TIME AS OF :t RIGHT JOIN b USING (i)      | TABLE a, RIGHT TABLE b
            (a JOIN b ON a.left = b.on), LATERAL (SELECT 1) c      | TABLE a, INNER TABLE b, SUBQUERY c
            ((SELECT 1) c JOIN b ON 1 = 1)                         | SUBQUERY c, INNER TABLE b
            ((SELECT 1) UNION (SELECT 2)) c                        | SUBQUERY c
            @rows r OUTER APPLY f(r.x) WITH (y int) v              | VARIABLE r, LEFT FUNCTION v
            a PIVOT (x) p JOIN b ON 1 = 1                          | TABLE a, OPAQUE ?, INNER TABLE b
            """)
    void findsSourcesAndJoins(String clause, String expected) {
        assertThat(parse(clause).sources().stream()
                        .map(source -> (source.join().type() == Join.Type.NONE
                                        ? ""
                                        : source.join().type() + " ") + source.kind() + " "
                                + source.exposedName().orElse("?"))
                        .collect(Collectors.joining(", ")))
                .isEqualTo(expected);
    }

    @Test
    void keepsJoinConditionsAndColumnLists() {
        List<TableSource> sources = parse(
                        "a JOIN (VALUES (1, 2)) v (X, y) USING (x) JOIN c ON CASE WHEN p THEN 1 END = 1, d")
                .sources();

        assertThat(sources.get(1).columns()).containsExactly("x", "y");
        assertThat(sources.get(1).join().using()).containsExactly("x");
        assertThat(sources.get(2).join().on().orElseThrow()).hasToString("CASE WHEN p THEN 1 END = 1");
    }

    @Test
    void aliasIsNotMistakenForATableHint() {
        assertThat(parse("a x WITH (ROWLOCK, UPDLOCK)").sources().get(0).hasHint("UPDLOCK"))
                .isTrue();
        assertThat(parse("a updlock").sources().get(0).hasHint("UPDLOCK")).isFalse();
    }

    @Test
    void unknownSyntaxMakesTheClauseIncomplete() {
        assertThat(parse("a x").onlySource()).isPresent();
        assertThat(parse("a x y").onlySource()).isEmpty();
        assertThat(parse("(".repeat(60) + "a" + ")".repeat(60)).isComplete()).isFalse();
    }

    @Test
    void tableNameWithAPlaceholderKeepsItsKnownText() {
        TableSource source = parse("${prefix}Jobs j").sources().get(0);

        assertThat(source.table()).isEmpty();
        assertThat(source.name().flatMap(ObjectName::pattern)).contains(new ObjectName.Pattern("", "", "jobs"));
    }

    private static FromClause parse(String clause) {
        return Sql.select("SELECT 1 FROM " + clause).from();
    }
}
