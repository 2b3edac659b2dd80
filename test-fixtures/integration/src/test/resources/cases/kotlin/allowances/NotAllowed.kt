package cases.allowances

import dev.fencing.annotations.UnfencedWriteAllowed
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.core.queryForObject

class NotAllowed(private val jdbc: JdbcTemplate) {

    /** An allowance that says nothing is itself the finding: one for the annotation, none for the write. */
    // expect: InvalidAllowance
    @UnfencedWriteAllowed(tables = ["inventory"], reason = " ")
    fun noReason(sku: String) {
        jdbc.update("UPDATE inventory SET quantity = 0 WHERE sku = ?", sku)
    }

    // expect: InvalidAllowance
    @UnfencedWriteAllowed(tables = ["inventory"], reason = "until the new counter is live", until = "2020-01-31")
    fun expired(sku: String) {
        jdbc.update("UPDATE inventory SET quantity = 0 WHERE sku = ?", sku)
    }

    // expect: UnusedAllowance
    @UnfencedWriteAllowed(tables = ["inventory"], reason = "used to write here")
    fun nothingLeft(): Int? = jdbc.queryForObject<Int>("SELECT count(*) FROM inventory")

    // expect: UnusedAllowance
    @UnfencedWriteAllowed(tables = ["report_line"], reason = "the report is thrown away afterwards")
    fun otherTable(sku: String) {

        // expect: UnfencedWrite
        jdbc.update("UPDATE inventory SET quantity = 0 WHERE sku = ?", sku)
    }

    /** Another rule's name does not help. */
    @Suppress("MissingEpochPredicate")
    fun otherRule(sku: String) {
        // expect: UnfencedWrite
        jdbc.update("DELETE FROM inventory WHERE sku = ?", sku)
    }
}
