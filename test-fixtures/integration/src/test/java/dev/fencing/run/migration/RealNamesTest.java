package dev.fencing.run.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.fixtures.database.DatabaseServer;
import dev.fencing.fixtures.database.H2Server;
import dev.fencing.fixtures.database.MariaDbServer;
import dev.fencing.fixtures.database.PostgreSqlServer;
import dev.fencing.fixtures.projects.RealTools;
import dev.fencing.input.names.TableLookupResult;
import dev.fencing.run.check.TemporaryProject;
import dev.fencing.run.config.BuildModule;
import dev.fencing.run.config.ModuleLibraries;
import dev.fencing.run.config.TestConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A declared table is found under the name that its migrations give it. */
@Tag("slow")
final class RealNamesTest {

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0} {1} {2} {3}")
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            postgresql |                            |                                        | CREATE TABLE Wallet (id INT)                                              | Wallet
            postgresql |                            |                                        | CREATE TABLE "Wallet" (id INT); CREATE TABLE wallet (id INT)              | wallet
            postgresql | schema = "billing"         |                                        | CREATE TABLE wallet (id INT); CREATE TABLE billing.wallet (id INT)        | billing.wallet
            postgresql |                            |                                        | CREATE TABLE audit.wallet (id INT); CREATE TABLE wallet (id INT)          | wallet
            postgresql |                            | spring.jpa.properties.hibernate.default_schema=b | CREATE TABLE a.wallet (id INT); CREATE TABLE b.wallet (id INT)  | b.wallet
            postgresql |                            | spring.datasource.hikari.schema=b      | CREATE TABLE a.wallet (id INT); CREATE TABLE b.wallet (id INT)            | b.wallet
            postgresql |                            | spring.flyway.schemas=shop-core,other  | CREATE TABLE wallet (id INT)                                              | "shop-core".wallet
            postgresql | schema = "billing"         | spring.flyway.default-schema=billing   | CREATE TABLE wallet (id INT)                                              | "billing".wallet
            postgresql |                            | spring.flyway.placeholders.s=billing   | CREATE TABLE ${s}.wallet (id INT)                                         | billing.wallet
            postgresql |                            |                                        | CREATE TABLE app_${tenant}.wallet (id INT)                                | app_${tenant}.wallet
            postgresql |                            |                                        | CREATE TABLE "${flyway:defaultSchema}".wallet (id INT)                    | wallet
            postgresql |                            |                                        | CREATE TABLE ${flyway:defaultSchema}.wallet (id INT)                      | wallet
            postgresql |                            |                                        | SET search_path TO billing, public; CREATE TABLE wallet (id INT)          | billing.wallet
            postgresql |                            |                                        | CREATE TABLE purse (id INT); ALTER TABLE purse RENAME TO "WALLET"         | "WALLET"
            postgresql |                            |                                        | CREATE TABLE wallet (id INT); ALTER TABLE wallet SET SCHEMA "Billing"     | "Billing".wallet
            postgresql |                            |                                        | CREATE TABLE a.wallet (id INT); CREATE TABLE b.wallet (id INT); DROP TABLE a.wallet | b.wallet
            postgresql | name = "UserWallet"        |                                        | CREATE TABLE userwallet (id INT)                                          | userwallet
            mysql      |                            |                                        | USE shop; CREATE TABLE `WALLET` (id INT)                                  | shop.`WALLET`
            h2         |                            |                                        | CREATE TABLE `wallet` (id INT)                                            | wallet
            postgresql |                            |                                        | CREATE TABLE a.wallet (id INT); CREATE TABLE b.wallet (id INT)            | matches a.wallet (src/main/resources/db/migration/V1__init.sql) and b.wallet
            postgresql | schema = "billing"         |                                        | CREATE TABLE wallet (id INT)                                              | creates the declared table billing.wallet, only wallet
            postgresql |                            |                                        | CREATE TABLE wallet (id INT); DROP TABLE wallet                           | No migration creates the declared table wallet.
            """)
    void flyway(String dialect, @Nullable String table, @Nullable String setting, String sql, String expected)
            throws IOException {
        TableLookupResult found = new TemporaryProject(folder)
                .withEntity("Wallet", "@Entity" + (table == null ? "" : " @Table(" + table + ")"))
                .with("~/application.properties", setting == null ? "spring.jpa.open-in-view=false" : setting)
                .with("~/db/migration/V1__init.sql", sql)
                .resolve(dialect)
                .get(0);

        if (found instanceof TableLookupResult.Found one) {
            assertThat(one.name().qualified().sql()).isEqualTo(expected);
        } else {
            assertThat(expected).as(found.toString()).contains(" ");
            assertThat(found.toString()).contains(expected);
        }
    }

    @Test
    void aPlaceholderIsKeptBecauseADeploymentMayOverrideIt() throws IOException {
        assertThat(new TemporaryProject(folder)
                        .withEntity("Wallet", "@Entity")
                        .with("~/application.properties", "spring.flyway.placeholders.s=dev")
                        .with("~/application-prod.properties", "spring.flyway.placeholders.s=prod")
                        .with("~/db/migration/V1__init.sql", "CREATE TABLE ${s}.wallet (id INT);")
                        .resolve("postgresql"))
                .singleElement()
                .isInstanceOfSatisfying(
                        TableLookupResult.Found.class,
                        found -> assertThat(found.name().sql()).isEqualTo("${s}.wallet"));
    }

    @Test
    void anOwnStrategyGetsAWarningUnlessTheMigrationsConfirmTheName() throws IOException {
        TemporaryProject project = new TemporaryProject(folder)
                .withEntity("Wallet", "@Entity")
                .with("src/main/java/Prefixing.java", "class Prefixing extends PhysicalNamingStrategyStandardImpl {}")
                .with("~/db/migration/V1__init.sql", "CREATE TABLE t_wallet (id INT);");
        assertThat(project.config().check().coverage().notes()).anyMatch(note -> note.contains("Prefixing.java"));

        project.with("~/db/migration/V1__init.sql", "CREATE TABLE wallet (id INT);");
        assertThat(project.config().check().coverage().notes()).isEmpty();
    }

    @Test
    void onlyTheConfiguredDatabaseNeedsTheEpochColumn() throws IOException {
        String create = "CREATE TABLE inventory (id INT);";
        TestConfig config = new TemporaryProject(folder)
                .with("~/db/migration/mysql/V1__init.sql", create)
                .with("~/db/migration/postgresql/V1__init.sql", create)
                .with(
                        "~/db/migration/postgresql/V2__epoch.sql",
                        "ALTER TABLE inventory ADD writer_epoch BIGINT DEFAULT 0 NOT NULL;")
                .config()
                .withTables("inventory", "");

        assertThat(config.withDialect("postgresql").check().findings()).isEmpty();
        assertThat(config.withDialect("mysql").check().findings()).hasSize(1);
        assertThat(config.check().findings()).hasSize(1);
    }

    @Test
    void theNamesSelectTheTablesOnH2() throws Exception {
        try (DatabaseServer server = H2Server.start()) {
            assertSelectable(server, "h2");
        }
    }

    @Tag("servers")
    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mysql"})
    void theNamesSelectTheTables(String dialect) throws Exception {
        try (DatabaseServer server = dialect.equals("mysql") ? MariaDbServer.start() : PostgreSqlServer.start()) {
            assertSelectable(server, dialect);
        }
    }

    /** Applies each layout with the real tool, and selects from every table by the name that was found. */
    private void assertSelectable(DatabaseServer server, String dialect) throws Exception {
        DataSource database = new DriverManagerDataSource(server.url());
        String quote = dialect.equals("mysql") ? "`" : "\"";
        TemporaryProject liquibase = new TemporaryProject(folder.resolve("liquibase"))
                .with("~/master.yaml", """
                        databaseChangeLog:
                          - changeSet:
                              id: 1
                              author: ann
                              changes:
                                - sql: 'CREATE SCHEMA %1$sBILLING-CORE%1$s'
                                - createTable: {tableName: GiftCard, %2$s}
                                - createTable: {tableName: LEDGER, %2$s}
                                - createTable: {tableName: old, %2$s}
                                - renameTable: {oldTableName: old, newTableName: PriceList}
                          - changeSet:
                              id: 2
                              author: ann
                              objectQuotingStrategy: QUOTE_ALL_OBJECTS
                              changes:
                                - createTable: {tableName: Invoice, schemaName: BILLING-CORE, %2$s}
                                - createTable: {tableName: coupon, %2$s}
                        """.formatted(quote, "columns: [{column: {name: id, type: int}}]"));
        for (String entity : List.of("GiftCard", "Ledger", "PriceList", "Invoice", "Coupon")) {
            liquibase.withEntity(entity, "@Entity");
        }
        RealTools.liquibase(database, "update", liquibase.resources(), "master.yaml");

        TemporaryProject flyway = new TemporaryProject(folder.resolve("flyway"))
                .withEntity("Wallet", "@Entity @Table(name = \"UserWallet\")")
                .withEntity("Purse", "@Entity")
                .withEntity("Stock", "@Entity")
                .with(
                        "~/application.properties",
                        "spring.flyway.schemas=shop-core,Depot\nspring.flyway.placeholders.s=Depot")
                .with("~/db/migration/V1__init.sql", """
                        CREATE TABLE USER_WALLET (id INT);
                        CREATE TABLE %1$sPurse%1$s (id INT);
                        CREATE TABLE %1$s${s}%1$s.stock (id INT);
                        """.formatted(quote));
        Flyway.configure()
                .dataSource(database)
                .schemas("shop-core", "Depot")
                .placeholders(Map.of("s", "Depot"))
                .locations("filesystem:" + flyway.resources().resolve("db/migration"))
                .load()
                .migrate();

        for (TemporaryProject project : List.of(liquibase, flyway)) {
            assertThat(project.resolve(dialect))
                    .hasSize(project.equals(flyway) ? 3 : 5)
                    .allSatisfy(found -> assertThat(new JdbcTemplate(database)
                                    .queryForList("SELECT * FROM "
                                            + ((TableLookupResult.Found) found)
                                                    .name()
                                                    .qualified()
                                                    .sql()))
                            .isEmpty());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "`PriceList`, ;MODE=MySQL;DATABASE_TO_UPPER=FALSE",
        "PriceList, ;DATABASE_TO_UPPER=FALSE",
        "`PriceList`, ;DATABASE_TO_LOWER=TRUE",
        "PriceList, ;MODE=PostgreSQL"
    })
    void guardsFindATableInMixedCaseOnH2(String table, String options) throws IOException {
        TemporaryProject project = new TemporaryProject(folder)
                .withEntity("PriceList", "@Entity @Table(name = \"`PriceList`\")")
                .with("~/db/migration/V1__init.sql", "CREATE TABLE " + table + " (id BIGINT PRIMARY KEY);");
        MigrationRun.of(
                List.of(new BuildModule(
                        project.config().withDialect("h2").build(), () -> new ModuleLibraries(List.of(), List.of()))),
                MigrationOptions.NONE,
                LocalDateTime.of(2030, 2, 3, 4, 5));
        DataSource database = new DriverManagerDataSource("jdbc:h2:" + folder.resolve("shop") + options);
        Flyway.configure()
                .dataSource(database)
                .locations("filesystem:" + project.resources().resolve("db/migration"))
                .load()
                .migrate();

        assertThatThrownBy(() -> new JdbcTemplate(database).update("INSERT INTO " + table + " VALUES (1)"))
                .hasMessageContaining("Fenced out");
    }
}
