package dev.fencing.sqlrules.parse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.dialect.DialectNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Skipping the second parse of a statement gives the same steps as parsing it. */
final class ParsedScriptTest {

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mysql", "sqlserver", "oracle"})
    void stepsMatchAFullParseForAllLabelledScripts(String dialect) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("../test-fixtures/integration/src/test/resources/cases/sql"))) {
            List<Path> scripts = files.filter(Files::isRegularFile).toList();
            assertThat(scripts).isNotEmpty();
            for (Path script : scripts) {
                ParsedScript parsed = ParsedScript.of(
                        new SqlSource("a.sql", SqlText.of(Files.readString(script)), DialectNames.named(dialect)), 0);
                parsed.forEachStep(step ->
                        assertThat(content(step)).as("%s", script).isEqualTo(content(parsed.step(step.index()))));
            }
        }
    }

    private static List<Object> content(ParsedScript.Step step) {
        return List.of(
                step.statement().tokens().list(),
                step.hasParameters(),
                step.changes().size(),
                step.writes().stream().map(write -> write.at().asWritten()).toList());
    }
}
