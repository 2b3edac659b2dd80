package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.report.Coverage;
import dev.fencing.report.Report;
import dev.fencing.report.WriteStatus;
import dev.fencing.run.baseline.BaselineRun;
import dev.fencing.run.config.ExternalDeclarations;
import dev.fencing.run.config.FailOn;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.TestConfig;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CheckRunTest extends CheckedFolder {

    @Test
    void migrationsAreCheckedOnceTheEpochColumnExists() throws IOException {
        write("db/V1__create.sql", "CREATE TABLE inventory (sku INT, quantity INT);\n" + STALE);
        write("db/V2__fence.sql", "ALTER TABLE inventory ADD writer_epoch BIGINT NOT NULL DEFAULT 0;\n" + STALE);
        write("db/V10__late.sql", STALE);
        write("db/V9__fine.sql", FENCED);

        assertThat(findings(config())).containsExactly("db/V10__late.sql:1:1 MissingEpochPredicate");
    }

    @Test
    void aClaimInOneFileMakesADeleteInAnotherAReset() throws IOException {
        write("db/release.sql", "DELETE FROM locks WHERE k = :k AND epoch = :epoch;");
        TestConfig locks = config().withTables("", "locks:epoch:-:-:ends");
        assertThat(findings(locks)).isEmpty();

        write("db/take.sql", "INSERT INTO locks (k, epoch, ends) VALUES (:k, 1, :until);");
        assertThat(findings(locks)).containsExactly("db/release.sql:1:1 EpochReset");
    }

    @Test
    void everyWriteOfAScriptCounts() throws IOException {
        write("db/repair.sql", "-- a\r\n\t" + STALE + FENCED + "TRUNCATE inventory;");

        assertThat(findings(config()))
                .containsExactly("db/repair.sql:2:2 MissingEpochPredicate", "db/repair.sql:4:1 UnfencedWrite");
    }

    @Test
    void scriptsAndMappersUseTheMigratedSchema() throws IOException {
        write("db/V1__create.sql", "CREATE TABLE inventory (sku INT, writer_epoch BIGINT NOT NULL DEFAULT 0);\n");
        write("db/V2__view.sql", "CREATE VIEW stock AS SELECT * FROM inventory;\n");
        write("db/repair.sql", "DELETE FROM stock;\n");
        write("db/m.xml", "<mapper namespace='m'><delete id='d'>DELETE FROM stock</delete></mapper>");

        assertThat(findings(config()))
                .containsExactly("db/m.xml:1:38 MissingEpochPredicate", "db/repair.sql:1:1 MissingEpochPredicate");
    }

    @Test
    void anUndoMigrationMayDropTheEpochColumnButNotWriteUnfenced() throws IOException {
        write("db/V1__create.sql", "CREATE TABLE inventory (sku INT, writer_epoch BIGINT NOT NULL DEFAULT 0);\n");
        write("db/U1__create.sql", STALE + "DROP TABLE inventory;\n");

        assertThat(findings(config())).containsExactly("db/U1__create.sql:1:1 MissingEpochPredicate");
    }

    @Test
    void fixAddsThePredicateToAStampWithAConditionalOne() throws IOException {
        write("db/m.xml", """
                <mapper namespace="m">
                  <update id="stamp">UPDATE inventory SET writer_epoch = #{epoch}
                    WHERE sku = #{sku} <if test="epoch != null">AND writer_epoch &lt; #{epoch}</if>
                  </update>
                </mapper>
                """);

        assertThat(config().check().findings())
                .extracting(f -> f.rule().id() + ": " + f.finding().remedy().orElseThrow())
                .containsExactly("EpochReset: To stamp the row, store #{epoch} and require writer_epoch &lt; #{epoch}"
                        + " outside any <if> or <choose>. To reset epochs, set the claim counter too.");
    }

    @Test
    void aBaselineSuppressesItsFindings() throws IOException {
        write("db/repair.sql", STALE);
        BaselineRun.write(List.of(ModuleConfig.alone(config().build())), line -> {});
        write("db/repair.sql", "\n\n" + STALE);

        assertThat(findings(config())).isEmpty();

        write("db/repair.sql", STALE + STALE);

        assertThat(findings(config())).containsExactly("db/repair.sql:2:1 MissingEpochPredicate");
    }

    @Test
    void javaSourcesAreReadWithoutTheirClassPath() throws IOException {
        write("src/Stock.java", """
                import com.example.Database;
                class Stock {
                    void clear(Database db) {
                        db.run("UPDATE inventory SET quantity = 0");
                    }
                }
                """);

        assertThat(findings(sources())).containsExactly("src/Stock.java:4:17 UnfencedWrite");
    }

    @Test
    void aTableThatJavaDeclaresIsProtectedInScriptsToo() throws IOException {
        write("db/repair.sql", STALE);
        write("src/Stock.java", """
                import dev.fencing.annotations.FencedTable;
                @FencedTable("inventory")
                interface Stock {}
                """);

        assertThat(findings(both().withTables("", ""))).containsExactly("db/repair.sql:1:1 MissingEpochPredicate");
    }

    @Test
    void javaWritesResolveViewsFromMigrations() throws IOException {
        write("db/V1__create.sql", "CREATE TABLE inventory (sku INT, writer_epoch BIGINT NOT NULL DEFAULT 0);\n");
        write("db/V2__view.sql", "CREATE VIEW stock AS SELECT * FROM inventory;\n");
        write("src/Stock.java", "class Stock { void clear(Db db) { db.run(\"DELETE FROM stock\"); } }");

        assertThat(findings(both())).containsExactly("src/Stock.java:1:43 UnfencedWrite");
    }

    @Test
    void anUnparsableJavaFileIsAFinding() throws IOException {
        write("src/Stock.java", "class Stock {\n  void clear( {\n}");

        assertThat(findings(sources())).containsExactly("src/Stock.java:2:13 UnparsableSql");
    }

    @Test
    void unreadableFilesAreNotCountedAsScanned() throws IOException {
        write("db/m.xml", "<mapper namespace='m'><delete id='d'>DELETE FROM stock</delete>");
        write("src/Stock.java", "class Stock {\n  void clear( {\n}");

        Coverage coverage = both().check().coverage();

        assertThat(coverage.unreadable()).isEqualTo(2);
        assertThat(coverage.count(Coverage.Kind.MAPPER)).isZero();
        assertThat(coverage.count(Coverage.Kind.JAVA)).isZero();
    }

    @Test
    void filesThatMayRunSqlAndAreNotReadAreFindings() throws IOException {
        write("db/repair.sql", FENCED);
        write("db/run.ps1", "psql -c 'DELETE FROM inventory'");
        write("db/old/fix.lua", "");
        write("db/old/more.lua", "");
        write("db/README.md", "");

        assertThat(findings(config()))
                .containsExactly(
                        "db/old/fix.lua:1:1 UnreadInput",
                        "db/old/more.lua:1:1 UnreadInput",
                        "db/run.ps1:1:1 UnparsableSql");
    }

    @Test
    void scriptsBesideABuildFileAreReportedOnlyIfTheyUseTheDatabase() throws IOException {
        write("db/pom.xml", "<project/>");
        write("db/repair.sql", FENCED);
        write("db/mvnw.cmd", "@echo off");
        write("db/reset.cmd", "psql -d shop");

        assertThat(findings(config())).containsExactly("db/reset.cmd:1:1 UnreadInput");
    }

    @Test
    void aMethodTakesTheTokenInEitherOfTwoWays() throws IOException {
        write("src/Stock.java", """
                import dev.fencing.annotations.*;
                class Stock {
                    int clear() { return run("UPDATE inventory SET quantity = 0"); }
                    @FencedWrite("inventory")
                    int clear(@FencingEpoch long epoch, long other) {
                        return jdbc.update("DELETE FROM inventory WHERE writer_epoch < ?", other);
                    }
                    org.springframework.jdbc.core.JdbcTemplate jdbc;
                }
                """);

        assertThat(remedies(sources()))
                .hasSize(2)
                .allMatch(remedy -> remedy.contains("a FencingToken or @FencingEpoch long parameter"));
    }

    @Test
    void anUnknownJavaReleaseIsAccepted() throws IOException {
        write("src/Old.java", "class Old { int _; void yield() {} void f() { yield(); } }");
        write("src/New.java", "class New { void f(Object o) { if (o instanceof Old(int n)) { } } }");

        assertThat(findings(sources())).isEmpty();
    }

    @Test
    void anAllowedJavaWriteCountsAsAllowed() throws IOException {
        write("src/Stock.java", """
                import dev.fencing.annotations.UnfencedWriteAllowed;
                class Stock {
                    @UnfencedWriteAllowed(tables = "inventory", reason = "every worker is stopped")
                    String clear() { return "DELETE FROM inventory"; }
                    @SuppressWarnings("UnfencedWrite")
                    String empty() { return "UPDATE inventory SET quantity = 0"; }
                }
                """);

        Report report = sources().check();

        assertThat(report.findings()).isEmpty();
        assertThat(report.writes()).isEqualTo(Map.of(WriteStatus.ALLOWED, 2L));
    }

    @Test
    void aWriteToOneOfSeveralTablesCountsOnce() throws IOException {
        write("db/repair.sql", "DELETE FROM ${table};");

        Report report = config().withTables("inventory,report_line", "jobs").check();

        assertThat(report.sites()).hasSize(3);
        assertThat(report.writes()).isEqualTo(Map.of(WriteStatus.UNVERIFIED, 1L));
    }

    @Test
    void sourcesOverrideTheIndexOfTheirLastBuild() throws IOException {
        write("target/classes/META-INF/fencing/tables", """
                fencing-tables 1
                fenced\t\tinventory\twriter_epoch\tSTRICT\t\t
                fenced\t\tgenerated\twriter_epoch\tSTRICT\t\t
                """);
        Path classes = folder.resolve("target/classes");
        Declarations here = TableOptions.parse("inventory:writer_epoch:REENTRANT", "");

        assertThat(new ExternalDeclarations(List.of(classes), List.of())
                        .and(here)
                        .fenced())
                .extracting(table -> table.name() + " " + table.comparison())
                .containsExactly("inventory REENTRANT", "generated STRICT");
        assertThatThrownBy(() -> new ExternalDeclarations(List.of(), List.of(classes)).and(here))
                .hasMessageContaining("declared twice");
    }

    @Test
    void theFailureMessageDoesNotCountWarnings() throws IOException {
        write("db/repair.sql", STALE + "-- fencing:allow inventory because it was not fenced once\n" + FENCED);
        Report report = config().check();

        assertThat(FailOn.ERROR.verdict(report)).isEqualTo("1 error (1 MissingEpochPredicate)");
        assertThat(FailOn.WARNING.verdict(report)).isEqualTo("2 findings (1 MissingEpochPredicate, 1 UnusedAllowance)");
    }

    @Test
    void theFingerprintOfAnUnreadFileChangesWithItsContent() throws IOException {
        Set<String> fingerprints = new HashSet<>();
        for (String content : List.of("\0 one", "\0 two")) {
            write("db/a.sql.gz", content);
            write("db/b.sql", content);
            config().check()
                    .findings()
                    .forEach(finding -> fingerprints.add(finding.fingerprint().current()));
        }

        assertThat(fingerprints).hasSize(4);
    }
}
