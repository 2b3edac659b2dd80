package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.finding.Rule;
import dev.fencing.report.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A declaration on a class protects the class's table, or else the check says that it may not. */
@Tag("slow")
final class UncertainTablesTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "none", textBlock = """
            # the class                                | the created tables     | errors | warning
            @Entity @FencedTable("t_wallet")           | none                   | 1      | none
            @Entity @FencedTable("purses")             | purses                 | 1      | none
            @Entity @FencedTable("old_wallet")         | wallet old_wallet      | 0      | none
            @Entity @FencedTable("wallet_entry")       | wallet wallet_entry    | 0      | none
            @Entity @FencedTable("purses")             | none                   | 0      | Wallet maps the table wallet, but declares purses,
            @Entity @FencedTable("wallets")            | wallet                 | 0      | Wallet maps the table wallet, but declares wallets,
            @Entity @Table(name = "wallet") @FencedTable("old_wallet") | none     | 0 | Cannot tell whether the rows of Wallet are in old_wallet,
            @Entity @Table(name = "wallet") @FencedTable("t_wallet")   | t_wallet | 1 | none
            @Entity @FencedTable("a") @FencedTable("b")| a b                    | 0      | Wallet maps the table wallet, but declares a and b,
            @Entity @FencedTable                       | none                   | 1      | none
            @Entity @FencedTable                       | other                  | 1      | none
            @Entity @FencedTable                       | t_wallet               | 1      | No scanned file mentions the declared table wallet
            @FencedTable                               | none                   | 0      | No scanned file mentions the declared table wallet
            @MappedSuperclass @FencedTable             | none                   | 0      | No entity extends Wallet
            """)
    void theTableIsProtectedOrDoubted(String annotations, String created, int errors, String warning)
            throws IOException {
        TemporaryProject project = new TemporaryProject(folder).with("src/main/java/Wallet.java", """
                import dev.fencing.annotations.*;
                import jakarta.persistence.*;
                %s class Wallet { @Id long id; }
                class Purge {
                    EntityManager entities;
                    void run(Wallet wallet) { %s }
                }
                """.formatted(
                        annotations, annotations.contains("@Entity") ? "entities.remove(wallet);" : ""));
        for (String table : created == null ? List.<String>of() : List.of(created.split(" "))) {
            project.with(
                    "~/db/migration/R__" + table + ".sql",
                    "CREATE TABLE " + table + " (id INT, writer_epoch BIGINT NOT NULL DEFAULT 0);");
        }

        Report report = project.config().check();

        assertThat(report.findings())
                .filteredOn(each -> each.finding().rule() == Rule.UnfencedWrite)
                .hasSize(errors);
        Stream<String> findings = report.findings().stream()
                .filter(each -> each.rule() == Rule.IneffectiveDeclaration)
                .map(each -> each.finding().message());
        assertThat(Stream.concat(findings, report.coverage().notes().stream()).limit(1))
                .hasSize(warning == null ? 0 : 1)
                .allMatch(note -> note.startsWith(warning));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        CREATE TABLE coin (owner INT REFERENCES wallet (id));                               | 0
        CREATE TABLE coin (owner INT); ALTER TABLE wallet ADD COLUMN size INT;              | 0
        CREATE TABLE coin (owner INT /* REFERENCES wallet (id) */);                         | 1
        ALTER TABLE wallet ADD COLUMN size INT; DROP TABLE wallet; CREATE TABLE coin (id INT); | 1
        """)
    void theTableOfAnEntityMayBeOlderThanTheMigrations(String migration, int errors) throws IOException {
        TemporaryProject project = new TemporaryProject(folder)
                .with("~/db/migration/V2__coins.sql", migration)
                .with("src/main/java/Wallet.java", """
        import dev.fencing.annotations.*;
        import jakarta.persistence.*;

        @Entity @FencedTable("coin") class Wallet { @Id long id; }

        class Opening {
            void run(EntityManager entities, Wallet wallet) { entities.merge(wallet); }
        }
        """);

        assertThat(project.config().check().findings())
                .filteredOn(each -> each.finding().rule() == Rule.UnfencedWrite)
                .hasSize(errors);
    }

    @ParameterizedTest
    @CsvSource({"wallet, IneffectiveDeclaration", "wallets, UnfencedWrite"})
    void nativeSqlShowsWhetherThereIsANamingStrategy(String written, Rule rule) throws IOException {
        TemporaryProject project = new TemporaryProject(folder)
                .with(
                        "src/main/java/Wallet.java",
                        "@jakarta.persistence.Entity @org.hibernate.annotations.DynamicUpdate @dev.fencing.annotations.FencedTable(\"wallets\") class Wallet {}")
                .with(
                        "src/main/java/Purge.java",
                        "class Purge { void run(java.sql.Statement sql) throws Exception { sql.execute(\"DELETE FROM "
                                + written + "\"); } }");

        assertThat(project.config().check().findings()).map(each -> each.rule()).containsExactly(rule);
    }

    @ParameterizedTest
    @ValueSource(strings = {"application.json", "application-prod.groovy", "application.toml", "application.yml"})
    void settingsThatAreNotReadAreNamed(String file) throws IOException {
        TemporaryProject project = new TemporaryProject(folder)
                .with("~/" + file, "mybatis-plus: [")
                .with("src/main/java/Wallet.java", "@dev.fencing.annotations.FencedTable class Wallet {}");

        assertThat(project.config().check().coverage().notes()).anyMatch(note -> note.contains(file + " are not read"));
    }
}
