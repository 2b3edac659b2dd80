package dev.fencing.run.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.run.config.BuildModule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The migration goal with {@code fencing.guardMode}. */
@Tag("slow")
final class GuardModeTest extends MigratedProject {

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mysql-connector-j", "h2"})
    void guardsKeepTheirModeUntilTheOptionChangesIt(String driver) throws IOException {
        resource("db/migration/V1__init.sql", "CREATE TABLE billing.account (id INT); CREATE TABLE stock (sku INT);");

        assertThat(printed(run(driver, "observe", null))).contains("observes account", "-Dfencing.guardMode=enforce");
        assertThat(read("db/migration/V2__fencing.sql")).containsPattern("billing.?\\..?account");
        assertSettled(driver);
        assertThat(observed()).containsExactly("account");

        assertThat(printed(run(driver, "enforce", null))).contains("enforces the guards of account", "only when");
        assertSettled(driver);
        assertThat(observed()).isEmpty();

        tables += ",stock:-:TRANSACTION";
        run(driver, "observe", "stock");
        assertThat(read("db/migration/V4__fencing.sql")).doesNotContain("account");
        assertThat(observed()).containsExactly("stock");

        assertThat(printed(run(driver, "observe", null))).contains("STOPS ENFORCING the guards of account");
        assertSettled(driver);
        assertThat(observed()).containsExactly("account", "stock");
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mysql-connector-j", "h2"})
    void guardsWithTheMessagesOfEarlierReleasesAreLeftAlone(String driver) throws IOException {
        resource("db/migration/V1__init.sql", CREATE);
        run(driver, "enforce", null);
        String current = read("db/migration/V2__fencing.sql");
        String released =
                current.replaceAll("\\. For manual edits only: .*? = (1|''on'')", ", a presented epoch or NonJobWrite");
        assertThat(released).isNotEqualTo(current);
        resource("db/migration/V2__fencing.sql", released);
        assertSettled(driver);

        resource("db/migration/V2__fencing.sql", current.replace("For manual edits only", "To repair"));
        assertSettled(driver);
    }

    @Test
    void withoutTheOptionTheGoalWarnsAboutRunningInstances() throws IOException {
        resource("db/migration/V1__init.sql", CREATE);

        assertThat(printed(migrate("postgresql")))
                .contains("running instances without Fencing fail to write account", "-Dfencing.guardMode=observe")
                .doesNotContain("Nothing remains");
        assertThat(printed(migrate("postgresql"))).contains("Nothing remains");
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mysql-connector-j", "h2"})
    void aSwitchIsOneUpdate(String driver) throws IOException {
        resource("db/migration/V1__init.sql", CREATE + " CREATE TABLE stock (sku INT);");
        tables += ",stock:-:TRANSACTION";
        run(driver, "observe", null);

        assertThat(printed(run(driver, "enforce", null))).doesNotContain("SUPER", "deadlock");

        assertThat(read("db/migration/V3__fencing.sql").lines().filter(line -> !line.matches("--.*|")))
                .containsExactly(
                        "UPDATE fencing_guard_mode SET mode = 'enforce' WHERE table_name IN ('account', 'stock');");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            enforce | UPDATE fencing_guard_mode SET mode = 'observe'                               | observe
            enforce | update "fencing_guard_mode" set mode='observe' where table_name = 'account'  | observe
            enforce | UPDATE fencing_guard_mode SET mode = 'observe' WHERE table_name = 'other'    | enforce
            enforce | UPDATE fencing_guard_mode SET mode = 'observe' WHERE table_name LIKE 'a%'    | observe
            observe | UPDATE public.fencing_guard_mode SET mode = 'enforce'                        | enforce
            observe | UPDATE fencing_guard_mode SET mode = 'enforce' WHERE table_name <> 'account' | observe
            observe | DELETE FROM fencing_guard_mode WHERE table_name IN ('other', 'account')      | enforce
            observe | DROP TABLE IF EXISTS fencing_guard_mode                                      | enforce
            """)
    void aMigrationOfTheUserSwitchesTheMode(String before, String statement, String after) throws IOException {
        resource("db/migration/V1__init.sql", CREATE);
        run("postgresql", before, null);

        resource("db/migration/V3__switch.sql", statement + ";");

        assertThat(observed().isEmpty() ? "enforce" : "observe").isEqualTo(after);
        run("postgresql", "observe", null);
        assertThat(observed()).containsExactly("account");
        assertSettled("postgresql");
    }

    @Test
    void theFirstInstallationOnMySqlWarnsOfDeadlocks() throws IOException {
        resource("db/migration/V1__init.sql", CREATE);

        assertThat(printed(run("mysql-connector-j", "observe", null))).contains("deadlock", "SUPER");
    }

    @Test
    void aDroppedObservingGuardIsBrokenAndRestoredInItsMode() throws IOException {
        resource("db/migration/V1__init.sql", CREATE);
        run("postgresql", "observe", null);
        resource("db/migration/V3__drop.sql", "DROP TRIGGER zz_fencing_guard_delete ON account;");
        assertThat(findings(project())).singleElement().asString().contains("BrokenGuard");

        migrate("postgresql");

        // An operator may have switched the mode in the database.
        assertThat(read("db/migration/V4__fencing.sql")).doesNotContain("SET mode");
        assertSettled("postgresql");
        assertThat(observed()).containsExactly("account");
    }

    @Test
    void eachModeHasItsOwnPlainScript() throws IOException {
        resource("schema.sql", CREATE);

        assertThat(written(run("postgresql", "observe", null))).containsExactly("db/fencing/postgresql-observe.sql");
        assertThat(observed()).containsExactly("account");
        assertThat(written(run("postgresql", "enforce", null))).containsExactly("db/fencing/postgresql-enforce.sql");
        assertThat(observed()).isEmpty();

        MigrationResult back = run("postgresql", "observe", null);
        assertThat(back.written()).isEmpty();
        assertThat(back.steps()).anyMatch(step -> step.startsWith("Run db/fencing/postgresql-observe.sql"));
        assertThat(printed(back)).contains("UPDATE fencing_guard_mode SET mode = 'observe'");

        tables += ",stock:-:TRANSACTION";
        assertThat(written(run("postgresql", "observe", null))).containsExactly("db/fencing/postgresql-observe-2.sql");
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mysql-connector-j", "h2"})
    void withoutGuardsOnlyTheMissingColumnIsAdded(String driver) throws IOException {
        resource("db/migration/V1__init.sql", "CREATE TABLE account (id INT);");
        tables = "account:writer_epoch";
        assertThat(printed(run(driver, "none", null)))
                .contains("adds account.writer_epoch")
                .doesNotContain("guards");
        assertThat(read("db/migration/V2__fencing.sql"))
                .contains("ADD COLUMN")
                .doesNotContain("TRIGGER", "fencing_lease", "fencing_guard");
        assertThat(run(driver, "none", null).written()).isEmpty();
    }

    @Test
    void withoutGuardsTheRuntimeStillGetsItsLeaseTableAndCounter() throws IOException {
        resource("db/migration/V1__init.sql", CREATE);
        resource("application.properties", "fencing.runtime.shared-counter=job_epoch");
        run("postgresql", "none", null);
        assertThat(read("db/migration/V2__fencing.sql"))
                .contains("TABLE IF NOT EXISTS fencing_lease", "SEQUENCE IF NOT EXISTS job_epoch")
                .doesNotContain("TRIGGER");
    }

    @Test
    void withoutGuardsNoMigrationNeedsToCreateATableWithoutAnEpochColumn() throws IOException {
        resource("db/migration/V1__init.sql", "CREATE TABLE member (id INT);");
        resource("application.properties", "fencing.runtime.lease-table=fencing_lease");
        tables = "account:writer_epoch";
        assertThatThrownBy(() -> run("postgresql", "none", null)).hasMessageContaining("No migration creates");

        tables = "account:-:TRANSACTION";
        assertThat(run("postgresql", "none", null).warnings())
                .singleElement()
                .asString()
                .startsWith("No migration creates the declared table account.");
        assertThat(read("db/migration/V2__fencing.sql")).contains("TABLE IF NOT EXISTS fencing_lease");
    }

    @ParameterizedTest
    @CsvSource({"lease-table=fencing_lease, true", "lease-table=leases, false", "shared-counter=job_epoch, false"})
    void withoutAToolThePropertyIsOfferedIfItCanCreateTheLeaseTable(String setting, boolean isOffered)
            throws IOException {
        resource("application.properties", "fencing.runtime." + setting);
        tables = "account:-:TRANSACTION";

        assertThat(printed(run("postgresql", "none", null)).contains("fencing.runtime.create-lease-table=true"))
                .isEqualTo(isOffered);
    }

    @Test
    void withoutGuardsTheExistingOnesStay() throws IOException {
        resource("db/migration/V1__init.sql", "CREATE TABLE account (id INT); CREATE TABLE stock (sku INT);");
        run("postgresql", "enforce", null);
        tables = "stock:-:TRANSACTION";
        assertThat(run("postgresql", "none", null).written()).isEmpty();
    }

    @Test
    void invalidOptionsNameTheRemedy() throws IOException {
        resource("db/migration/V1__init.sql", CREATE);

        assertThatThrownBy(() -> run("h2", "audit", null))
                .hasMessage(
                        "The option fencing.guardMode is 'audit': use observe or enforce, or none for a migration without guards.");
        assertThatThrownBy(() -> run("h2", null, "account")).hasMessageContaining("needs a mode");
        assertThatThrownBy(() -> run("h2", "observe", "acount"))
                .hasMessageContaining("'acount', which is not a declared");
    }

    private MigrationResult run(String driver, @Nullable String mode, @Nullable String only) {
        return MigrationRun.of(
                List.of(new BuildModule(project().build(), () -> drivers(driver))),
                MigrationOptions.of(mode, only, null),
                NOW);
    }

    private List<String> observed() {
        return project().check().coverage().guards().observed();
    }

    private static String printed(MigrationResult result) {
        List<String> lines = new ArrayList<>();
        result.print(lines::add, lines::add);
        return String.join("\n", lines);
    }
}
