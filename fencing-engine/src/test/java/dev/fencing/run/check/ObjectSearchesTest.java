package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.report.Report;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.ModuleConfig.Role;
import dev.fencing.run.config.TestConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The searches for the calls that get a job's object or a writer's callback, where they cannot see everything. */
final class ObjectSearchesTest {

    private static final String IMPORTS = """
            import dev.fencing.annotations.*;
            import java.util.*;
            import org.springframework.jdbc.core.JdbcTemplate;
            """;
    private static final String TABLE = "@FencedTable(value = \"parcel\", fence = Fence.TRANSACTION) ";
    private static final String WRITER = TABLE + "@Service @NonJobWriter(tables = \"parcel\", reason = \"the form\") ";

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource
    void aRegistryMayBeInAnotherModule(Role role) throws IOException {
        write("core/Registry.java", """
                @Service class Registry {
                    List<Runnable> all = new ArrayList<>();
                    void add(Runnable task) { all.add(task); }
                    @Scheduled void tick() { for (Runnable each : all) each.run(); }
                }
                """);
        write("jobs/Purge.java", TABLE + """
                @Service class Purge implements Runnable {
                    JdbcTemplate jdbc;
                    Purge(Registry registry) { registry.add(this); }
                    @FencedJob(value = "purge", transactions = FencedJob.Transactions.ONE) public void run() { jdbc.update("DELETE FROM parcel"); }
                }
                """);

        BuildRun run = BuildRun.of(
                List.of(
                        new ModuleConfig("core", config("core").build(), "", Set.of(), Set.of(), role),
                        new ModuleConfig("jobs", config("jobs").build(), "", Set.of("core"), Set.of(), Role.CHECKED)),
                line -> {});

        assertThat(run.report("jobs").errors()
                        + (role == Role.CHECKED ? run.report("core").errors() : 0))
                .isOne();
    }

    @Test
    void aValueOfUnknownTypeTriggersNoWriter() throws IOException {
        write("app/Engine.java", WRITER + """
                class Engine implements org.vendor.Api {
                    JdbcTemplate jdbc;
                    @Override public void purge() { jdbc.update("DELETE FROM parcel"); }
                    @Scheduled public void tick() { new Worker(this).work(); }
                }
                class Worker extends org.vendor.Base {
                    final Engine engine;
                    Worker(Engine engine) { this.engine = engine; }
                    void work() { Optional.of(this).get().options().name().print(); }
                }
                """);

        assertThat(messages(config("app").check())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"task, 1", "tasks.get(0), 1", "name, 0"})
    void aJobMayPassAWriterAsAnObject(String argument, int warnings) throws IOException {
        write("app/Purge.java", WRITER + """
                class Saver implements org.vendor.Task {
                    JdbcTemplate jdbc;
                    @Override public void perform() { jdbc.update("DELETE FROM parcel"); }
                }
                @Service class Purge {
                    org.vendor.Engine engine;
                    Object task = new Saver();
                    List<Object> tasks = List.of(new Saver());
                    Object name = "purge";
                    @FencedJob(value = "purge", transactions = FencedJob.Transactions.ONE) public void run() { engine.launch(%s); }
                }
                """.formatted(argument));

        assertThat(messages(config("app").check()))
                .hasSize(warnings)
                .allMatch(each -> each.startsWith("The job Purge.run may trigger"));
    }

    @Test
    @Tag("slow")
    void allSearchesForTriggersShareOneLimit() throws IOException {
        write(
                "app/Forms.java",
                WRITER + "class Forms { JdbcTemplate jdbc; List<Runnable> all;"
                        + repeat(300, "public void add%d() { all.add(() -> jdbc.update(\"DELETE FROM parcel\")); }")
                        + repeat(2_000, "public void run%d() { all.get(0).run(); }") + "}");

        assertThat(messages(config("app").check())).anyMatch(each -> each.contains("steps, so any job may trigger"));
    }

    private static List<String> messages(Report report) {
        return report.findings().stream().map(each -> each.finding().message()).toList();
    }

    private static String repeat(int times, String format) {
        return IntStream.range(0, times).mapToObj(format::formatted).collect(Collectors.joining("\n"));
    }

    private TestConfig config(String module) {
        return TestConfig.in(folder).withSources(module);
    }

    private void write(String path, String code) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), IMPORTS + code);
    }
}
