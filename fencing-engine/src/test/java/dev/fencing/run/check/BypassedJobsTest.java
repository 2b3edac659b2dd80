package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.finding.WriteSite.Status;
import dev.fencing.report.Report;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.ModuleConfig.Role;
import dev.fencing.run.config.TestConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The write of a {@code @FencedJob} counts as fenced only if that job takes its lease on every path. */
final class BypassedJobsTest {

    @TempDir
    Path folder;

    @BeforeEach
    void writeJob() throws IOException {
        write("Store", """
                @Service @FencedTable(value = "parcel", fence = Fence.TRANSACTION) class Store {
                    JdbcTemplate jdbc;
                    void purge() { jdbc.update("DELETE FROM parcel"); }
                }""");
        write(
                "Purge",
                "@Service class Purge { Store store; @FencedJob(value = \"purge\", transactions = FencedJob.Transactions.ONE) public void run() { store.purge(); } }");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            purge.run();       | FENCED
            new Purge().run(); | VIOLATING
            """)
    void aCallWithoutTheProxyIsAPathToo(String call, Status status) throws IOException {
        write("Timer", "@Service class Timer { Purge purge; @Scheduled public void tick() { " + call + " } }");

        assertThat(check(false).sites())
                .extracting(each -> each.site().status())
                .containsExactly(status);
    }

    @ParameterizedTest
    @CsvSource({"@SpringBootApplication", "@EnableAutoConfiguration"})
    void anApplicationNeedsTheRuntime(String annotation) throws IOException {
        write("Shop", annotation + " class Shop {}");
        assertThat(check(false).findings()).isEmpty();

        Report report = check(true);

        assertThat(report.errors()).isEqualTo(1);
        assertThat(report.findings().get(0).finding().fix().text()).contains("fencing-runtime-core");
        assertThat(report.sites()).extracting(each -> each.site().status()).containsExactly(Status.VIOLATING);
    }

    @Test
    void anInvalidJobFencesNothing() throws IOException {
        write(
                "Purge",
                "@Service class Purge { Store store; @FencedJob(value = \"\", transactions = FencedJob.Transactions.ONE) public void run() { store.purge(); } }");

        assertThat(check(false).sites())
                .extracting(each -> each.site().status())
                .containsExactly(Status.VIOLATING);
    }

    @Test
    void aLibraryNeedsNone() throws IOException {
        write("Note", "/** For a @SpringBootApplication. */ class Note {}");

        assertThat(check(true).sites()).extracting(each -> each.site().status()).containsExactly(Status.FENCED);
    }

    @ParameterizedTest
    @CsvSource({"Depot, true, 1", "Shop, true, 1", "Depot, false, 0"})
    void eachApplicationOfAJobNeedsTheRuntimeItself(String secondClass, boolean hasJob, int errors) throws IOException {
        Files.createDirectories(folder.resolve("jobs"));
        for (String file : List.of("Store.java", "Purge.java")) {
            Files.move(folder.resolve(file), folder.resolve("jobs").resolve(file));
        }
        write("jobs/Settings", "@EnableAutoConfiguration class Settings {}");
        write("shop/Shop", "@SpringBootApplication class Shop {}");
        // Applications with classes of one name are checked apart.
        write("store/" + secondClass, "@SpringBootApplication class " + secondClass + " {}");
        List<ModuleConfig> modules = List.of(
                module("jobs", Set.of(), true),
                module("shop", Set.of("jobs"), false),
                module("store", hasJob ? Set.of("jobs") : Set.of(), true));

        Report report = BuildRun.of(modules, line -> {}).report("jobs");

        assertThat(report.errors()).isEqualTo(errors);
        assertThat(report.findings())
                .allSatisfy(each -> assertThat(each.finding().message()).contains("the application store lacks"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            extends org.flywaydb.core.api.migration.BaseJavaMigration | purge.run();        | 0
            extends org.flywaydb.core.api.migration.BaseJavaMigration | store.purge();      | 1
            implements liquibase.change.custom.CustomTaskChange       | store.purge();      | 1
            implements JavaMigration                                  | store.purge();      | 0
            """)
    void aMigrationHasNoProxy(String supertype, String call, int errors) throws IOException {
        String job = call.startsWith("store")
                ? "@FencedJob(value = \"trim\", transactions = FencedJob.Transactions.EACH)"
                : "";
        String migration = "@Service class Trim " + supertype + " { Purge purge; Store store; " + job
                + " public void migrate() { " + call + " } }";
        write("JavaMigration", "interface JavaMigration {}");
        write("Trim", migration);
        assertThat(check(false).errors()).isEqualTo(errors);

        if (errors > 0) {
            assertThat(check(false).findings())
                    .anySatisfy(each -> assertThat(each.finding().fix().text())
                            .contains("annotate Trim with @UnfencedWriteAllowed"));
            write(
                    "Trim",
                    "@UnfencedWriteAllowed(tables = \"parcel\", reason = \"no worker runs\") "
                            + migration.replace(job, ""));
            assertThat(check(false).findings()).isEmpty();
        }
    }

    private ModuleConfig module(String name, Set<String> uses, boolean lacksRuntime) {
        TestConfig config = TestConfig.in(folder).withSources(name);
        return new ModuleConfig(name, config.build(), "", uses, Set.of(), Role.CHECKED, false, lacksRuntime);
    }

    private Report check(boolean lacksRuntime) {
        TestConfig config = TestConfig.in(folder).withSources(".");
        ModuleConfig module =
                new ModuleConfig("app", config.build(), "", Set.of(), Set.of(), Role.CHECKED, false, lacksRuntime);
        return BuildRun.of(List.of(module), line -> {}).report("app");
    }

    private void write(String name, String code) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(
                folder.resolve(name + ".java"),
                "import dev.fencing.annotations.*; import org.springframework.jdbc.core.JdbcTemplate;\n" + code);
    }
}
