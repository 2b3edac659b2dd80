package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.run.config.TestConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Writes in files that are neither SQL nor Java. */
class OtherFilesTest {

    @TempDir
    private Path folder;

    @Test
    void propertiesHoldStatements() throws IOException {
        write("db/queries.properties", """
                # fencing:allow inventory because the yearly count is the truth
                stock.count = UPDATE inventory SET quantity = 0
                stock.reset: \\
                    UPDATE inventory \\
                    SET quantity = 0
                stock.sell=UPDATE inventory SET quantity = ?, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?
                stock.empty=delete from inventory
                stock.add=INSERT INTO inventory (sku, quantity) VALUES (:sku, 0)
                stock.read=SELECT quantity FROM inventory WHERE updated = true
                orders.delete=DELETE FROM orders WHERE id = ?
                """);

        assertThat(findings())
                .containsExactly(
                        "db/queries.properties:4:5 MissingEpochPredicate",
                        "db/queries.properties:7:13 MissingEpochPredicate",
                        "db/queries.properties:8:11 EpochNotAdvanced");
    }

    @Test
    void userMessagesAreNotStatements() throws IOException {
        write("db/check.sql", "SELECT 1;");
        write("db/messages.properties", """
                button.delete=Delete from inventory
                button.update=Update inventory
                error.delete=delete from inventory failed for {0}
                error.update=Update inventory (all shelves), then set the price
                error.insert=Could not insert into inventory: {0}
                hint=To update inventory set the quantity and press OK
                truncate.inventory=truncate inventory names
                group.title=Delete Inventory Group
                group.button=delete inventory group
                group.delete=Delete from inventory group
                group.remove=Delete inventory {0} from {1}
                """);
        write("db/messages.json", """
                {"delete": "Delete from inventory", "confirm": "Do you want to delete from inventory?",
                 "set": "Update inventory set by hand", "path": "/inventory/update"}
                """);

        assertThat(findings()).isEmpty();
    }

    @Test
    void springDataNamedQueriesMayWriteEntities() throws IOException {
        write("db/META-INF/jpa-named-queries.properties", """
                Stock.reset=update Stock s set s.quantity = 0
                Stock.clear=update Stock s set s.quantity = 0, s.epoch = :epoch where s.epoch < :epoch
                Stock.drop=delete from inventory where sku = 1
                Shelf.reset=update Shelf s set s.height = 0
                """);
        write("src/Stock.java", """
                import jakarta.persistence.*;
                @Entity @org.hibernate.annotations.Immutable @Table(name = "inventory")
                class Stock { int quantity; @Column(name = "writer_epoch") long epoch; }
                """);
        write("src/Shelf.java", "@jakarta.persistence.Entity class Shelf { int height; }");

        assertThat(findings())
                .containsExactly(
                        "db/META-INF/jpa-named-queries.properties:1:13 MissingEpochPredicate",
                        "db/META-INF/jpa-named-queries.properties:3:12 MissingEpochPredicate");
    }

    @Test
    void springBeansAndOtherXmlHoldStatements() throws IOException {
        write("db/stock-job.xml", """
                <beans xmlns:jdbc="http://www.springframework.org/schema/integration/jdbc" xmlns:util="http://www.springframework.org/schema/util">
                  <bean id="writer" class="org.springframework.batch.item.database.JdbcBatchItemWriter">
                    <property name="sql" value="UPDATE inventory SET quantity = :quantity WHERE sku = :sku"/>
                  </bean>
                  <bean id="sweeper">
                    <property name="sql"><value><![CDATA[
                      DELETE FROM inventory WHERE quantity < 0]]></value></property>
                  </bean>
                  <!-- fencing:allow inventory because the yearly count is the truth -->
                  <bean id="counter"><property name="sql" value="UPDATE inventory SET quantity = 0"/></bean>
                  <jdbc:outbound-channel-adapter query="update inventory set quantity = 0"/>
                  <bean id="reader"><property name="sql" value="SELECT * FROM inventory WHERE sku = ?"/></bean>
                  <util:properties><entry key="stock.sell">
                    UPDATE inventory SET quantity = ?, writer_epoch = ? WHERE writer_epoch &lt; ?</entry></util:properties>
                </beans>
                """);

        assertThat(findings())
                .containsExactly(
                        "db/stock-job.xml:3:5 MissingEpochPredicate",
                        "db/stock-job.xml:7:7 MissingEpochPredicate",
                        "db/stock-job.xml:11:3 MissingEpochPredicate");
    }

