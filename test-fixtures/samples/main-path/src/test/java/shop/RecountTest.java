package shop;

import static org.assertj.core.api.Assertions.*;

import java.io.IOException;
import java.nio.file.*;
import org.junit.jupiter.api.*;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.*;

/** The recipe for a test's fixtures, under the guards. */
@SpringBootTest
@DirtiesContext
class RecountTest {
    @Autowired JdbcTemplate jdbc;
    @Autowired InventoryRepository inventory;
    @Autowired Recount recount;

    @DynamicPropertySource
    static void database(DynamicPropertyRegistry properties) throws IOException {
        Databases.start(properties);
    }

    @BeforeEach
    void installGuards() throws IOException {
        jdbc.execute(Files.readString(Path.of("target/fencing/guards.sql")));
    }

    @Test
    void countsTheMovements() {
        jdbc.update("DELETE FROM inventory");
        jdbc.update("INSERT INTO inventory (sku, quantity) VALUES ('rice', 0)");
        jdbc.update("INSERT INTO movement VALUES (1, 'rice', 5)");

        recount.run("rice");

        assertThat(inventory.findById("rice").orElseThrow().quantity).isEqualTo(5);
    }
}
