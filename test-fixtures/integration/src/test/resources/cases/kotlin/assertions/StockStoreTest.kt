package cases.assertions

import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.DisplayName
import org.junit.jupiter.api.DynamicTest.dynamicTest
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory
import org.junit.jupiter.api.assertThrows
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.ValueSource
import org.springframework.jdbc.core.JdbcTemplate

/** What a test compares and how it is called is run by nobody; what it runs is. */
class StockStoreTest {
    private val statements = mutableListOf<String>()
    private val jdbc = JdbcTemplate()

    private fun last() = statements.last()

    @Test
    @DisplayName("delete from inventory")
    fun `compares statements`() {
        assertEquals("UPDATE inventory SET quantity = ? WHERE sku = ?", last(), "delete from inventory")
        assertTrue("DELETE FROM inventory WHERE" in last(), "DELETE FROM inventory WHERE sku = ?")
        assertThat(last()).`as`("delete from inventory").isEqualTo("UPDATE inventory SET quantity = ? WHERE sku = ?")
        assertThat(statements)
            .contains("DELETE FROM inventory WHERE sku = ?")
            .doesNotContain("UPDATE inventory SET quantity = 0")
        assertThatThrownBy(::last).hasMessageContaining("UPDATE inventory SET quantity = 0")
        requireNotNull(statements.lastOrNull()) { "delete from inventory" }
    }

    @TestFactory
    fun namesTests() = listOf(
        dynamicTest("delete from inventory", ::`compares statements`),
        dynamicTest("truncate inventory", ::`runs statements`),
    )

    @ParameterizedTest(name = "delete from inventory")
    @ValueSource(strings = ["a", "b"])
    fun namesParameters(sku: String) {
        assertThat(sku).isNotEmpty()
    }

    @Test
    fun `runs statements`() {
        // expect: UnfencedWrite
        assertEquals(1, jdbc.update("UPDATE inventory SET quantity = 0 WHERE sku = 'a'"))

        // expect: UnfencedWrite
        assertThat(jdbc.update("DELETE FROM inventory WHERE sku = 'a'")).isEqualTo(1)

        // expect: UnfencedWrite
        assertThrows<IllegalStateException> { jdbc.update("DELETE FROM inventory") }

        // expect: UnfencedWrite
        assertThatThrownBy { jdbc.execute("TRUNCATE inventory") }.hasMessage("no")
    }
}