    @Test
    void yamlHoldsStatements() throws IOException {
        write("db/application.yml", """
                server.port: 8080
                sweeper:
                  sql: DELETE FROM inventory WHERE quantity < 0
                  # fencing:allow inventory because the yearly count is the truth
                  count: |
                    UPDATE inventory
                       SET quantity = 0
                ---
                sweeper:
                  statements:
                    - UPDATE orders SET state = 'done'
                    - >
                      UPDATE inventory
                      SET quantity = 0
                """);
        write("db/chart/job.yaml", """
                {{- if .Values.repair }}
                data:
                  name: {{ .Release.Name }}
                  repair.sql: |
                    UPDATE inventory SET quantity = {{ .Values.quantity }};
                {{- end }}
                """);
        write("db/queries.json", "{\"reset\": \"UPDATE inventory\\n SET quantity = 0\"}");

        assertThat(findings())
                .containsExactly(
                        "db/application.yml:3:8 MissingEpochPredicate",
                        "db/application.yml:12:7 MissingEpochPredicate",
                        "db/chart/job.yaml:5:5 MissingEpochPredicate",
                        "db/queries.json:1:11 MissingEpochPredicate");
    }

    @Test
    void shellScriptsPassStatementsToClients() throws IOException {
        write("db/repair.sh", """
                #!/bin/sh
                # Don't run this while workers update the inventory; delete from inventory is worse.
                psql "$DATABASE" -c "UPDATE inventory SET quantity = 0 WHERE sku = '$1'"
                mysql -e 'delete from inventory'
                echo "Updating inventory (all shelves)"; echo 'Delete from inventory'
                COUNT="$(psql -tA --command="UPDATE inventory SET quantity = 0 RETURNING sku" | wc -l)"
                # fencing:allow inventory because all workers are stopped
                psql -c "UPDATE inventory SET quantity = 1"
                psql <<EOF
                \\set ON_ERROR_STOP on
                BEGIN;
                UPDATE inventory SET quantity = 0 WHERE sku = '${SKU:?}';
                -- fencing:allow inventory because all workers are stopped
                UPDATE inventory SET quantity = 2;
                COMMIT;
                EOF
                ssh db "psql -c 'UPDATE inventory SET quantity = 3'"
                psql -c "UPDATE inventory SET quantity = 0, writer_epoch = $EPOCH WHERE writer_epoch < $EPOCH"
                psql -c 'DELETE FROM orders'
                sqlplus shop <<-'END'
                	set heading off
                	DELETE FROM inventory WHERE quantity < 0;
                	END
                """);

        assertThat(findings())
                .containsExactly(
                        "db/repair.sh:3:22 MissingEpochPredicate",
                        "db/repair.sh:4:11 MissingEpochPredicate",
                        "db/repair.sh:6:30 MissingEpochPredicate",
                        "db/repair.sh:12:1 MissingEpochPredicate",
                        "db/repair.sh:17:18 MissingEpochPredicate",
                        "db/repair.sh:22:2 MissingEpochPredicate");
    }

    @Test
    void aVariableNamedLikeAVerbIsNotAStatement() throws IOException {
        write("db/deploy.sh", """
                if [ "$UPDATE" = true ] && [ "${DELETE:-}" != "$COPY/inventory" ]; then
                    psql -c "UPDATE inventory SET quantity = $REPLACE"
                fi
                """);
        write("db/deploy.yml", "run: \"${{ inputs.delete }}\"\n");
        write("db/Deploy.kt", "val target = \"$copy/inventory\"\n");

        assertThat(findings()).containsExactly("db/deploy.sh:2:14 MissingEpochPredicate");
    }

