package dev.fencing.run.baseline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.baseline.BaselineFile;
import dev.fencing.report.ConsoleReport;
import dev.fencing.run.check.CheckedFolder;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.TestConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BaselineRunTest extends CheckedFolder {

    @BeforeEach
    void createBaseline() throws IOException {
        write("db/a.sql", STALE + STALE);
        write("db/b.sql", STALE);
        write("db/m.xml", "<mapper namespace='m'><delete id='d'>DELETE FROM inventory</delete></mapper>");
        BaselineRun.write(List.of(ModuleConfig.alone(config().build())), line -> {});
    }

    @Test
    void pruningRemovesFixedFindingsAndAcceptsNoNewOne() throws IOException {
        write("db/a.sql", STALE + "TRUNCATE inventory;");
        Files.delete(folder.resolve("db/b.sql"));
        assertThat(config().check().stale()).hasSize(2);

        assertThat(pruned(config())).containsExactly("db/a.sql 1", "db/m.xml 1");
        assertThat(findings(config())).containsExactly("db/a.sql:2:1 UnfencedWrite");
        assertThat(config().check().stale()).isEmpty();
    }

    @Test
    void uncheckedEntriesAreNeitherStaleNorRemoved() throws IOException {
        write("db/b.sql", "");
        List<String> before = entries();

        for (TestConfig partial : List.of(
                config().withMigrations("db/a.sql"), excludes("db/b.sql"), severities("MissingEpochPredicate:off"))) {
            assertThat(partial.check().stale()).isEmpty();
            assertThat(pruned(partial)).isEqualTo(before);
            BaselineRun.write(List.of(ModuleConfig.alone(partial.build())), line -> {});
            assertThat(entries()).isEqualTo(before);
        }
    }

    @Test
    void theEntriesOfAFileThatNoLongerParsesAreKept() throws IOException {
        write("db/m.xml", "<mapper namespace='m'><delete id='d'>DELETE FROM inventory</mapper>");

        assertThat(pruned(config())).contains("db/m.xml 1");
        assertThat(pruned(severities("UnparsableSql:off"))).contains("db/m.xml 1");
    }

    @Test
    void theEntriesOfATableWhoseDeclarationWasNotReadAreKept() {
        assertThat(pruned(config().withTables("other", ""))).hasSize(3);
    }

    @Test
    void anEntryOfAFileThatWasNotReadDoesNotMoveToACopy() throws IOException {
        write("more/c.sql", STALE);
        TestConfig partial = config().withMigrations("more");

        assertThat(pruned(partial)).containsExactly("db/a.sql 2", "db/b.sql 1", "db/m.xml 1");
        assertThat(findings(partial)).hasSize(1);
    }

    @Test
    void anEntryStaysIfAnyModuleMatchesIt() {
        assertThat(pruned(config().withTables("other", ""), config())).hasSize(3);
    }

    @Test
    void pruningConvertsVersion1Entries() throws IOException {
        write("fencing-baseline.json", """
    {"version": 1, "findings": [{"path": "db/b.sql", "rule": "MissingEpochPredicate", "count": 2,
      "fingerprint": "e8200e302f8d813934b438813f3a7e8b"}]}
    """);

        assertThat(ConsoleReport.of(config().check()))
                .anyMatch(each -> each.text().contains("in an old format"));

        assertThat(pruned(config())).containsExactly("db/b.sql 1");
        assertThat(config().check().outdated().entries()).isEmpty();
        assertThat(config().check().baselined()).hasSize(1);
    }

    @Test
    void aSharedEntryHasTheSameTextInAnyOrder() throws IOException {
        Path file = folder.resolve("fencing-baseline.json");
        List<String> spellings = new ArrayList<>(List.of(" = 1 + 1", "=1+1", " =1+1", "= 1+1", "=1 +1"));
        Set<String> baselines = new HashSet<>();
        for (int i = 0; i < spellings.size(); i++) {
            Collections.rotate(spellings, 1);
            write(
                    "db/a.sql",
                    spellings.stream().map(each -> STALE.replace(" = 0", each)).collect(Collectors.joining()));
            Files.delete(file);
            BaselineRun.write(List.of(ModuleConfig.alone(config().build())), line -> {});
            baselines.add(Files.readString(file));
            assertThat(pruned(config())).contains("db/a.sql 5");
            baselines.add(Files.readString(file));
        }

        assertThat(baselines).hasSize(1);
    }

    @Test
    void pruningNeedsABaseline() throws IOException {
        Files.delete(folder.resolve("fencing-baseline.json"));

        assertThatThrownBy(() -> pruned(config())).hasMessageContaining("no fencing-baseline.json to prune");
    }

    private List<String> pruned(TestConfig... modules) {
        BaselineRun.prune(
                Stream.of(modules)
                        .map(TestConfig::build)
                        .map(ModuleConfig::alone)
                        .toList(),
                line -> {});
        return entries();
    }

    private List<String> entries() {
        return BaselineFile.loadMerged(folder.resolve("fencing-baseline.json")).entries().stream()
                .map(entry -> entry.path() + " " + entry.count())
                .toList();
    }
}
