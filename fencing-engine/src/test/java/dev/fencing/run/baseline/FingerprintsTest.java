package dev.fencing.run.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.baseline.Baseline;
import dev.fencing.report.Report;
import dev.fencing.run.config.TestConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A baseline entry matches as long as its statement is unchanged, and no longer. */
final class FingerprintsTest {

    @TempDir
    private Path folder;

    /** @param text has {@code ONE} inside the statement and {@code MORE} where {@code unrelated} can be added */
    record Case(String file, String text, String unrelated) {
        @Override
        public String toString() {
            return file;
        }
    }

    static Stream<Case> cases() {
        return Stream.of(
                new Case("blank-line.sql", "DELETE FROM inventory MORE\n\nWHERE a = ONE;", "-- comment"),
                new Case("string.sql", "DELETE FROM inventory WHERE a = ';</ONE';MORE", "SELECT 1;"),
                new Case(
                        "long.sql",
                        "MORE DELETE FROM inventory WHERE a IN (" + "0, ".repeat(3_000) + "ONE)",
                        "SELECT 1;"),
                new Case(
                        "with.sql",
                        "DO $$ BEGIN WITH a AS (SELECT ONE) DELETE FROM inventory USING a; MORE END $$",
                        "PERFORM 1;"),
                new Case("sqlserver.sql", "DELETE FROM inventory WHERE a = ONE\nMORE", "DELETE FROM other"),
                new Case(
                        "dynamic.sql",
                        "DO $$ BEGIN s := 'DELETE FROM inventory'; MORE IF x THEN s := s || ' WHERE a = ONE'; END IF; EXECUTE s; END $$",
                        "PERFORM 1;"),
                mapper("tags.xml", "<where><if test='a'>a = 0</if><if test='b'>OR b = ONE</if></where>", ""),
                mapper("condition.xml", "<if test='a > ONE'>WHERE a = 0</if>", ""),
                mapper("fragment.xml", "<include refid='f'/>", "<sql id='f'>WHERE a = ONE</sql>"),
                mapper(
                        "fragment-condition.xml",
                        "<include refid='f'/>",
                        "<sql id='f'><if test='a > ONE'>WHERE a = 0</if></sql>"),
                changelog("where.xml", "<column name='a' value='x'></column><where>a = ONE</where>"),
                changelog("value.xml", "<column name='a' value='ONE'/>"),
                changelog(
                        "parameter.xml",
                        "<column name='a' value='x'/><where>a = :value</where><whereParams><param valueNumeric='ONE'/></whereParams>"),
                new Case(
                        "changelog.yaml",
                        "databaseChangeLog:\n- changeSet:\n    id: a\n    author: a\n    changes:\n    - delete:\n        tableName: inventory\n\n        where: a = ONE\nMORE",
                        "- changeSet: {id: b, author: a, changes: [{sql: SELECT 1}]}"),
                new Case(
                        "changelog.json",
                        "{'databaseChangeLog': [{'changeSet': {'id': 'a', 'author': 'a', 'changes': [{'sql': {'sql': 'DELETE FROM inventory WHERE a = ONE'}}MORE]}}]}"
                                .replace('\'', '"'),
                        ", {\"sql\": {\"sql\": \"SELECT 1\"}}"),
                java("Literal", "s.execute(\"DELETE FROM inventory\"\n\n + \" WHERE a = ONE\");"),
                java("Variable", "String where = \" WHERE a = ONE\"; s.execute(\"DELETE FROM inventory\" + where);"),
                java(
                        "Branch",
                        "String q = \"DELETE FROM inventory\"; if (s.isClosed()) { q += \" WHERE a = 0\"; } else { q += \" WHERE a = ONE\"; } s.execute(q);"),
                java("Computed", "s.execute(\"DELETE FROM inventory WHERE \" + System.getenv(\";ONE\"));"),
                java("Unknown", "s.execute(System.getenv(\";ONE\"));"));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void coversExactlyTheStatement(Case example) throws IOException {
        Baseline baseline = check(example, "1", "").toBaseline();

        Report unchanged = check(example, "1", example.unrelated()).suppressing(baseline);
        assertThat(unchanged.baselined()).hasSize(1);
        assertThat(unchanged.findings()).isEmpty();
        assertThat(check(example, "2", "").suppressing(baseline).findings()).hasSize(1);
    }

    private Report check(Case example, String value, String more) throws IOException {
        Files.writeString(
                folder.resolve(example.file()),
                example.text().replace("ONE", value).replace("MORE", more));
        return TestConfig.in(folder)
                .withTables("inventory:writer_epoch", "")
                .withMigrations(".")
                .check();
    }

    private static Case mapper(String file, String body, String fragment) {
        return new Case(
                file,
                "<mapper namespace='m'><delete id='d'>DELETE FROM inventory " + body + "</delete>MORE" + fragment
                        + "</mapper>",
                "<select id='s'>SELECT 1</select>");
    }

    private static Case changelog(String file, String body) {
        return new Case(
                file,
                "<databaseChangeLog><changeSet id='a' author='a'><update tableName='inventory'>" + body
                        + "</update>MORE</changeSet></databaseChangeLog>",
                "<sql>SELECT 1</sql>");
    }

    private static Case java(String name, String body) {
        return new Case(
                name + ".java",
                "class " + name + " { public void run(java.sql.Statement s) throws Exception { " + body + " MORE } }",
                "s.close();");
    }
}
