package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.finding.Rule;
import dev.fencing.fixtures.cases.Javac;
import dev.fencing.fixtures.database.DatabaseServer;
import dev.fencing.fixtures.database.PostgreSqlServer;
import dev.fencing.run.baseline.BaselineRun;
import dev.fencing.run.config.BuildModule;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.ModuleLibraries;
import dev.fencing.run.config.TestConfig;
import dev.fencing.run.migration.MigrationOptions;
import dev.fencing.run.migration.MigrationRun;
import dev.fencing.runtime.boot.FencingAutoConfiguration;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** On Boot, the guards refuse a write whose annotation no proxy sees. Exactly those are named in the finding. */
@Tag("slow")
final class RefusedBeansTest {

    private static final String SOURCE = """
            import dev.fencing.annotations.*;
            import java.util.*;
            import java.util.concurrent.*;
            import org.springframework.beans.factory.annotation.Autowired;
            import org.springframework.jdbc.core.JdbcTemplate;
            import org.springframework.scheduling.annotation.*;
            import org.springframework.stereotype.Service;

            @Service @EnableAsync
            public class Shop implements Callable<Object> {
                static final Set<String> REFUSED = new ConcurrentSkipListSet<>();
                @Autowired Desk desk;
                @Autowired JdbcTemplate jdbc;
                public Object call() throws Exception {
                    desk.injected();
                    desk.throughHelper();
                    desk.callsItself();
                    new Desk(jdbc).created();
                    desk.job();
                    desk.startsTask(desk);
                    return REFUSED;
                }
            }

            @Service
            class Desk {
                final JdbcTemplate jdbc;
                Desk(JdbcTemplate jdbc) { this.jdbc = jdbc; }
                public void callsItself() { onThis(); hidden(); jobOnThis(); }
                NON_JOB public void injected() WRITES
                NON_JOB public void throughHelper() { helper(); }
                private void helper() WRITES
                NON_JOB public void onThis() WRITES
                NON_JOB private void hidden() WRITES
                NON_JOB public void created() WRITES
                NON_JOB @jakarta.annotation.PostConstruct public void atStart() WRITES
                @FencedJob(value = "first", transactions = FencedJob.Transactions.ONE) public void job() WRITES
                @FencedJob(value = "second", transactions = FencedJob.Transactions.ONE) public void jobOnThis() WRITES
                @FencedJob(value = "third", transactions = FencedJob.Transactions.ONE, ifTaken = FencedJob.IfTaken.SKIP) public void startsTask(Desk bean) throws Exception { bean.task().get(1, TimeUnit.MINUTES); }
                @Async public Future<Object> task() { inTask(); return CompletableFuture.completedFuture(1); }
                ALLOWED private void inTask() WRITES
            }
            """.replace(
                    "NON_JOB", "@NonJobWriter(tables = \"wallet\", reason = \"a form\")")
            .replace("ALLOWED", "@UnfencedWriteAllowed(tables = \"wallet\", reason = \"harmless\")")
            .replaceAll(
                    "(\\w+)\\(\\) WRITES",
                    "$1() { try { jdbc.update(\"INSERT INTO wallet VALUES (1)\"); } catch (RuntimeException e) { Shop.REFUSED.add(\"$1\"); } }");

    @Test
    void theFindingNamesTheWritesThatTheGuardsRefuse(@TempDir Path folder) throws Exception {
        TemporaryProject project = new TemporaryProject(folder)
                .with("~/db/migration/V1__init.sql", "CREATE TABLE wallet (id INT);")
                .with("src/main/java/Shop.java", SOURCE);
        TestConfig config =
                project.config().withTables("wallet:-:TRANSACTION", "").withDialect("postgresql");
        BaselineRun.write(List.of(ModuleConfig.alone(config.build())), line -> {});
        MigrationRun.of(
                List.of(new BuildModule(config.build(), () -> ModuleLibraries.NONE)),
                MigrationOptions.NONE,
                LocalDateTime.MIN);
        Set<String> named = config.check().findings().stream()
                .filter(each -> each.rule() == Rule.RefusedWrite)
                .flatMap(each -> Pattern.compile(" in \\w+\\.(\\w+)")
                        .matcher(each.finding().message())
                        .results())
                .map(found -> found.group(1))
                .collect(Collectors.toSet());
        Path classes = folder.resolve("classes");
        Javac.withoutChecks(classes, List.of(folder.resolve("src/main/java/Shop.java")));
        try (DatabaseServer server = PostgreSqlServer.start();
                URLClassLoader loader = new URLClassLoader(
                        new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            Flyway.configure()
                    .dataSource(new DriverManagerDataSource(server.url()))
                    .locations("filesystem:" + project.resources().resolve("db/migration"))
                    .load()
                    .migrate();
            new ApplicationContextRunner()
                    .withClassLoader(loader)
                    .withConfiguration(AutoConfigurations.of(
                            AopAutoConfiguration.class,
                            DataSourceAutoConfiguration.class,
                            DataSourceTransactionManagerAutoConfiguration.class,
                            JdbcTemplateAutoConfiguration.class,
                            FencingAutoConfiguration.class,
                            Class.forName("dev.fencing.runtime.boot.NonJobWriterAutoConfiguration")))
                    .withPropertyValues(
                            "spring.datasource.url=" + server.url(),
                            "fencing.runtime.ignored-findings=ForgetfulCommits")
                    .withUserConfiguration(loader.loadClass("Shop"), loader.loadClass("Desk"))
                    .run(spring -> {
                        assertThat(spring).hasNotFailed();
                        assertThat(named)
                                .isEqualTo(spring.getBean(Callable.class).call())
                                .hasSize(6);
                    });
        }
    }
}
