package shop;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.*;
import org.junit.jupiter.api.*;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;

/** The same tests under guards that enforce. */
class GuardedShopTest extends ShopTest {

    @BeforeAll
    static void installGuards(@Autowired JdbcTemplate jdbc) throws IOException {
        jdbc.execute(Files.readString(Path.of("target/fencing/guards.sql")));
    }

    @Test
    void anUnfencedWriteIsRefused() {
        assertThatThrownBy(() -> jdbc.update("UPDATE inventory SET quantity = 1")).hasStackTraceContaining("Fenced out:");
    }
}