    @Test
    void deletesWithoutFromAreStatements() throws IOException {
        write("db/queries.properties", """
                stock.delete=delete inventory where quantity = 0
                stock.sweep=DELETE inventory i
                stock.join=delete inventory from inventory join shelf on shelf.id = inventory.shelf
                """);

        assertThat(findings())
                .containsExactly(
                        "db/queries.properties:1:14 MissingEpochPredicate",
                        "db/queries.properties:2:13 MissingEpochPredicate",
                        "db/queries.properties:3:12 MissingEpochPredicate");
    }

    @Test
    void anAllowanceGoesInACommentOutsideTheCommand() throws IOException {
        write("db/repair.sh", "#!/bin/sh\npsql -c \"UPDATE inventory SET quantity = 0 WHERE sku = $1\"\n");

        assertThat(config().check().findings())
                .singleElement()
                .satisfies(found -> assertThat(found.finding().remedy().orElse(""))
                        .contains("add this comment in the line above: # fencing:allow inventory because <reason>\n"));
    }

    @Test
    void deploymentsAndWorkflowsRunStatements() throws IOException {
        write("db/repair-job.yaml", """
                apiVersion: batch/v1
                kind: Job
                spec:
                  containers:
                    - command: ["psql", "-c", "UPDATE inventory SET quantity = 0"]
                    - args:
                        - -c
                        - |
                          psql -c "DELETE FROM inventory WHERE quantity < 0"
                ---
                apiVersion: v1
                kind: ConfigMap
                data:
                  seed.sql: |
                    INSERT INTO inventory (sku, quantity) VALUES (1, 0);
                    UPDATE inventory SET quantity = 1;
                  seed.sh: |
                    set -o errexit
                    psql -v sku="$1" <<-SQL
                      UPDATE inventory SET quantity = 2 WHERE sku = :'sku';
                    SQL
                """);
        write("db/nightly.yml", """
                on:
                  schedule: [{cron: "0 3 * * *"}]
                jobs:
                  repair:
                    steps:
                      - name: Update inventory (all)
                        run: |
                          # fencing:allow inventory because workers sleep at night
                          psql -c "UPDATE inventory SET quantity = 0"
                          psql -c "UPDATE inventory SET quantity = 1"
                """);

        assertThat(findings())
                .containsExactly(
                        "db/nightly.yml:10:20 MissingEpochPredicate",
                        "db/repair-job.yaml:5:32 MissingEpochPredicate",
                        "db/repair-job.yaml:9:20 MissingEpochPredicate",
                        "db/repair-job.yaml:16:5 MissingEpochPredicate",
                        "db/repair-job.yaml:20:7 MissingEpochPredicate");
    }

