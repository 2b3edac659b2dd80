package dev.fencing.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.sql.SqlSource;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.schema.SchemaBuilder;
import dev.fencing.sql.schema.SchemaChanges;
import dev.fencing.sql.syntax.script.ScriptStatement;
import dev.fencing.sql.syntax.script.ScriptStatements;

/** Statements stand one behind the other, and each can be asked what it does to the schema. */
class StatementsFuzzTest {

    @SqlFuzzTest
    void statements(byte[] bytes) {
        SqlSource source = FuzzedSql.source(bytes);
        BoundedTime.hold(source.text().length(), () -> read(source));
    }

    private static void read(SqlSource source) {
        SchemaBuilder schema = SchemaBuilder.from(Schema.unknown());
        int end = 0;
        for (ScriptStatement statement : ScriptStatements.split(source.text(), source.dialect())) {
            assertThat(statement.tokens().start()).isGreaterThanOrEqualTo(end);
            end = statement.tokens().end();
            SchemaChanges.in(statement, source.dialect()).forEach(schema::apply);
        }
        assertThat(end).isLessThanOrEqualTo(source.text().length());
    }
}
