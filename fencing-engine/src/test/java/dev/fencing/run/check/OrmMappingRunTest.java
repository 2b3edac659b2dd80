package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.finding.Rule;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class OrmMappingRunTest extends CheckedFolder {

    @Test
    void statementsInMappingFilesAreChecked() throws IOException {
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
    void aClassMappedOnlyInXmlIsAnEntity() throws IOException {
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
        assertThat(both().check().findings())
                .filteredOn(finding -> finding.rule() == Rule.UnreadInput)
                .singleElement()
                .satisfies(finding ->
                        assertThat(finding.finding().message()).contains("an entity whose class was not found"));
    }

    @Test
    void aMappedCascadeToAFencedEntityIsAnIndirectWrite() throws IOException {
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
    void aMappedClassIsMutableUnlessItsMappingRestrictsWrites() throws IOException {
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
    void anEntityQueryIsReportedUnderItsTableName() throws IOException {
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

        assertThat(both().check().findings())
                .filteredOn(found -> found.finding().rule() == Rule.UnfencedWrite)
                .singleElement()
                .satisfies(found -> {
                    assertThat(found.finding().message()).startsWith("This DELETE writes inventory outside");
                    assertThat(found.finding().remedy())
                            .hasValueSatisfying(remedy -> assertThat(remedy).contains("@FencedWrite(\"inventory\")"));
                });
    }

    @Test
    void fixForAnEntityQueryUsesAttributeNames() throws IOException {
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
}
