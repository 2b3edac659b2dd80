package dev.fencing.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** No value of a setting reaches a baseline, a report or the console. */
@Tag("slow")
final class SecretsTest extends InFolder {

    private static final String OPTIONS = " --tables account --dialect postgresql";
    private static final String ROTATE = "UPDATE account SET secret = '${pw}'";
    private static final String MIGRATION = "r/db/migration/V2__rotate.sql";
    private static final String CHANGELOG = "r/db/changelog/db.changelog-master.";
    private static final String PROPERTIES = "r/application.properties";
    private static final String YAML = "r/application.yml";

    private static Arguments flyway(String sql, String shown) {
        return arguments(Map.of(PROPERTIES, "spring.flyway.placeholders.pw=a''b-tulip-4711", MIGRATION, sql), shown);
    }

    private static Arguments liquibase(String extension, String changelog, String shown) {
        return arguments(
                Map.of(
                        PROPERTIES,
                        "spring.liquibase.parameters.pw=tulip-4711\nspring.liquibase.change-log=classpath:"
                                + CHANGELOG.substring("r/".length()) + extension,
                        "r/local.properties",
                        "other=tulip-4711",
                        CHANGELOG + extension,
                        changelog),
                shown);
    }

    private static Arguments change(String xml, String shown) {
        return liquibase(
                "xml",
                "<databaseChangeLog><property file='local.properties'/><changeSet id='1' author='a'>" + xml
                        + "</changeSet></databaseChangeLog>",
                shown);
    }

    private static Arguments settings(String file, String text, String shown) {
        return arguments(Map.of(file, text, MIGRATION, "DELETE FROM account;"), shown);
    }

    static Stream<Arguments> projects() {
        return Stream.of(
                flyway(ROTATE + ";", ROTATE),
                flyway("DO $$ BEGIN " + ROTATE + "; END $$;", ROTATE),
                flyway("DO $$ BEGIN EXECUTE $q$" + ROTATE + "$q$; END $$;", ROTATE),
                flyway("\\set pw '${pw}'\nUPDATE account SET secret = :'pw';", "UPDATE account SET secret"),
                flyway(
                        "INSERT INTO account (secret) VALUES ('${pw}') ON CONFLICT (id) DO UPDATE SET secret = '${pw}';",
                        "VALUES ('${pw}')"),
                flyway("UPDATE account SET (secret = '${pw}';", "UnparsableSql"),
                flyway("-- fencing:allow account becaus ${pw}\nDELETE FROM account;", "InvalidAllowance"),
                flyway(
                        "-- fencing:allow account because it sets ${pw}\n" + ROTATE + ";\nDELETE FROM account;",
                        "it sets ${pw}"),
                arguments(
                        Map.of(
                                "flyway.conf",
                                "flyway.placeholders.pw=tulip-4711",
                                "r/db/migration/afterMigrate.sql",
                                ROTATE),
                        ROTATE),
                arguments(
                        Map.of(
                                PROPERTIES,
                                "spring.config.import=file:.env[.properties]\nspring.flyway.placeholders.pw=${PW}",
                                ".env",
                                "PW=tulip-4711",
                                MIGRATION,
                                ROTATE),
                        ROTATE),
                change("<sql>" + ROTATE + "</sql>", ROTATE),
                change("<update tableName='account'><column name='secret' value='${pw}'/></update>", ROTATE),
                change(
                        "<insert tableName='account'><column name='a' value='${pw}'/><column name='b' value='${other}'/></insert>"
                                + "<delete tableName='account'><where>a = :value</where><whereParams><param value='${pw}'/></whereParams></delete>",
                        "WHERE a = '${pw}'"),
                change(
                        "<addColumn tableName='account'><column name='secret' type='text' value='${pw}'/></addColumn>",
                        ROTATE),
                change(
                        "<sql>DELETE FROM account</sql><modifySql><append value=\" WHERE a = '${pw}'\"/></modifySql>",
                        "a = '${pw}'"),
                change(
                        "<loadUpdateData tableName='account' file='a.csv' primaryKey='id'><column name='a' defaultValue='${pw}'/></loadUpdateData>",
                        "'${pw}'"),
                settings("r/bootstrap.yml", "{password: tulip-4711, sql: DELETE FROM account}", "bootstrap.yml:1"),
                settings(
                        PROPERTIES,
                        "a=UPDATE account /* tulip */ SET a = \"tulip\", b = ${pw:tulip} WHERE c = ?",
                        "SET a = …, b = …"),
                liquibase("sql", "--liquibase formatted sql\n--changeset a:1\n" + ROTATE + ";", ROTATE),
                liquibase(
                        "yaml",
                        "databaseChangeLog:\n- changeSet: {id: 1, author: a, changes: [sql: {sql: \"" + ROTATE
                                + "\"}]}",
                        ROTATE),
                settings(YAML, "spring:\n  datasource:\n    password: *tulip-4711\n", "application.yml:3"),
                settings(YAML, "spring:\n  datasource:\n    password: !tulip-4711!x y\n", "application.yml:3"),
                settings(YAML, "spring:\n  datasource:\n    password: tulip-4711: x\n", "application.yml:3"),
                settings(YAML, "mail:\n  password: *tulip-4711\n", "line 2"),
                settings("r/other.yml", "password: !tulip-4711!x y\nsql: DELETE FROM account\n", "line 1"),
                settings("r/beans.xml", "<a url='x?&tulip-4711=1'>DELETE FROM account</a>", "line 1"),
                settings("flyway.toml", "[flyway]\npassword = tulip-4711\n", "flyway.toml:2"),
                settings(
                        YAML,
                        "spring: {flyway: {password: tulip-4711, locations: 'classpath:gone'}}",
                        "classpath:gone"),
                settings(
                        PROPERTIES,
                        "spring.config.import=configserver:https://a:tulip-4711@example.com",
                        "configserver:"),
                settings(
                        PROPERTIES,
                        "spring.sql.init.data-locations=https://a:tulip-4711@example.com/a.sql",
                        "was not found"),
                settings(
                        PROPERTIES, "purge=DELETE FROM account WHERE a = 'tulip-4711' OR b = 4711", "a = '…' OR b = …"),
                settings("flyway.conf", "flyway.initSql=UPDATE account SET a = 'tulip-4711'", "SET a = '…'"));
    }

