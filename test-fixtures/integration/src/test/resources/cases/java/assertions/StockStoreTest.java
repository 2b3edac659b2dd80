package cases.assertions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** What a test compares and how it is called is run by nobody; what it runs is. */
class StockStoreTest {

    private final List<String> statements = new ArrayList<>();
    private final JdbcTemplate jdbc = new JdbcTemplate();

    private String last() {
        return statements.get(statements.size() - 1);
    }

    @Test
    @DisplayName("delete from inventory")
    void comparesStatements() {
        assertEquals("UPDATE inventory SET quantity = ? WHERE sku = ?", last(), "delete from inventory");
        assertTrue(last().contains("DELETE FROM inventory WHERE"), "DELETE FROM inventory WHERE sku = ?");
        assertThat(last()).as("delete from inventory").isEqualTo("UPDATE inventory SET quantity = ? WHERE sku = ?");
        assertThat(statements)
                .contains("DELETE FROM inventory WHERE sku = ?")
                .doesNotContain("UPDATE inventory SET quantity = 0");
        assertThatThrownBy(this::last).hasMessageContaining("UPDATE inventory SET quantity = 0");
        Objects.requireNonNull(last(), () -> "delete from inventory");
    }

    @TestFactory
    Stream<DynamicTest> namesTests() {
        return Stream.of(
                dynamicTest("delete from inventory", this::comparesStatements),
                dynamicTest("truncate inventory", this::runsStatements));
    }

    @ParameterizedTest(name = "delete from inventory")
    @ValueSource(strings = {"a", "b"})
    void namesParameters(String sku) {
        assertThat(sku).isNotEmpty();
    }

    @Test
    void runsStatements() {
        // expect: UnfencedWrite
        assertEquals(1, jdbc.update("UPDATE inventory SET quantity = 0 WHERE sku = 'a'"));

        // expect: UnfencedWrite
        assertThat(jdbc.update("DELETE FROM inventory WHERE sku = 'a'")).isEqualTo(1);

        // expect: UnfencedWrite
        assertThrows(IllegalStateException.class, () -> jdbc.update("DELETE FROM inventory"));

        // expect: UnfencedWrite
        assertThatThrownBy(() -> jdbc.execute("TRUNCATE inventory")).hasMessage("no");
    }
}