    @Test
    void codeInOtherLanguagesHoldsStatementsInItsStrings() throws IOException {
        write("db/Stocks.kt", """
                // It's "UPDATE inventory SET quantity = 0" that must not be said.
                class Stocks(private val jdbc: JdbcTemplate) {
                    fun reset(sku: String) = jdbc.update("UPDATE inventory SET quantity = 0 WHERE sku = ?", sku)
                    fun clear() = jdbc.update(\"""
                        |UPDATE inventory
                        |   SET quantity = 0
                        \""".trimMargin())
                    fun sell(sku: String, epoch: Long) = jdbc.update("UPDATE inventory SET writer_epoch = ?, " +
                        "quantity = quantity - 1 " + "WHERE sku = '$sku' AND writer_epoch < ?", epoch, epoch)
                    // fencing:allow inventory because the yearly count is the truth
                    fun count() = jdbc.update("UPDATE inventory SET quantity = 1")
                    fun log() = log.info("Update inventory")
                    val quote = '"'
                    fun some(where: String) = jdbc.update("DELETE FROM inventory " + where)
                }
                """);
        write("db/Sweep.groovy", "sql.execute 'DELETE FROM inventory WHERE quantity < 0'\n");
        write("db/Stocks.scala", "sql\"\"\"UPDATE inventory SET quantity = $quantity\"\"\".update.run\n");
        write("db/repair.py", """
                # Don't run this by day.
                cursor.execute("UPDATE inventory "
                               "SET quantity = 0 WHERE sku = %s", (sku,))
                cursor.execute(f\"""
                    DELETE FROM inventory WHERE quantity < {least}\""")
                cursor.execute("UPDATE inventory SET quantity = %s, writer_epoch = %s WHERE writer_epoch < %s", row)
                cursor.execute("DELETE FROM inventory WHERE writer_epoch < %(epoch)s", {"epoch": epoch})
                print('Update inventory')
                """);

        assertThat(findings())
                .containsExactly(
                        "db/Stocks.kt:3:43 MissingEpochPredicate",
                        "db/Stocks.kt:5:10 MissingEpochPredicate",
                        "db/Stocks.kt:14:44 MissingEpochPredicate",
                        "db/Stocks.scala:1:7 MissingEpochPredicate",
                        "db/Sweep.groovy:1:14 MissingEpochPredicate",
                        "db/repair.py:2:17 MissingEpochPredicate",
                        "db/repair.py:5:5 MissingEpochPredicate");
    }

    @Test
    void templateGroupsHoldStatements() throws IOException {
        write("db/Stocks.sql.stg", """
                group Stocks;
                tableName() ::= "inventory"
                reset(sku) ::= <<
                  UPDATE <tableName()> SET quantity = 0 <if(sku)>WHERE sku = :sku<endif>
                >>
                sweep() ::= "DELETE FROM inventory WHERE quantity \\< 0"
                sell() ::= <<
                  UPDATE inventory SET quantity = :quantity, writer_epoch = :epoch WHERE writer_epoch \\< :epoch
                >>
                """);

        assertThat(findings())
                .containsExactly(
                        "db/Stocks.sql.stg:4:3 MissingEpochPredicate", "db/Stocks.sql.stg:6:14 MissingEpochPredicate");
    }

    @Test
    @Timeout(60)
    void textBeforeExcessiveNestingIsChecked() throws IOException {
        write("db/deep.json", "{\"reset\": \"UPDATE inventory SET quantity = 0\", \"all\": " + "[".repeat(500_000));

        assertThat(findings()).containsExactly("db/deep.json:1:12 MissingEpochPredicate");
    }

    @Test
    void textBeforeASyntaxErrorIsChecked() throws IOException {
        String stale = "UPDATE inventory SET quantity = 0";
        write("db/endless.sh", "psql -c '" + stale + "'\npsql <<EOF\n" + stale + "\n\"$(`'");
        write("db/endless.py", "run('" + stale + "')\nrun(\"\"\"" + stale);
        write("db/endless.yml", "a: " + stale + "\nb: {\n" + stale);
        write("db/endless.properties", "a=" + stale + "\\u00\nb\\");

        assertThat(findings())
                .contains(
                        "db/endless.sh:1:10 MissingEpochPredicate",
                        "db/endless.py:1:6 MissingEpochPredicate",
                        "db/endless.yml:1:4 MissingEpochPredicate",
                        "db/endless.properties:1:3 MissingEpochPredicate");
    }

    private TestConfig config() {
        return TestConfig.in(folder)
                .withTables("inventory:writer_epoch", "")
                .withMigrations("db")
                .withSources(Files.exists(folder.resolve("src")) ? new String[] {"src"} : new String[0]);
    }

    private List<String> findings() {
        return config().check().findings().stream()
                .map(each -> each.place() + " " + each.rule().id())
                .toList();
    }

    private void write(String path, String text) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
