package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.fixtures.cases.Javac;
import dev.fencing.fixtures.database.DatabaseServer;
import dev.fencing.fixtures.database.H2Server;
import dev.fencing.fixtures.database.PostgreSqlServer;
import dev.fencing.report.ReportedFinding;
import dev.fencing.run.baseline.BaselineRun;
import dev.fencing.run.config.BuildModule;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.ModuleLibraries;
import dev.fencing.run.config.TestConfig;
import dev.fencing.run.migration.MigrationOptions;
import dev.fencing.run.migration.MigrationResult;
import dev.fencing.run.migration.MigrationRun;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A write of Java code is named in a finding exactly if the guards refuse it, and the printed fixes let it pass. */
@Tag("slow")
final class RefusedCodeTest {

    private static final String SCHEMA = """
            CREATE TABLE wallet (id INT PRIMARY KEY, n INT);
            CREATE TABLE shelf (id INT PRIMARY KEY, n INT, writer_epoch BIGINT DEFAULT 0 NOT NULL);
            CREATE TABLE note (id INT PRIMARY KEY, n INT, writer_epoch BIGINT DEFAULT 0 NOT NULL);
            INSERT INTO wallet VALUES (1, 0);
            INSERT INTO shelf VALUES (1, 0, 5);
            INSERT INTO note VALUES (1, 0, 5);
            """;
    private static final Map<String, String> ACCEPTED = Map.of(
            "allowed", "@UnfencedWriteAllowed(tables = {\"wallet\", \"shelf\", \"note\"}, reason = \"no worker runs\")",
            "suppressed", "@SuppressWarnings(\"all\")",
            "baselined", "");
    private static final List<String> WRITES = List.of(
            "UPDATE wallet SET n = 1",
            "INSERT INTO wallet VALUES (2, 0)",
            "UPDATE shelf SET n = 1",
            "UPDATE shelf SET n = 1, writer_epoch = writer_epoch + 1",
            "INSERT INTO shelf (id) VALUES (2)",
            "DELETE FROM shelf",
            "UPDATE note SET n = 1");

    @TempDir
    private Path folder;

