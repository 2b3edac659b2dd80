package dev.fencing.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.report.Coverage;
import dev.fencing.report.Report;
import dev.fencing.rule.Rule;
import dev.fencing.rule.WriteSite;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CheckRunTest {

    private static final String STALE = "UPDATE inventory SET quantity = 0;\n";
    private static final String FENCED =
            "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE writer_epoch < :epoch;\n";

    @TempDir
    private Path folder;

    @Test
    void migrationsAreJudgedFromTheOneThatGivesTheEpochColumn() throws IOException {
        write("db/V1__create.sql", "CREATE TABLE inventory (sku INT, quantity INT);\n" + STALE);
        write("db/V2__fence.sql", "ALTER TABLE inventory ADD writer_epoch BIGINT NOT NULL DEFAULT 0;\n" + STALE);
        write("db/V10__late.sql", STALE);
        write("db/V9__fine.sql", FENCED);

        assertThat(findings(config())).containsExactly("db/V10__late.sql:1:1 MissingEpochPredicate");
    }

    @Test
    void aClaimInOneFileMakesADeleteInAnotherAReset() throws IOException {
        write("db/release.sql", "DELETE FROM locks WHERE k = :k AND epoch = :epoch;");
        CheckConfig locks = config().withTables("", "locks:epoch:-:-:ends");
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
    void scriptsAndMappersKnowWhatTheMigrationsLeave() throws IOException {
        write("db/V1__create.sql", "CREATE TABLE inventory (sku INT, writer_epoch BIGINT NOT NULL DEFAULT 0);\n");
        write("db/V2__view.sql", "CREATE VIEW stock AS SELECT * FROM inventory;\n");
        write("db/repair.sql", "DELETE FROM stock;\n");
        write("db/m.xml", "<mapper namespace='m'><delete id='d'>DELETE FROM stock</delete></mapper>");

        assertThat(findings(config()))
                .containsExactly("db/m.xml:1:38 MissingEpochPredicate", "db/repair.sql:1:1 MissingEpochPredicate");
    }

    @Test
    void whatIsSaidOfAChangeIsSaidOfTheRowsThatItWrites() throws IOException {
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
    void propertiesOfAChangelogStandInTheirPlaces() throws IOException {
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
    void whatStandsInSomeTextsOfAMapperIsJudgedInThese() throws IOException {
        write("db/m.xml", """
                <mapper namespace="m">
                  <insert id="insertSelective">INSERT INTO inventory
                    <trim prefix="(" suffix=")" suffixOverrides=",">
                      <if test="sku != null">sku,</if><if test="quantity != null">quantity,</if>writer_epoch</trim>
                    <trim prefix="VALUES (" suffix=")" suffixOverrides=",">
                      <if test="sku != null">#{sku},</if><if test="quantity != null">#{quantity},</if>#{epoch}</trim>
                  </insert>
                  <update id="updateSelective">UPDATE inventory
                    <set><if test="quantity != null">quantity = #{quantity},</if>writer_epoch = #{epoch}</set>
                    WHERE sku = #{sku}</update>
                </mapper>
                """);

        assertThat(findings(config())).containsExactly("db/m.xml:8:32 MissingEpochPredicate");
    }

    @Test
    void theStatementsOfFilesThatMapClassesToTablesAreJudged() throws IOException {
        write("db/orm.xml", """
                <entity-mappings xmlns="https://jakarta.ee/xml/ns/persistence/orm" version="3.0">
                  <named-native-query name="clear"><query>UPDATE inventory SET quantity = 0</query></named-native-query>
                  <!-- fencing:allow inventory because the yearly count is the truth -->
                  <named-native-query name="count"><query>UPDATE inventory SET quantity = 0</query></named-native-query>
                  <named-native-query name="read"><query>SELECT quantity FROM inventory</query></named-native-query>
                </entity-mappings>
                """);
        write("db/Stock.hbm.xml", """
                <hibernate-mapping>
                  <class name="Stock" table="inventory">
                    <sql-insert>INSERT INTO inventory (quantity, sku) VALUES (?, ?)</sql-insert>
                    <sql-update>UPDATE inventory SET quantity = ?, writer_epoch = ? WHERE writer_epoch &lt; ?</sql-update>
                    <sql-delete>DELETE FROM inventory WHERE sku = ?</sql-delete>
                  </class>
                  <sql-query name="empty"><return alias="s" class="Stock"/>
                    UPDATE inventory SET quantity = 0</sql-query>
                  <sql-query name="all"><return alias="s" class="Stock"/>SELECT {s.*} FROM inventory s</sql-query>
                  <database-object><create>CREATE TRIGGER t AFTER INSERT ON other FOR EACH ROW
                    DELETE FROM inventory</create><drop>DROP TRIGGER t</drop></database-object>
                </hibernate-mapping>
                """);
        write("db/Request.hbm.xml", """
                <hibernate-mapping>
                  <class name="Request"><sql-delete>DELETE FROM inventory_request WHERE id = ?</sql-delete></class>
                </hibernate-mapping>
                """);

        assertThat(findings(config()))
                .containsExactly(
                        "db/Stock.hbm.xml:3:17 UnfencedWrite",
                        "db/Stock.hbm.xml:5:17 UnfencedWrite",
                        "db/Stock.hbm.xml:8:5 MissingEpochPredicate",
                        "db/Stock.hbm.xml:11:5 IndirectWrite",
                        "db/orm.xml:2:43 MissingEpochPredicate");
    }

    @Test
    void aClassThatOnlyAFileMapsIsAnEntityLikeAnyOther() throws IOException {
        write("db/orm.xml", """
                <entity-mappings>
                  <package>shop</package>
                  <named-query name="clear"><query>update Stock s set s.quantity = 0</query></named-query>
                  <named-query name="empty"><query>
                    update Stock s set s.quantity = 0, s.epoch = :epoch where s.epoch &lt; :epoch</query></named-query>
                  <named-query name="forget"><query>delete Supplier s</query></named-query>
                  <named-query name="elsewhere"><query>delete Elsewhere e</query></named-query>
                  <entity class="Stock">
                    <table name="inventory"/>
                    <attributes><basic name="epoch"><column name="writer_epoch"/></basic></attributes>
                  </entity>
                  <entity class="Supplier"><table name="supplier"/></entity>
                </entity-mappings>
                """);
        write("src/Stock.java", "package shop; class Stock { int quantity; long epoch; }");
        write("src/Supplier.java", "package shop; class Supplier {}");
        write("src/Stocks.java", """
                package shop;
                import dev.fencing.annotations.FencedWrite;
                import dev.fencing.annotations.FencingEpoch;
                import jakarta.persistence.EntityManager;
                class Stocks {
                    EntityManager em;
                    int clear() { return em.createQuery("update Stock s set s.quantity = 0").executeUpdate(); }
                    void merge(Stock stock) { em.merge(stock); }
                    void remove(Supplier supplier) { em.remove(supplier); }
                    @FencedWrite("inventory") int empty(@FencingEpoch long epoch) {
                        return em.createQuery("update Stock s set s.quantity = 0, s.epoch = :e where s.epoch < :e")
                                .setParameter("e", epoch).executeUpdate();
                    }
                }
                """);

        assertThat(findings(both()))
                .containsExactly(
                        "db/orm.xml:3:36 MissingEpochPredicate",
                        "db/orm.xml:7:40 UnreadInput",
                        "src/Stock.java:1:15 MutableFencedEntity",
                        "src/Stocks.java:7:42 UnfencedWrite",
                        "src/Stocks.java:8:31 UnfencedWrite");
        assertThat(CheckRun.of(both()).findings())
                .filteredOn(finding -> finding.rule() == Rule.UnreadInput)
                .singleElement()
                .satisfies(finding ->
                        assertThat(finding.finding().message()).contains("an entity whose class was not found"));
    }

    @Test
    void whatAMappingFileHandsOnToAFencedEntityIsAnIndirectWrite() throws IOException {
        write("db/orm.xml", """
                <entity-mappings>
                  <package>shop</package>
                  <entity class="Shelf">
                    <attributes>
                      <one-to-many name="stock" orphan-removal="true"/>
                      <one-to-many name="loose" target-entity="Stock"><cascade><cascade-all/></cascade></one-to-many>
                      <!-- fencing:allow inventory because a shelf goes once a year, at night -->
                      <one-to-one name="first" target-entity="Stock"><cascade><cascade-remove/></cascade></one-to-one>
                      <many-to-one name="next" target-entity="Stock"><cascade><cascade-persist/></cascade></many-to-one>
                      <many-to-one name="supplier"><cascade><cascade-all/></cascade></many-to-one>
                    </attributes>
                  </entity>
                </entity-mappings>
                """);
        write("db/Rack.hbm.xml", """
                <hibernate-mapping package="shop">
                  <class name="Rack" table="rack">
                    <set name="stock" cascade="save-update, delete-orphan"><key column="rack"/><one-to-many class="Stock"/></set>
                    <bag name="read"><key column="rack"/><one-to-many class="Stock"/></bag>
                    <many-to-one name="main" class="Stock" cascade="all"/>
                    <many-to-one name="supplier" class="Supplier" cascade="all"/>
                  </class>
                </hibernate-mapping>
                """);
        write("src/Stock.java", """
                package shop;
                @jakarta.persistence.Entity @org.hibernate.annotations.Immutable
                @jakarta.persistence.Table(name = "inventory") class Stock {}
                """);
        write("src/Shelf.java", "package shop; class Shelf { java.util.List<Stock> stock; Supplier supplier; }");
        write("src/Supplier.java", "package shop; class Supplier {}");

        assertThat(findings(both()))
                .containsExactly(
                        "db/Rack.hbm.xml:3:5 IndirectWrite",
                        "db/Rack.hbm.xml:5:5 IndirectWrite",
                        "db/orm.xml:5:7 IndirectWrite",
                        "db/orm.xml:6:7 IndirectWrite");
    }

    @Test
    void aClassThatAFileMapsIsMutableUnlessTheFileSaysHowItIsWritten() throws IOException {
        write("db/stock.hbm.xml", """
                <hibernate-mapping package="shop">
                  <class name="Read" table="inventory" mutable="false"/>
                  <class name="Written" table="inventory">
                    <sql-update>UPDATE inventory SET quantity = ?, writer_epoch = ? WHERE sku = ? AND writer_epoch &lt; ?</sql-update>
                  </class>
                  <class name="Changed" table="inventory"/>
                </hibernate-mapping>
                """);
        write("src/Read.java", "package shop; class Read {}");
        write("src/Written.java", "package shop; class Written {}");
        write("src/Changed.java", "package shop; class Changed {}");

        assertThat(findings(both())).containsExactly("src/Changed.java:1:15 MutableFencedEntity");
    }

    @Test
    void aQueryOfAnEntityIsReportedByTheNameOfItsTable() throws IOException {
        write("db/V1__create.sql", "CREATE TABLE inventory (sku INT, writer_epoch BIGINT NOT NULL DEFAULT 0);\n");
        write("src/Stock.java", """
                @jakarta.persistence.Entity @jakarta.persistence.Table(name = "inventory") class Stock {}
                """);
        write("src/Stocks.java", """
                import jakarta.persistence.EntityManager;
                class Stocks {
                    EntityManager em;
                    int clear() { return em.createQuery("delete from Stock s").executeUpdate(); }
                }
                """);

        assertThat(CheckRun.of(both()).findings())
                .filteredOn(found -> found.finding().rule() == Rule.UnfencedWrite)
                .singleElement()
                .satisfies(found -> {
                    assertThat(found.finding().message()).startsWith("This DELETE writes inventory outside");
                    assertThat(found.finding().remedy())
                            .hasValueSatisfying(remedy -> assertThat(remedy).contains("@FencedWrite(\"inventory\")"));
                });
    }

    @Test
    void aQueryOfAnEntityIsMendedInTheWordsOfItsClass() throws IOException {
        write("src/Stock.java", """
                @jakarta.persistence.Entity @org.hibernate.annotations.Immutable
                @jakarta.persistence.Table(name = "inventory") class Stock { int quantity; long writerEpoch; }
                """);
        write("src/Stocks.java", """
                import org.springframework.data.jpa.repository.*;
                interface Stocks extends JpaRepository<Stock, Long> {
                    @Modifying @Query("update Stock s set s.quantity = 0 where s.sku = :sku") int clear(String sku);
                }
                """);

        assertThat(remedies(sources()))
                .singleElement()
                .satisfies(remedy -> assertThat(remedy)
                        .startsWith("Annotate Stocks.clear with @FencedWrite(\"inventory\"), and add the parameter")
                        .contains("s.writerEpoch = :epoch")
                        .contains("writerEpoch < :epoch"));
    }

    @Test
    void whatFencesAStatementIsSaidInItsOwnTerms() throws IOException {
        write("db/V1__create.sql", "CREATE TABLE inventory (sku INT, writer_epoch BIGINT NOT NULL DEFAULT 0);\n");
        write("src/Stock.java", """
                import jakarta.persistence.*;
                @Entity @org.hibernate.annotations.Immutable @Table(name = "inventory")
                class Stock { @Column(name = "writer_epoch") long writerEpoch; }
                """);
        write("src/Stocks.java", """
                import dev.fencing.annotations.FencedWrite;
                import dev.fencing.annotations.FencingEpoch;
                import jakarta.persistence.EntityManager;
                import org.jooq.DSLContext;
                class Stocks {
                    EntityManager em;
                    DSLContext dsl;
                    @FencedWrite("inventory") int query(@FencingEpoch long epoch) {
                        return em.createQuery("delete from Stock s where s.id = 1").executeUpdate();
                    }
                    @FencedWrite("inventory") int built(@FencingEpoch long epoch) {
                        return dsl.update(INVENTORY).set(INVENTORY.QUANTITY, 0).where(INVENTORY.ID.eq(1)).execute();
                    }
                    @FencedWrite("inventory") int criteria(@FencingEpoch long epoch) {
                        var delete = em.getCriteriaBuilder().createCriteriaDelete(Stock.class);
                        return em.createQuery(delete).executeUpdate();
                    }
                }
                """);

        assertThat(CheckRun.of(both()).findings())
                .extracting(found -> found.finding().remedy().orElse(""))
                .containsExactly(
                        "delete from Stock s where s.id = 1 AND s.writerEpoch < :epoch",
                        "Add .set(INVENTORY.WRITER_EPOCH, epoch) and .and(INVENTORY.WRITER_EPOCH.lt(epoch)).",
                        "Add where(builder.lessThan(root.get(\"writerEpoch\"), epoch)).");
    }

    @Test
    void anUndoMigrationMayTakeTheEpochAwayButNotWriteWithoutIt() throws IOException {
        write("db/V1__create.sql", "CREATE TABLE inventory (sku INT, writer_epoch BIGINT NOT NULL DEFAULT 0);\n");
        write("db/U1__create.sql", STALE + "DROP TABLE inventory;\n");

        assertThat(findings(config())).containsExactly("db/U1__create.sql:1:1 MissingEpochPredicate");
    }

    @Test
    void aPredicateThatMayBeMissingFromAMapperProvesNothing() throws IOException {
        write("db/m.xml", """
                <mapper namespace="m">
                  <delete id="some">DELETE FROM inventory
                    <where><if test="epoch != null">writer_epoch &lt; #{epoch}</if></where>
                  </delete>
                  <delete id="always">DELETE FROM inventory
                    WHERE writer_epoch &lt; #{epoch} <if test="sku != null">AND sku = #{sku}</if>
                  </delete>
                  <delete id="brings-an-or">DELETE FROM inventory
                    WHERE writer_epoch &lt; #{epoch} <if test="sku != null">OR sku = #{sku}</if>
                  </delete>
                  <!-- fencing:allow inventory because the shop is closed -->
                  <delete id="allowed">DELETE FROM inventory <where><if test="x">sku = 1</if></where></delete>
                </mapper>
                """);

        assertThat(findings(config()))
                .containsExactly("db/m.xml:2:21 MissingEpochPredicate", "db/m.xml:8:29 MissingEpochPredicate");
    }

    @Test
    void aStampWithAConditionalPredicateIsToldToAddThePredicate() throws IOException {
        write("db/m.xml", """
                <mapper namespace="m">
                  <update id="stamp">UPDATE inventory SET writer_epoch = #{epoch}
                    WHERE sku = #{sku} <if test="epoch != null">AND writer_epoch &lt; #{epoch}</if>
                  </update>
                </mapper>
                """);

        assertThat(CheckRun.of(config()).findings())
                .extracting(f -> f.rule().id() + ": " + f.finding().remedy().orElseThrow())
                .containsExactly("EpochReset: To stamp the row, store #{epoch} and require writer_epoch &lt; #{epoch}"
                        + " outside any <if> or <choose>. To reset epochs, set the claim counter too.");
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
    void anAllowanceInFrontOfAChangeSetIsForItsFirstChange() throws IOException {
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
    void whatUndoesAChangeSetIsRead() throws IOException {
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
    void eachTextInAListOfYamlIsAChange() throws IOException {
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

    @Test
    void aBaselineHoldsBackWhatItKnows() throws IOException {
        write("db/repair.sql", STALE);
        Path file = folder.resolve("fencing-baseline.json");
        Report report = CheckRun.withoutBaseline(config());
        Outputs.write(file, dev.fencing.report.BaselineFile.write(dev.fencing.report.Baseline.of(report)));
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
    void javaKnowsTheViewsThatMigrationsLeave() throws IOException {
        write("db/V1__create.sql", "CREATE TABLE inventory (sku INT, writer_epoch BIGINT NOT NULL DEFAULT 0);\n");
        write("db/V2__view.sql", "CREATE VIEW stock AS SELECT * FROM inventory;\n");
        write("src/Stock.java", "class Stock { void clear(Db db) { db.run(\"DELETE FROM stock\"); } }");

        assertThat(findings(both())).containsExactly("src/Stock.java:1:43 UnfencedWrite");
    }

    @Test
    void theCountOfAFencedStatementIsGoneWhereTheMappersMethodGivesNone() throws IOException {
        write("db/m.xml", """
                <mapper namespace="shop.StockMapper">
                  <delete id="drop">DELETE FROM inventory WHERE sku = #{sku} AND writer_epoch &lt; #{epoch}</delete>
                  <delete id="count">DELETE FROM inventory WHERE sku = #{sku} AND writer_epoch &lt; #{epoch}</delete>
                  <insert id="add">INSERT INTO inventory (sku, writer_epoch) VALUES (#{sku}, #{epoch})</insert>
                </mapper>
                """);
        write("src/StockMapper.java", """
                package shop;
                import dev.fencing.annotations.FencedWrite;
                import dev.fencing.annotations.FencingEpoch;
                interface StockMapper {
                    @FencedWrite("inventory") void drop(String sku, @FencingEpoch long epoch);
                    @FencedWrite("inventory") int count(String sku, @FencingEpoch long epoch);
                    @FencedWrite("inventory") void add(String sku, @FencingEpoch long epoch);
                }
                """);

        assertThat(findings(both())).containsExactly("src/StockMapper.java:5:5 FencedResultIgnored");
    }

    @Test
    void aMappersInterfaceSaysWhatItsStatementsMayDo() throws IOException {
        write("db/m.xml", """
                <mapper namespace="shop.StockMapper">
                  <update id="fenced">UPDATE inventory SET writer_epoch = #{epoch} WHERE writer_epoch &lt; #{epoch}</update>
                  <update id="other">UPDATE inventory SET writer_epoch = #{version} WHERE writer_epoch &lt; #{version}</update>
                  <update id="unmarked">UPDATE inventory SET writer_epoch = #{epoch} WHERE writer_epoch &lt; #{epoch}</update>
                  <insert id="add">
                    <selectKey keyProperty="sku">DELETE FROM inventory RETURNING sku</selectKey>
                    INSERT INTO product (sku) VALUES (#{sku})
                  </insert>
                </mapper>
                """);
        write("src/StockMapper.java", """
                package shop;
                import dev.fencing.annotations.FencedWrite;
                import dev.fencing.annotations.FencingEpoch;
                interface StockMapper {
                    @FencedWrite("inventory") int fenced(@FencingEpoch long epoch);
                    @FencedWrite("inventory") int other(long version, @FencingEpoch long epoch);
                    int unmarked(@FencingEpoch long epoch);
                    int add(Product product);
                }
                """);

        assertThat(findings(both()))
                .containsExactly(
                        "db/m.xml:3:22 EpochNotFromClaim",
                        "db/m.xml:4:25 UnfencedWrite",
                        "db/m.xml:6:34 UnfencedWrite");
    }

    @Test
    void aFileOfIbatisIsJudgedAndToldWhatToAddInItsOwnWords() throws IOException {
        write("db/Stock.xml", """
                <sqlMap namespace="Stock">
                  <typeAlias alias="stock" type="shop.Stock"/>
                  <update id="fenced">UPDATE inventory SET quantity = #quantity:INTEGER#, writer_epoch = #epoch#
                    WHERE sku = #sku# AND writer_epoch &lt; #epoch#</update>
                  <update id="clear" parameterClass="string">UPDATE inventory SET quantity = 0 WHERE sku = #sku#</update>
                  <statement id="empty">DELETE FROM inventory</statement>
                  <delete id="some">DELETE FROM inventory
                    <dynamic prepend="WHERE"><isNotNull prepend="AND" property="epoch">writer_epoch &lt; #epoch#</isNotNull></dynamic>
                  </delete>
                  <select id="read">SELECT quantity FROM inventory WHERE sku = #sku#</select>
                  <procedure id="count">{call count_stock(#sku#)}</procedure>
                </sqlMap>
                """);

        assertThat(findings(config()))
                .containsExactly(
                        "db/Stock.xml:5:46 MissingEpochPredicate",
                        "db/Stock.xml:6:25 MissingEpochPredicate",
                        "db/Stock.xml:7:21 MissingEpochPredicate");
        assertThat(remedies(config()).get(0))
                .isEqualTo("Outside any dynamic element, add to its SET list: writer_epoch = #epoch#, and to its"
                        + " condition: AND writer_epoch &lt; #epoch#.");
    }

    @Test
    void aMapperWhoseStatementsAreNowhereToBeReadSaysSoOnce() throws IOException {
        write("db/m.xml", """
                <mapper namespace="shop.HereMapper"><update id="touch">UPDATE product SET n = 0</update></mapper>
                """);
        write("src/Mappers.java", """
                package shop;
                import com.baomidou.mybatisplus.core.mapper.BaseMapper;
                import org.apache.ibatis.annotations.*;
                @Mapper interface AwayMapper {
                    Stock selectStock(String sku);
                    int countStock();

                    int setQuantity(@Param("sku") String sku, @Param("n") int n);
                    int clear(@Param("sku") String sku);
                }
                @Mapper interface HereMapper { int touch(); }
                @Mapper interface AnnotatedMapper {
                    @Update("UPDATE product SET n = 0") int clear();
                    @UpdateProvider(type = ProductSql.class, method = "set") int set(int n);
                    default int both() { return clear() + set(1); }
                }
                interface PlusMapper extends BaseMapper<Product> { int updateById(Product product); }
                @Mapper interface ReadingMapper { Product findByName(String name); boolean existsByName(String name); }
                interface BaseDao<T> extends BaseMapper<T> { int insertAll(java.util.List<T> all); }
                interface ProductDao extends BaseDao<Product> {}
                @SuppressWarnings("UnverifiableSql") @Mapper interface AuditMapper { int add(String what); }
                """);

        assertThat(findings(both())).containsExactly("src/Mappers.java:8:5 UnverifiableSql");
    }

    @Test
    void aFileThatIsNoJavaIsAFinding() throws IOException {
        write("src/Stock.java", "class Stock {\n  void clear( {\n}");

        assertThat(findings(sources())).containsExactly("src/Stock.java:2:13 UnparsableSql");
    }

    @Test
    void whatCannotBeReadIsNotCountedAsScanned() throws IOException {
        write("db/m.xml", "<mapper namespace='m'><delete id='d'>DELETE FROM stock</delete>");
        write("src/Stock.java", "class Stock {\n  void clear( {\n}");

        Coverage coverage = CheckRun.of(both()).coverage();

        assertThat(coverage.unreadable()).isEqualTo(2);
        assertThat(coverage.mappers()).isZero();
        assertThat(coverage.sources()).isZero();
    }

    @Test
    void aDeclaredTableThatNothingNamesIsLikelyMisspelt() throws IOException {
        write("db/repair.sql", "SELECT 1; -- nothing here\nDELETE FROM app.account WHERE id = 1;");

        assertThat(notes(config().withTables("acount", "jobs")))
                .containsExactly(
                        "The table acount is declared, and nothing that was read names it: correct the declaration if"
                                + " account is meant.",
                        "The table jobs is declared, and nothing that was read names it: correct its name, or name the"
                                + " files that were left out with -Dfencing.migrations, -Dfencing.mappers or"
                                + " -Dfencing.sources.");
        assertThat(notes(config().withTables("app.account", ""))).isEmpty();
    }

    @Test
    void aDeclarationDoesNotNameTheTableThatItDeclares() throws IOException {
        write("src/Stock.java", """
                import dev.fencing.annotations.*;
                @FencedTable("inventroy")
                class Stock {
                    @FencedWrite("inventory") void clear() {}
                    String read() { return "SELECT sku FROM inventory"; }
                }
                """);

        assertThat(notes(sources().withTables("", "")))
                .containsExactly(
                        "The table inventroy is declared, and nothing that was read names it: correct the declaration if"
                                + " inventory is meant.",
                        "A @FencedWrite names the table inventory, which is not declared: write inventroy if that is"
                                + " meant.");
    }

    @Test
    void aClassMayStandForItsTable() throws IOException {
        write("src/ReportLine.java", "@dev.fencing.annotations.FencedTable class ReportLine {}");

        assertThat(notes(sources().withTables("", ""))).isEmpty();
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
    void aTableIsFencedOrGivesOutClaimsButNotBoth() throws IOException {
        write("db/repair.sql", STALE);

        assertOneSentence(config().withTables("jobs", "app.jobs"), "as both a fenced table and a claim table");
    }

    @Test
    void whatIsWrongInSomeTextsOfAMapperStatementSaysSo() throws IOException {
        write("db/m.xml", """
                <mapper namespace="m">
                  <update id="a">UPDATE inventory
                    <set><if test="n != null">quantity = #{n}, writer_epoch = #{epoch}</if></set>
                    WHERE writer_epoch &lt; #{epoch}
                  </update>
                  <delete id="b">DELETE FROM inventory
                    <where><if test="epoch != null">writer_epoch &lt; #{epoch}</if></where>
                  </delete>
                  <delete id="c">DELETE FROM inventory</delete>
                </mapper>
                """);

        Report report = CheckRun.of(config());

        assertThat(report.findings())
                .extracting(f -> f.rule().id())
                .containsExactly("UnparsableSql", "MissingEpochPredicate", "MissingEpochPredicate");
        assertThat(report.findings())
                .extracting(f -> f.finding().message().contains("must not depend on an <if>"))
                .containsExactly(true, true, false);
        assertThat(report.writes(WriteSite.Status.VIOLATING)).isEqualTo(3);
    }

    @Test
    void aMapperStatementWithDynamicPartsIsToldWhatToAddAndIsNotShownWithoutThem() throws IOException {
        write("db/m.xml", """
                <mapper namespace="m">
                  <update id="a">UPDATE inventory
                    <set><if test="n != null">quantity = #{n},</if></set>
                    <where><if test="sku != null">sku = #{sku}</if></where>
                  </update>
                  <delete id="b">DELETE FROM inventory WHERE sku IN
                    <foreach collection="list" item="i" open="(" separator="," close=")">#{i}</foreach></delete>
                  <insert id="c">INSERT INTO inventory (sku, quantity)
                    VALUES <foreach collection="list" item="i" separator=",">(#{i.sku}, #{i.n})</foreach></insert>
                  <update id="d">UPDATE jobs SET status = 'done'<if test="n != null">, note = #{n}</if>
                    WHERE id = #{id}</update>
                  <update id="e">UPDATE inventory
                       SET quantity = #{n}
                     WHERE sku = #{sku}</update>
                </mapper>
                """);

        assertThat(remedies(config().withTables("inventory", "jobs")))
                .containsExactly(
                        "Outside any <if> or <choose>, add to its SET list: writer_epoch = #{epoch}, and to its"
                                + " condition: AND writer_epoch &lt; #{epoch}.",
                        "Outside any <if> or <choose>, add to its condition: AND writer_epoch &lt; #{epoch}.",
                        "Outside any <if> or <choose>, add to its columns: writer_epoch, and to each row of its"
                                + " values: #{epoch}.",
                        "Outside any <if> or <choose>, add to its condition: AND lease_epoch = #{epoch}.",
                        """
                        UPDATE inventory
                               SET quantity = #{n}, writer_epoch = #{epoch}
                             WHERE sku = #{sku} AND writer_epoch &lt; #{epoch}""");
    }

    @Test
    void theMethodOfAMappersInterfaceIsToBeAnnotatedForThereIsNoCodeToMove() throws IOException {
        write("db/m.xml", """
                <mapper namespace="shop.InventoryMapper">
                  <update id="setQuantity">UPDATE inventory SET quantity = #{n} WHERE sku = #{sku}</update>
                  <update id="clear">UPDATE inventory SET quantity = 0</update>
                  <update id="other">UPDATE inventory SET quantity = 0</update>
                </mapper>
                """);
        write("src/InventoryMapper.java", """
                package shop;
                import dev.fencing.annotations.*;
                import org.apache.ibatis.annotations.*;
                interface InventoryMapper {
                    int setQuantity(@Param("sku") String sku, @Param("n") int n);
                    int clear(@Param("epoch") @FencingEpoch long epoch);
                    @FencedWrite("report_line") int other(@Param("epoch") @FencingEpoch long epoch);
                    @Delete("DELETE FROM inventory") int empty();
                }
                """);

        List<String> remedies = remedies(both().withTables("inventory,report_line", ""));

        assertThat(remedies.get(0))
                .endsWith("\nUPDATE inventory SET quantity = #{n}, writer_epoch = #{epoch}"
                        + " WHERE sku = #{sku} AND writer_epoch &lt; #{epoch}");
        assertThat(remedies)
                .extracting(remedy -> remedy.lines().findFirst().orElse(""))
                .containsExactly(
                        "Annotate InventoryMapper.setQuantity with @FencedWrite(\"inventory\"), and add the parameter"
                                + " @Param(\"epoch\") @FencingEpoch long epoch.",
                        "Annotate InventoryMapper.clear with @FencedWrite(\"inventory\").",
                        "Add \"inventory\" to the @FencedWrite of InventoryMapper.other.",
                        "Annotate InventoryMapper.empty with @FencedWrite(\"inventory\"), and add the parameter"
                                + " @Param(\"epoch\") @FencingEpoch long epoch.");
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
    void aReleaseThatIsNotKnownIsNoHindrance() throws IOException {
        write("src/Old.java", "class Old { int _; void yield() {} void f() { yield(); } }");
        write("src/New.java", "class New { void f(Object o) { if (o instanceof Old(int n)) { } } }");

        assertThat(findings(sources())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"inventory:writer_epoch:STRCIT", "inventory:", ",", "inventory:writer_epoch:STRICT:s:x"})
    void aTypoInATableIsOneSentence(String tables) throws IOException {
        write("db/repair.sql", STALE);

        assertOneSentence(config().withTables(tables, ""), "tables");
    }

    @Test
    void whatIsMissingIsOneSentence() throws IOException {
        write("db/notes.txt", "");

        assertOneSentence(config().withTables("", ""), "No table is declared");
        assertOneSentence(config(), "Nothing was found to scan");
        assertOneSentence(config().withMigrations("gone"), "'gone'");
        assertOneSentence(config().withMigrations("a\0b"), "fencing.migrations");
        assertOneSentence(config().withDialect("sybase"), "fencing.dialect");
        assertOneSentence(config().withBaseline("gone.json"), "gone.json");
        write("fencing-baseline.json", "{");
        assertOneSentence(config(), "fencing-baseline.json");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"postgres; write postgresql", "mysql8; write mysql", "sybase; use one of", "' '; is empty"})
    void anUnknownDialectNamesTheOneThatIsMeant(String dialect, String said) throws IOException {
        write("db/repair.sql", STALE);
        assertOneSentence(config().withDialect(dialect), said);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "classpath:db/migration; name the folder itself",
                "db/**/*.sql; patterns are not followed",
                "${flyway.locations}; has no value",
                "/gone; no such file or folder: correct the path"
            })
    void aPathThatIsNoneSaysWhatToWrite(String path, String said) throws IOException {
        write("db/repair.sql", STALE);
        assertOneSentence(config().withMigrations(path), said);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"<<<<<<< HEAD", "{}", "\0", "{\"version\": 1, \"findings\": [{\"rule\": \"UnfencedWrite\"}]}"})
    void aBaselineOfAnotherFormIsToBeWrittenAnew(String text) throws IOException {
        write("db/repair.sql", STALE);
        write("fencing-baseline.json", text);

        assertOneSentence(config(), "write it anew with fencing:baseline");
    }

    @Test
    void aBaselineBeyondReasonIsToBeWrittenAnew() throws IOException {
        write("db/repair.sql", STALE);
        write("fencing-baseline.json", "[".repeat(100_000));
        assertOneSentence(config(), "nested deeper or longer than a baseline is; write it anew");

        Files.write(folder.resolve("fencing-baseline.json"), new byte[] {(byte) 0xff, (byte) 0xfe});
        assertOneSentence(config(), "is not UTF-8 text: write it anew");
    }

    @Test
    void theRemedyOfAMapperIsXml() throws IOException {
        write("db/StockMapper.xml", """
                <mapper namespace="Stock">
                  <update id="clear">UPDATE inventory SET quantity = 0 WHERE sku = #{sku}</update>
                </mapper>
                """);

        assertThat(CheckRun.of(config()).findings())
                .singleElement()
                .satisfies(found -> assertThat(found.finding().remedy())
                        .hasValueSatisfying(remedy -> assertThat(remedy).contains("writer_epoch &lt; ")));
    }

    @Test
    void anAllowedWriteOfJavaCountsAsAllowed() throws IOException {
        write("src/Stock.java", """
                import dev.fencing.annotations.UnfencedWriteAllowed;
                class Stock {
                    @UnfencedWriteAllowed(tables = "inventory", reason = "every worker is stopped")
                    String clear() { return "DELETE FROM inventory"; }
                    @SuppressWarnings("UnfencedWrite")
                    String empty() { return "UPDATE inventory SET quantity = 0"; }
                }
                """);

        Report report = CheckRun.of(sources());

        assertThat(report.findings()).isEmpty();
        assertThat(report.writes(WriteSite.Status.ALLOWED)).isEqualTo(2);
        assertThat(report.writes()).isEqualTo(2);
    }

    @Test
    void aWriteToOneOfSeveralTablesCountsOnce() throws IOException {
        write("db/repair.sql", "DELETE FROM ${table};");

        Report report = CheckRun.of(config().withTables("inventory,report_line", "jobs"));

        assertThat(report.sites()).hasSize(3);
        assertThat(report.writes()).isEqualTo(1);
        assertThat(report.writes(WriteSite.Status.VIOLATING)).isEqualTo(1);
    }

    @Test
    void aClaimTableWhoseStatusColumnHasAnotherNameIsSaidToHaveNone() throws IOException {
        write("db/V1__create.sql", """
                CREATE TABLE jobs (id INT, state TEXT, locked_until TIMESTAMP, lease_epoch BIGINT NOT NULL DEFAULT 0);
                """);

        assertThat(notes(config().withTables("", "jobs")))
                .singleElement()
                .satisfies(note -> assertThat(note)
                        .startsWith("The claim table jobs has no column status")
                        .contains("statusColumn = \"…\"", "leaseColumn = \"…\"")
                        .endsWith("Its columns are id, state, locked_until, lease_epoch."));
        assertThat(notes(config().withTables("", "jobs:lease_epoch:state"))).isEmpty();
    }

    @Test
    void theSourcesAreNewerThanTheIndexOfTheirLastBuild() throws IOException {
        write("target/classes/META-INF/fencing/tables", """
                fencing-tables 1
                fenced\t\tinventory\twriter_epoch\tSTRICT\t\t
                fenced\t\tgenerated\twriter_epoch\tSTRICT\t\t
                """);
        Path classes = folder.resolve("target/classes");
        Declarations here = TableOptions.parse("inventory:writer_epoch:REENTRANT", "");

        assertThat(new TableIndexes(List.of(classes), List.of()).and(here).fenced())
                .extracting(table -> table.name() + " " + table.comparison())
                .containsExactly("inventory REENTRANT", "generated STRICT");
        assertThatThrownBy(() -> new TableIndexes(List.of(), List.of(classes)).and(here))
                .hasMessageContaining("declared twice");
    }

    @Test
    void whatFailsABuildIsCountedWithoutItsWarnings() throws IOException {
        write("db/repair.sql", STALE + "-- fencing:allow inventory because it was not fenced once\n" + FENCED);
        Report report = CheckRun.of(config());

        assertThat(FailOn.ERROR.verdict(report)).startsWith("1 error (1 MissingEpochPredicate):");
        assertThat(FailOn.WARNING.verdict(report))
                .startsWith("2 findings (1 MissingEpochPredicate, 1 UnusedAllowance):");
    }

    private static void assertOneSentence(CheckConfig config, String about) {
        assertThatThrownBy(() -> CheckRun.of(config))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(about)
                .hasMessageNotContaining("\n")
                .hasMessageEndingWith(".");
    }

    private static List<String> notes(CheckConfig config) {
        return CheckRun.of(config).coverage().notes();
    }

    private CheckConfig config() {
        return CheckConfig.in(folder).withTables("inventory", "").withMigrations("db");
    }

    private CheckConfig sources() {
        return CheckConfig.in(folder).withTables("inventory", "").withSources("src");
    }

    private CheckConfig both() {
        return sources().withMigrations("db");
    }

    private static List<String> remedies(CheckConfig config) {
        return CheckRun.of(config).findings().stream()
                .flatMap(f -> f.finding().remedy().stream())
                .toList();
    }

    private static List<String> findings(CheckConfig config) {
        return CheckRun.of(config).findings().stream()
                .map(f -> f.place() + " " + f.rule().id())
                .toList();
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text);
    }

    @Test
    void theFingerprintOfAnUnreadFileChangesWithItsContent() throws IOException {
        Set<String> fingerprints = new HashSet<>();
        for (String content : List.of("\0 one", "\0 two")) {
            write("db/a.sql.gz", content);
            write("db/b.sql", content);
            CheckRun.of(config()).findings().forEach(finding -> fingerprints.add(finding.fingerprint()));
        }

        assertThat(fingerprints).hasSize(4);
    }
}