    @ParameterizedTest
    @MethodSource("projects")
    void outputsShowWhatIsWrittenInsteadOfValues(Map<String, String> files, String shown) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            write(file.getKey(), file.getValue());
        }

        String printed = run(1, "check --html a.html --sarif a.sarif --junit a.xml" + OPTIONS)
                + run(0, "survey --dialect postgresql --html b.html")
                + run(0, "baseline" + OPTIONS)
                + read("fencing-baseline.json")
                + read("a.html");

        assertThat(printed).contains(shown);
        assertThat((printed + read("a.sarif") + read("a.xml") + read("b.html")).lines())
                .filteredOn(line -> line.contains("tulip") || line.contains("b = 4711"))
                .isEmpty();
    }

    /** Release 0.15.0 has written these entries. It read all three files as UTF-8. */
    @Test
    void storedEntriesStillMatchAndPruningRemovesTheirValues() throws IOException {
        write(PROPERTIES, """
                spring.flyway.placeholders.plain=tulip-4711
                spring.flyway.placeholders.wide=tülip-4711
                shop.cleanup=DELETE FROM account WHERE secret = 'tülip-4711'
                spring.sql.init.mode=always
                spring.sql.init.encoding=windows-1252
                """);
        write(MIGRATION, "UPDATE account SET secret = '${plain}';\nUPDATE account SET hint = '${wide}';\n");
        write("r/data.sql", "UPDATE account SET city = 'Köln';\n", ISO_8859_1);
        write("fencing-baseline.json", """
                {"version": 4, "findings": [
                {"job": "*", "table": "account", "text": "UPDATE account SET secret = 'tulip-4711'", "rule": "MissingEpochPredicate", "path": "r/db/migration/V2__rotate.sql", "fingerprint": "b235cf78d2707e4324f1"},
                {"job": "*", "table": "account", "text": "DELETE FROM account WHERE secret = 'tülip-4711'", "rule": "MissingEpochPredicate", "path": "r/application.properties", "fingerprint": "3be28dd44a0302bb54a7"},
                {"job": "*", "table": "account", "text": "UPDATE account SET hint = 'tülip-4711'", "rule": "MissingEpochPredicate", "path": "r/db/migration/V2__rotate.sql", "fingerprint": "83d150f6b1db1a2bc7fa"},
                {"job": "*", "table": "account", "text": "UPDATE account SET city = 'K\uFFFDln'", "rule": "MissingEpochPredicate", "path": "r/data.sql", "fingerprint": "2fa0b9813d8189df9c66"}
                ]}
                """);

        assertThat(run(0, "check" + OPTIONS)).contains("4 in the baseline");
        run(0, "baseline --prune" + OPTIONS);

        assertThat(read("fencing-baseline.json"))
                .contains("'${plain}'", "'${wide}'")
                .doesNotContain("lip-4711");
        assertThat(run(0, "check" + OPTIONS)).contains("4 in the baseline");
    }

    @Test
    void aStaleEntryIsNotQuoted() throws IOException {
        write(MIGRATION, "SELECT 1;");
        write("fencing-baseline.json", """
                {"version": 4, "findings": [
                {"job": "*", "table": "account", "text": "UPDATE account SET secret = 'tulip-4711'", "rule": "MissingEpochPredicate", "path": "r/db/migration/V2__rotate.sql", "fingerprint": "b235cf78d2707e4324f1"}
                ]}
                """);

        assertThat(run(0, "check --html a.html" + OPTIONS) + read("a.html"))
                .contains("[MissingEpochPredicate] account")
                .doesNotContain("tulip");
    }

    @Test
    void anEntryDoesNotAcceptOtherSqlFromItsPlaceholder() throws IOException {
        write(PROPERTIES, "spring.flyway.placeholders.rows=id = 1");
        write(MIGRATION, "DELETE FROM account WHERE ${rows};");
        run(0, "baseline" + OPTIONS);

        write(PROPERTIES, "spring.flyway.placeholders.rows=true");

        assertThat(run(1, "check" + OPTIONS)).contains("V2__rotate.sql:1:1: error");
    }
}
