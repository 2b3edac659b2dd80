package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.run.config.FindingOptions;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.TestConfig;
import dev.fencing.run.migration.MigratedProject;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Generated sources get a warning if they have an error, and only then. */
final class GeneratedSourcesTest extends MigratedProject {

    private static final String GENERATED = "target/generated-sources/dao";
    private static final String DAO = """
            public class Dao {
                org.springframework.jdbc.core.JdbcTemplate jdbc;
                public void clear() throws Exception { jdbc.update("DELETE FROM account"); }
            }""";
    private static final String JOB = "class Nightly { Dao dao; @org.springframework.scheduling.annotation.Scheduled %s"
            + " void run() throws Exception { dao.clear(); } }";

    @Test
    void anUnfencedWriteIsNamedUnlessItIsExcluded() throws IOException {
        tables = "account";
        write("src/main/java/App.java", "class App {}");
        write(GENERATED + "/Dao.java", DAO);

        assertThat(warning(project()).orElseThrow())
                .contains(GENERATED + "/Dao.java:3: [UnfencedWrite]", "fencing.excludes");
        assertThat(warning(project().withControls(FindingOptions.parse(List.of(), List.of(GENERATED)))))
                .isEmpty();
        assertThat(warning(project().withSources(GENERATED))).isEmpty();
    }

    @Test
    void aGeneratedWriteIsJudgedByItsCallers() throws IOException {
        write(GENERATED + "/Dao.java", DAO);

        write("src/main/java/Nightly.java", JOB.formatted(""));
        assertThat(warning(project()).orElseThrow()).contains("Dao.java", "[UnfencedWrite]");
        write(
                "src/main/java/Nightly.java",
                JOB.formatted(
                        "@dev.fencing.annotations.FencedJob(value = \"nightly\", transactions = dev.fencing.annotations.FencedJob.Transactions.ONE)"));
        assertThat(warning(project())).isEmpty();
    }

    @Test
    void aGeneratedJobIsFollowedIntoOtherCode() throws IOException {
        write("src/main/java/Dao.java", DAO);
        write(GENERATED + "/Nightly.java", JOB.formatted(""));

        assertThat(warning(project()).orElseThrow()).contains("Nightly.java:1: [UnfencedWrite]");
    }

    @Test
    void aTableThatOnlyTheyDeclareIsNamed() throws IOException {
        write("src/main/java/App.java", "class App {}");
        write(GENERATED + "/Seat.java", "@dev.fencing.annotations.FencedTable(\"seat\") class Seat {}");

        assertThat(warning(project()).orElseThrow()).contains("Only they declare seat");
    }

    @Test
    void harmlessClassesAndCopiesOfCheckedOnesGetNoWarning() throws IOException {
        tables = "account";
        write("src/main/java/Dao.java", DAO);
        write(GENERATED + "/Dao.java", DAO);
        write(GENERATED + "/QAccount.java", "class QAccount { String table = \"account\"; void update() {} }");

        assertThat(warning(project())).isEmpty();
    }

    private Optional<String> warning(TestConfig config) {
        ModuleConfig module = ModuleConfig.alone(config.build());
        GeneratedSources generated = GeneratedSources.of(module, List.of(folder.resolve(GENERATED)), config.check());
        return GeneratedSources.warning(List.of(generated), () -> List.of(module), line -> {});
    }
}
