package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class LiquibaseRunTest extends CheckedFolder {

    @Test
    void anAllowanceOnAChangeCoversItsRowWrites() throws IOException {
        write("db/changelog.xml", """
                <databaseChangeLog>
                  <changeSet id="1" author="ann">
                    <createTable tableName="inventory"><column name="writer_epoch" type="bigint" defaultValueNumeric="0">
                      <constraints nullable="false"/></column></createTable>
                  </changeSet>
                  <changeSet id="2" author="ann">
                    <!-- fencing:allow inventory because all workers are stopped -->
                    <addColumn tableName="inventory"><column name="note" type="text" value="new"/></addColumn>
                    <!-- fencing:allow inventory because all workers are stopped -->
                    <sql endDelimiter="GO">UPDATE inventory SET note = 'old'
                GO
                UPDATE inventory SET note = 'older'
                GO</sql>
                  </changeSet>
                  <!-- fencing:allow inventory because all workers are stopped -->
                  <changeSet id="3" author="ann">
                    <addColumn tableName="inventory"><column name="unit" type="text" value="piece"/></addColumn>
                  </changeSet>
                </databaseChangeLog>
                """);

        assertThat(findings(config())).containsExactly("db/changelog.xml:12:1 MissingEpochPredicate");
    }

    @Test
    void changelogPropertiesAreSubstituted() throws IOException {
        write("db/changelog.xml", """
                <databaseChangeLog>
                  <property name="stock.table" value="inventory"/>
                  <property name="epoch.type" value="bigint" dbms="postgresql"/>
                  <property name="epoch.type" value="bigint" dbms="h2"/>
                  <property name="now" value="now()" dbms="postgresql"/>
                  <property name="now" value="sysdate" dbms="oracle"/>
                  <include file="more.xml" relativeToChangelogFile="true"/>
                </databaseChangeLog>
                """);
        write("db/more.xml", """
                <databaseChangeLog>
                  <changeSet id="1" author="ann">
                    <createTable tableName="${stock.table}"><column name="writer_epoch" type="${epoch.type}"
                      defaultValueNumeric="0"><constraints nullable="false"/></column></createTable>
                  </changeSet>
                  <changeSet id="2" author="ann">
                    <modifyDataType tableName="inventory" columnName="writer_epoch" newDataType="${epoch.type}"/>
                    <sql>UPDATE ${stock.table} SET changed = ${now}</sql>
                    <sql>UPDATE ${stock.table}_history SET changed = ${now}</sql>
                  </changeSet>
                </databaseChangeLog>
                """);

        assertThat(findings(config())).containsExactly("db/more.xml:8:10 MissingEpochPredicate");
    }

    @Test
    void aChangeSetIsAMigration() throws IOException {
        write("db/c.xml", """
                <databaseChangeLog>
                  <changeSet id="1" author="a">
                    <createTable tableName="inventory"><column name="sku" type="int"/></createTable>
                    <sql>UPDATE inventory SET sku = 0</sql>
                  </changeSet>
                  <changeSet id="2" author="a">
                    <addColumn tableName="inventory">
                      <column name="writer_epoch" type="bigint" defaultValueNumeric="0"><constraints nullable="false"/></column>
                    </addColumn>
                  </changeSet>
                  <changeSet id="3" author="a">
                    <sql>UPDATE inventory SET sku = 1</sql>
                    <update tableName="inventory"><column name="sku" valueNumeric="2"/></update>
                    <!-- fencing:allow inventory because nothing runs yet -->
                    <delete tableName="inventory"/>
                  </changeSet>
                </databaseChangeLog>
                """);

        assertThat(findings(config()))
                .containsExactly("db/c.xml:12:10 MissingEpochPredicate", "db/c.xml:13:5 MissingEpochPredicate");
    }

    @Test
    void anAllowanceBeforeAChangeSetCoversItsFirstChange() throws IOException {
        write("db/changelog.xml", """
                <databaseChangeLog>
                  <changeSet id="1" author="ann">
                    <createTable tableName="inventory">
                      <column name="writer_epoch" type="bigint"><constraints nullable="false"/></column>
                    </createTable>
                  </changeSet>
                  <!-- fencing:allow inventory because the yearly count is the truth -->
                  <changeSet id="2" author="ann">
                    <update tableName="inventory"><column name="quantity" valueNumeric="0"/></update>
                    <sql>DELETE FROM inventory</sql>
                  </changeSet>
                </databaseChangeLog>
                """);
        write("db/changes.sql", """
                --liquibase formatted sql

                --changeset ann:1
                CREATE TABLE inventory (sku int, writer_epoch bigint NOT NULL);

                -- fencing:allow inventory because the yearly count is the truth
                --changeset ann:2
                UPDATE inventory SET quantity = 0;
                DELETE FROM inventory;
                """);

        assertThat(findings(config()))
                .containsExactly(
                        "db/changelog.xml:10:10 MissingEpochPredicate", "db/changes.sql:9:1 MissingEpochPredicate");
    }

    @Test
    void rollbacksAreChecked() throws IOException {
        write("db/changes.sql", """
                --liquibase formatted sql

                --changeset ann:1
                INSERT INTO item (id) VALUES (4);
                /* liquibase rollback
                UPDATE inventory SET quantity = 0;
                */

                --changeset ann:2
                INSERT INTO item (id) VALUES (5);
                --rollback UPDATE inventory
                --rollback    SET quantity = 0;
                """);

        assertThat(findings(config()))
                .containsExactly(
                        "db/changes.sql:6:1 MissingEpochPredicate", "db/changes.sql:11:12 MissingEpochPredicate");
    }

    @Test
    void eachStringInAYamlListIsAChange() throws IOException {
        write("db/changelog.yaml", """
                databaseChangeLog:
                  - changeSet:
                      id: 1
                      author: ann
                      changes:
                        - sql: ALTER TABLE inventory ADD writer_epoch bigint NOT NULL DEFAULT 0
                  - changeSet:
                      id: 2
                      author: ann
                      changes:
                        - sql: DELETE FROM inventory
                        - sql: SELECT 1
                      rollback:
                        - sql: DELETE FROM inventory WHERE sku = 1
                """);

        assertThat(findings(config()))
                .containsExactly(
                        "db/changelog.yaml:11:16 MissingEpochPredicate",
                        "db/changelog.yaml:14:16 MissingEpochPredicate");
    }

    @Test
    void anAllowanceAtTheTopIsForTheWholeFile() throws IOException {
        String allowance = "fencing:allow-file inventory because all workers are stopped";
        write("db/changes.sql", """
                --liquibase formatted sql
                -- %s

                --changeset ann:1
                CREATE TABLE inventory (sku int, writer_epoch bigint NOT NULL);

                --changeset ann:2
                UPDATE inventory SET quantity = 0;

                --changeset ann:3
                DELETE FROM inventory;
                """.formatted(allowance));
        write("db/changelog.xml", """
                <?xml version="1.0" encoding="UTF-8"?>
                <!-- %s -->
                <databaseChangeLog>
                  <changeSet id="1" author="ann">
                    <createTable tableName="inventory">
                      <column name="writer_epoch" type="bigint"><constraints nullable="false"/></column>
                    </createTable>
                  </changeSet>
                  <changeSet id="2" author="ann"><sql>DELETE FROM inventory</sql></changeSet>
                </databaseChangeLog>
                """.formatted(allowance));
        write("db/m.xml", """
                <mapper namespace="m">
                  <!-- %s -->
                  <delete id="d">DELETE FROM inventory</delete>
                  <select id="s">SELECT 1</select>
                  <!-- fencing:allow inventory because it was not fenced once -->
                  <select id="t">SELECT 1 FROM inventory</select>
                </mapper>
                """.formatted(allowance));
        write("db/n.xml", """
                <!-- %s -->
                <mapper namespace="n">
                  <select id="s">SELECT 1 FROM inventory</select>
                  <select id="t">SELECT 2 FROM inventory</select>
                </mapper>
                """.formatted(allowance));

        assertThat(findings(config())).containsExactly("db/m.xml:5:3 UnusedAllowance", "db/n.xml:1:1 UnusedAllowance");
    }
}
