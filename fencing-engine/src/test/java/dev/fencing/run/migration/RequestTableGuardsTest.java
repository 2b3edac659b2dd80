package dev.fencing.run.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.database.guards.GuardScript;
import dev.fencing.finding.Rule;
import dev.fencing.finding.Severity;
import dev.fencing.report.Report;
import dev.fencing.run.config.BuildModule;
import dev.fencing.run.config.ExternalDeclarations;
import dev.fencing.sql.tables.TableIndex;
import dev.fencing.sql.tables.TableOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests may write {@code ledger}, so it has no guards. {@code account} keeps its own. */
@Tag("slow")
final class RequestTableGuardsTest extends MigratedProject {

    private static final String LEDGER = "ledger:-:TRANSACTION:requestsMayWrite";
    private static final String BOTH = "account:-:TRANSACTION," + LEDGER;
    private static final String BOTH_GUARDED = "account:-:TRANSACTION,ledger:-:TRANSACTION";
    private static final String SCHEMA = CREATE + "CREATE TABLE ledger (id BIGINT PRIMARY KEY);\n";
    private static final String FIRST = "db/migration/V1__tables.sql";

    @BeforeEach
    void declare() {
        tables = BOTH;
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"observe", "enforce"})
    void onlyTheOtherTableGetsGuards(@Nullable String mode) throws IOException {
        resource(FIRST, SCHEMA);

        MigrationResult result = migrateIn(mode, "postgresql");

        assertThat(read("db/migration/V2__fencing.sql")).contains("account").doesNotContain("ledger");
        assertThat(result.deployment()).singleElement().asString().doesNotContain("ledger");
        assertSettled("postgresql");
    }

    @Test
    void theGoalGuardsLeavesItOutAlsoIfADependencyDeclaresIt() throws IOException {
        write("library/" + TableIndex.PATH, TableIndex.write(TableOptions.parse(BOTH, "")));
        tables = "";
        ExternalDeclarations library = new ExternalDeclarations(List.of(), List.of(folder.resolve("library")));

        GuardScript script = guards(project().withDeclaring(library), "postgresql");

        assertThat(script.install()).contains("account").doesNotContain("ledger");
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mysql-connector-j", "mariadb-java-client", "h2"})
    void aloneItGetsOnlyTheLeaseTableEvenIfNoMigrationCreatesIt(String driver) throws IOException {
        resource(FIRST, CREATE);
        tables = LEDGER;

        List<String> printed = new ArrayList<>();
        migrate(driver).print(printed::add);

        assertThat(read("db/migration/V2__fencing.sql"))
                .contains("fencing_lease")
                .doesNotContain("ledger", "fencing_guard");
        assertThat(String.join("\n", printed))
                .doesNotContainIgnoringCase("guard")
                .doesNotContain("trigger");
    }

    @ParameterizedTest
    @CsvSource({
        "postgresql, ledger:-:TRANSACTION, enforce,",
        "postgresql, ledger, observe, none",
        "mysql-connector-j, ledger, enforce, enforce",
        "h2, ledger:-:TRANSACTION, enforce, none"
    })
    void existingGuardsAreAnErrorUntilTheNextMigrationDropsThem(
            String driver, String before, String modeBefore, @Nullable String mode) throws IOException {
        resource(FIRST, SCHEMA);
        tables = "account:-:TRANSACTION," + before;
        migrateIn(modeBefore, driver);
        tables = BOTH;

        Report report = project().check();
        assertThat(report.coverage().guards().observed()).doesNotContain("ledger");
        assertThat(report.findings()).singleElement().satisfies(found -> {
            assertThat(found.rule()).isEqualTo(Rule.InvalidAllowance);
            assertThat(found.severity()).isEqualTo(Severity.ERROR);
            assertThat(found.finding().table()).hasValue("ledger");
            assertThat(found.finding().remedy().orElseThrow()).contains("next migration");
        });

        assertThat(migrateIn(mode, driver).warnings()).isEmpty();
        assertThat(read("db/migration/V3__fencing.sql"))
                .contains("DROP TRIGGER", "ledger")
                .doesNotContain("CREATE", "guard_account", "\"account\"");
        assertSettled(driver);
    }

    @Test
    void liquibaseGetsTheRemovalToo() throws IOException {
        resource(
                "db/changelog/db.changelog-master.yaml",
                "databaseChangeLog:\n  - includeAll:\n      path: db/changelog/changes\n");
        resource("db/changelog/changes/001-tables.sql", SCHEMA);
        guardBoth();

        assertThat(findings(project())).singleElement().asString().endsWith("InvalidAllowance");
        assertThat(migrate("postgresql").written())
                .singleElement()
                .satisfies(file -> assertThat(file).content().contains("\"ledger\" IN ACCESS EXCLUSIVE"));
        assertSettled("postgresql");
    }

    @Test
    void aPlainScriptMustBeReplaced() throws IOException {
        resource("schema.sql", SCHEMA);
        guardBoth();

        assertThat(remedies(project()))
                .singleElement()
                .asString()
                .contains("delete it", "DROP TRIGGER IF EXISTS zz_fencing_guard_insert ON")
                .doesNotContain("account");

        Files.delete(folder.resolve(RESOURCES + "db/fencing/postgresql.sql"));
        migrate("postgresql");
        assertThat(read("db/fencing/postgresql.sql")).contains("account").doesNotContain("ledger");
        assertSettled("postgresql");
    }

    @Test
    void aRefusedWriteIsReportedOnlyIfItRunsBeforeTheRemoval() throws IOException {
        resource(FIRST, SCHEMA);
        guardBoth();
        String ledger = "-- fencing:allow ledger because it is seed data\nINSERT INTO ledger VALUES (1);\n";
        resource("db/migration/V3__seed.sql", ledger);
        resource("db/migration/R__seed.sql", ledger);
        resource("data.sql", ledger + ledger.replace("ledger", "account"));

        assertThat(findings(project()))
                .filteredOn(finding -> finding.endsWith("RefusedWrite"))
                .map(finding -> finding.replaceAll(".*/|:\\d+ .*", ""))
                .containsExactlyInAnyOrder("V3__seed.sql:2", "data.sql:4");
    }

    private void guardBoth() {
        tables = BOTH_GUARDED;
        migrate("postgresql");
        tables = BOTH;
    }

    private MigrationResult migrateIn(@Nullable String mode, String driver) {
        return MigrationRun.of(
                List.of(new BuildModule(project().build(), () -> drivers(driver))),
                MigrationOptions.of(mode, null, null),
                NOW);
    }
}
