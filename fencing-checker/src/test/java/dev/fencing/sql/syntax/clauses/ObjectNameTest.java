package dev.fencing.sql.syntax.clauses;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ObjectNameTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Jobs              |     | jobs
            db.App."Jobs" j   | app | jobs
            db..jobs          |     | jobs
            ${schema}.jobs    |     | jobs
            """)
    void separatesTheSchemaFromTheName(String sql, @Nullable String schema, String name) {
        ObjectName parsed = ObjectName.at(Sql.cursor(sql), 0).orElseThrow();

        assertThat(parsed.schema()).isEqualTo(Optional.ofNullable(schema));
        assertThat(parsed.name()).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stock_%s_log", "stock_%1$s_log", "stock_<shard>_log", "\"stock_${shard}_log\""})
    void placeholderLeavesAKnownPrefixAndSuffix(String sql) {
        assertThat(ObjectName.at(Sql.cursor(sql), 0).flatMap(ObjectName::pattern))
                .contains(new ObjectName.Pattern("stock_", "", "_log"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "(jobs)", "42", "@rows"})
    void otherTokensAreNotNames(String sql) {
        assertThat(ObjectName.at(Sql.cursor(sql), 0)).isEmpty();
    }
}
