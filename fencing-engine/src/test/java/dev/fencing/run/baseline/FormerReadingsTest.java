package dev.fencing.run.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.input.file.Project;
import dev.fencing.input.file.ResourceDirectory;
import dev.fencing.report.Report;
import dev.fencing.run.check.CheckedFolder;
import dev.fencing.run.config.ExternalDeclarations;
import dev.fencing.run.config.TestConfig;
import dev.fencing.sql.tables.Declarations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks MySQL scripts against the baselines of releases that read or split them differently. Never rewrite those. */
@Tag("slow")
final class FormerReadingsTest extends CheckedFolder {

    private static final Path STORED = Path.of("src/test/resources/former-readings");

    /** These wrote the versions 1, 2, 3, 4 and 4 of the format. */
    static List<String> releases() {
        return List.of("0.1.0", "0.6.0", "0.7.0", "0.12.0", "0.13.0");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void theSameWritesAreAccepted(String release) throws IOException {
        Report report = project(release).check();

        assertThat(report.findings()).isEmpty();
        assertThat(report.baselined()).hasSize(8);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aChangedStatementIsNew(String release) throws IOException {
        TestConfig config = project(release);
        for (String file : List.of("escape.sql", "long.sql", "data.sql", "changelog.sql")) {
            write("db/" + file, read(file).replace("yeast'", "flour'").replace("nail", "screw"));
        }

        assertThat(files(config))
                .containsExactlyInAnyOrder("db/escape.sql", "db/long.sql", "db/data.sql", "db/changelog.sql");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aCopyIsNew(String release) throws IOException {
        TestConfig config = project(release);
        write("db/remark.sql", "DELETE FROM inventory WHERE quantity = 0;\n" + read("remark.sql"));
        write("db/copy.sql", read("escape.sql"));

        assertThat(files(config)).containsExactlyInAnyOrder("db/remark.sql", "db/copy.sql");
    }

    /** Without MySQL's escapes, the new statement is inside a string. */
    @ParameterizedTest
    @MethodSource("releases")
    void aWriteThatTheReleaseCouldNotSeeIsNew(String release) throws IOException {
        TestConfig config = project(release);
        write("db/rule.sql", "SELECT 'it\\'s'; TRUNCATE inventory; SELECT 'it\\'s';\n" + read("rule.sql"));

        assertThat(findings(config)).singleElement().asString().startsWith("db/rule.sql:1:");
    }

    private TestConfig project(String release) throws IOException {
        try (Stream<Path> files = Files.list(STORED.resolve("db"))) {
            for (Path file : files.toList()) {
                write("db/" + file.getFileName(), Files.readString(file));
            }
        }
        write("db/long.sql", "INSERT INTO note VALUES (1);\n".repeat(4000) + read("escape.sql"));
        write("baseline.json", Files.readString(STORED.resolve(release + ".json")));
        ResourceDirectory resources =
                new ResourceDirectory(folder.resolve("db"), "", List.of(), List.of(), Optional.empty());
        Project project =
                new Project(folder, List.of(resources), List.of(), List.of(), Map.of(), List.of(), List.of(), false);
        return config().withBaseline("baseline.json")
                .withProject(project, List.of())
                .withDeclaring(new ExternalDeclarations(
                        List.of(), List.of(), Declarations.none(), List.of(), List.of("mysql")));
    }

    private String read(String file) throws IOException {
        return Files.readString(folder.resolve("db/" + file));
    }

    private static List<String> files(TestConfig config) {
        return config.check().findings().stream()
                .map(each -> each.place().path())
                .toList();
    }
}
