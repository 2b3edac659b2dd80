package cases.allowances

import dev.fencing.annotations.UnfencedWriteAllowed
import org.springframework.jdbc.core.JdbcTemplate

/** Deliberate ways round, each with its reason. Nothing here is a finding. */
class Allowed(private val jdbc: JdbcTemplate) {

    @UnfencedWriteAllowed(tables = ["inventory"], reason = "counted by hand, see OPS-12", until = "2999-12-31")
    fun correct(sku: String, quantity: Int) {
        jdbc.update("UPDATE inventory SET quantity = ? WHERE sku = ?", quantity, sku)
    }

    fun purge() = jdbc.update(PURGE)

    @Suppress("UnfencedWrite")
    fun asErrorProneUsersDo() = jdbc.update("UPDATE inventory SET reserved = 0")

    @Suppress("all")
    fun asGeneratedCodeDoes(): Int {
        return jdbc.update("UPDATE inventory SET reserved = 1")
    }

    @UnfencedWriteAllowed(tables = ["inventory", "report_line"], reason = "restores a backup into an empty database")
    class Restore {

        fun run(jdbc: JdbcTemplate) {
            with(jdbc) {
                update("DELETE FROM inventory")
                update("DELETE FROM report_line")
            }
        }
    }

    companion object {
        @UnfencedWriteAllowed(tables = ["inventory"], reason = "nightly purge runs while every worker is stopped")
        private const val PURGE = "DELETE FROM inventory WHERE quantity = 0"
    }
}
