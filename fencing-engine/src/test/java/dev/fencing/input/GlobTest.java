package dev.fencing.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.input.file.Glob;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Patterns match as they do in Maven's resources. */
final class GlobTest {

    @ParameterizedTest
    @CsvSource({
        "**/*.sql, a.sql, true",
        "**/*.sql, ../db/old/a.sql, true",
        "*.sql, db/a.sql, false",
        "**.sql, db/a.sql, false",
        "db/, db/old/a.sql, true",
        "db/, dba/a.sql, false",
        "./db\\V?__*.sql, db/V1__a.sql, true",
        "/db/**/a.sql, db/a.sql, true",
        "db/[a].sql, db/[a].sql, true",
        "DB/**, db/a.sql, false"
    })
    void aPatternMatchesAPath(String pattern, String path, boolean matches) {
        assertThat(new Glob(pattern).matches(path)).isEqualTo(matches);
    }
}
