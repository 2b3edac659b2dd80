package dev.fencing.sql.writes.parse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.dialect.DialectNames;
import dev.fencing.sql.syntax.script.ScriptStatements;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteFinderTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            postgresql | UPDATE ONLY app.a SET x = 1 FROM b                         | Update app.a
            postgresql | DELETE FROM a USING b WHERE a.id = b.id                    | Delete a
            postgresql | WITH d AS (DELETE FROM a RETURNING *) INSERT INTO b TABLE d | Insert b, Delete a
            postgresql | MERGE INTO a USING b ON true WHEN MATCHED THEN DELETE      | Merge a
            postgresql | TRUNCATE a, b                                              | NeverFenced a, NeverFenced b
            postgresql | DO $$ BEGIN EXECUTE next_statement(); END $$               | UnknownText
            postgresql | DO $$ BEGIN EXECUTE 'DELETE FROM a'; END $$                | Delete a
            postgresql | EXPLAIN ANALYZE DELETE FROM a                              | Delete a
            postgresql | EXPLAIN DELETE FROM a                                      | ~~
            postgresql | SELECT * FROM a FOR UPDATE                                 | ~~
            postgresql | GRANT UPDATE, DELETE ON a TO worker                        | ~~
            postgresql | UPDATE a SET x = (1                                        | Unreadable a
            mysql      | UPDATE a JOIN b USING (id) SET b.x = 1                     | Update b
            mysql      | DELETE a, b FROM a, b, c                                   | Delete a, Delete b
            sqlserver  | UPDATE t SET x = 1 FROM a t JOIN b ON t.id = b.id          | Update a
            sqlserver  | WITH c AS (SELECT * FROM a) DELETE FROM c                  | Delete a
            oracle     | UPDATE (SELECT x FROM a) SET x = 1                         | Update a
            """)
    void findsTheKindAndTargetOfEachWrite(String dialect, String sql, String expected) {
        assertThat(writes(dialect, sql).stream().map(WriteFinderTest::describe).collect(Collectors.joining(", ")))
                .isEqualTo(expected);
    }

    @Test
    void anUpdateHasItsAssignmentsAndItsCondition() {
        Write.Update update = (Write.Update)
                writes("postgresql", "UPDATE a SET (x, y) = (1, 2), z = f(3, 4) WHERE id = 5 RETURNING x")
                        .get(0);

        assertThat(update.assignments()).extracting(Assignment::column).containsExactly("x", "y", "z");
        assertThat(update.condition().parts()).extracting(Tokens::asWritten).containsExactly("id = 5");
    }

    private static List<Write> writes(String dialectName, String sql) {
        Dialect dialect = DialectNames.named(dialectName);
        return ScriptStatements.split(SqlText.of(sql), dialect).stream()
                .flatMap(statement -> WriteFinder.parse(statement, dialect).writes().stream())
                .toList();
    }

    private static String describe(Write write) {
        String kind = write.getClass().getSimpleName();
        return write instanceof Write.ToTable toTable && toTable.target().name() instanceof Target.Name.Known known
                ? kind + " " + known.table()
                : kind;
    }
}