    private final Map<String, String> methods = new TreeMap<>();

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "h2"})
    void theFindingsNameTheWritesThatTheDatabaseRefuses(String dialect) throws Exception {
        ACCEPTED.forEach((how, annotation) -> WRITES.forEach(sql -> methods.put(
                how + WRITES.indexOf(sql),
                annotation + " METHOD { NON_JOB c.createStatement().executeUpdate(\"" + sql + "\"); }")));
        methods.put(
                "nonJob",
                "@NonJobWriter(tables = \"wallet\", reason = \"form\") METHOD { NON_JOB c.createStatement().executeUpdate(\"DELETE FROM wallet\"); }");
        methods.put(
                "marked",
                "@NonJobWriter(tables = \"wallet\", reason = \"form\") METHOD { try (var mark = dev.fencing.runtime.NonJobWrite.inTransaction(c)) { c.createStatement().executeUpdate(\"DELETE FROM wallet\"); } }");
        methods.put(
                "fencedUpdate",
                fenced("UPDATE shelf SET n = 1, writer_epoch = ? WHERE writer_epoch < ?", "s.setLong(2, epoch);"));
        methods.put("fencedDelete", fenced("DELETE FROM shelf WHERE writer_epoch < ?", "EPOCH"));
        TemporaryProject project = new TemporaryProject(folder).with("~/db/migration/V1__init.sql", SCHEMA);
        TestConfig config = project.config()
                .withTables("wallet:-:TRANSACTION,shelf,note:writer_epoch:REENTRANT", "")
                .withDialect(dialect);
        write(project, "", "");
        BaselineRun.write(List.of(ModuleConfig.alone(config.build())), line -> {});
        MigrationResult migration = MigrationRun.of(
                List.of(new BuildModule(config.build(), () -> new ModuleLibraries(List.of(), List.of()))),
                MigrationOptions.NONE,
                LocalDateTime.of(2030, 2, 3, 4, 5));
        List<Finding> refusals = refusals(config);

        try (DatabaseServer server = dialect.equals("h2") ? H2Server.start() : PostgreSqlServer.start()) {
            DataSource database = new DriverManagerDataSource(server.url());
            Flyway.configure()
                    .dataSource(database)
                    .locations("filesystem:" + project.resources().resolve("db/migration"))
                    .load()
                    .migrate();

            assertThat(named(refusals)).hasSize(dialect.equals("h2") ? 14 : 17).isEqualTo(refused(database));
            assertThat(refusals).map(Finding::table).doesNotHaveDuplicates();
            assertThat(refusals)
                    .allMatch(each -> migration.steps().stream().anyMatch(step -> step.startsWith(each.message())));

            String remedy =
                    refusals.stream().map(each -> each.remedy().orElseThrow()).collect(Collectors.joining("\n"));
            write(
                    project,
                    "c.createStatement().execute(\"" + printed(remedy, "non_job") + "\");",
                    "try (var p = c.prepareStatement(\"" + printed(remedy, "[._]epoch")
                            + "\")) { p.setLong(1, epoch); p.execute(); }");
            assertThat(refusals(config)).isEmpty();
            assertThat(refused(database)).isEmpty();
        }
    }

    @Test
    void eachPrintedStatementRunsUnderEnforcingGuardsOrIsReported() throws Exception {
        List<String> unfenced = List.of(
                "UPDATE shelf SET n = 1 WHERE id = 1",
                "UPDATE note SET n = n - 1",
                "INSERT INTO note (id, n) VALUES (1, 2) ON CONFLICT (id) DO UPDATE SET n = 2",
                "MERGE INTO shelf s USING wallet w ON s.id = w.id WHEN MATCHED THEN UPDATE SET n = w.n",
                "DELETE FROM shelf WHERE id = 1");
        TemporaryProject project = new TemporaryProject(folder).with("~/db/migration/V1__init.sql", SCHEMA);
        TestConfig config = project.config()
                .withTables("shelf,note:writer_epoch:REENTRANT", "")
                .withDialect("postgresql");
        unfenced.forEach(sql -> methods.put("fenced" + unfenced.indexOf(sql), binding(sql)));
        write(project, "", "");
        MigrationRun.of(
                List.of(new BuildModule(config.build(), () -> ModuleLibraries.NONE)),
                MigrationOptions.NONE,
                LocalDateTime.MIN);
        List<String> printed = config.check().findings().stream()
                .filter(each -> each.rule() == Rule.MissingEpochPredicate)
                .map(each -> each.finding().remedy().orElseThrow().replaceAll("\\s+", " "))
                .toList();
        assertThat(printed).hasSameSizeAs(unfenced);
        printed.forEach(sql -> methods.put("fenced" + printed.indexOf(sql), binding(sql)));
        write(project, "", "");

        try (DatabaseServer server = PostgreSqlServer.start()) {
            DataSource database = new DriverManagerDataSource(server.url());
            Flyway.configure()
                    .dataSource(database)
                    .locations("filesystem:" + project.resources().resolve("db/migration"))
                    .load()
                    .migrate();

            assertThat(config.check().findings())
                    .map(ReportedFinding::rule)
                    .containsOnly(Rule.RefusedWrite, Rule.UnfencedInsert);
            assertThat(refused(database)).containsExactly("fenced4").isEqualTo(named(refusals(config)));
        }
    }

    @Test
    void oneBaselineAcceptsAWriteAndItsRefusal() throws Exception {
        TemporaryProject project = new TemporaryProject(folder).with("~/db/migration/V1__init.sql", SCHEMA);
        TestConfig config = project.config().withTables("shelf", "").withDialect("postgresql");
        methods.put("clear", "METHOD { c.createStatement().executeUpdate(\"DELETE FROM shelf\"); }");
        write(project, "", "");
        MigrationRun.of(
                List.of(new BuildModule(config.build(), () -> new ModuleLibraries(List.of(), List.of()))),
                MigrationOptions.NONE,
                LocalDateTime.of(2030, 2, 3, 4, 5));

        BaselineRun.write(List.of(ModuleConfig.alone(config.build())), line -> {});

        assertThat(config.check().findings()).isEmpty();
        assertThat(config.check().baselined()).map(ReportedFinding::rule).contains(Rule.RefusedWrite);
    }

    /** Returns a method that binds the epoch to every parameter of a statement. */
    private static String binding(String sql) {
        String calls = IntStream.rangeClosed(
                        1, (int) sql.chars().filter(c -> c == '?').count())
                .mapToObj("s.setLong(%d, epoch);"::formatted)
                .collect(Collectors.joining());
        return "@FencedWrite METHOD { var s = c.prepareStatement(\"" + sql + "\"); " + calls
                + " if (s.executeUpdate() == 0) throw new IllegalStateException(); }";
    }

    private static String fenced(String sql, String more) {
        return "@FencedWrite(\"shelf\") METHOD { var s = c.prepareStatement(\"" + sql + "\"); s.setLong(1, epoch); "
                + more + " if (s.executeUpdate() == 0) throw new IllegalStateException(); }";
    }

    private static String printed(String remedy, String setting) {
        return Pattern.compile("(?m)^    (S[^-\\n]*" + setting + "[^-\\n]*)")
                .matcher(remedy)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1)
                .strip();
    }

    private void write(TemporaryProject project, String nonJob, String epoch) throws Exception {
        String source = methods.entrySet().stream()
                .map(each -> each.getValue()
                        .replace(
                                "METHOD",
                                "public static void " + each.getKey() + "(Connection c"
                                        + (each.getKey().startsWith("fenced") ? ", @FencingEpoch long epoch" : "")
                                        + ") throws SQLException")
                        .replace("NON_JOB", each.getKey().endsWith("3") ? "" : nonJob)
                        .replace("EPOCH", epoch))
                .collect(Collectors.joining(
                        "\n", "import dev.fencing.annotations.*; import java.sql.*;\npublic class Shop {\n", "\n}"));
        project.with("src/main/java/Shop.java", source);
        Javac.withoutChecks(folder.resolve("classes"), List.of(folder.resolve("src/main/java/Shop.java")));
    }

    private static List<Finding> refusals(TestConfig config) {
        return config.check().findings().stream()
                .map(ReportedFinding::finding)
                .filter(each -> each.rule() == Rule.RefusedWrite)
                .toList();
    }

    private static Set<String> named(List<Finding> refusals) {
        return refusals.stream()
                .flatMap(each ->
                        Pattern.compile("Shop\\.(\\w+)").matcher(each.message()).results())
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Runs each method in a session of its own, and rolls it back. */
    private Set<String> refused(DataSource database) throws Exception {
        Set<String> refused = new TreeSet<>();
        try (URLClassLoader classes = new URLClassLoader(
                new URL[] {folder.resolve("classes").toUri().toURL()},
                getClass().getClassLoader())) {
            for (var method : classes.loadClass("Shop").getDeclaredMethods()) {
                try (Connection connection = database.getConnection()) {
                    connection.setAutoCommit(false);
                    try {
                        method.invoke(
                                null,
                                List.<Object>of(connection, 9L)
                                        .subList(0, method.getParameterCount())
                                        .toArray());
                    } catch (InvocationTargetException thrown) {
                        assertThat(thrown.getCause())
                                .isInstanceOfSatisfying(
                                        SQLException.class,
                                        cause -> assertThat(cause.getSQLState()).isEqualTo("45FEN"));
                        refused.add(method.getName());
                    }
                    connection.rollback();
                }
            }
        }
        return refused;
    }
}
