import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import java.sql.Connection
import java.sql.SQLException
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate

// expect: MissingEpochPredicate
class TrySql(private val jdbc: NamedParameterJdbcTemplate) {
    @FencedWrite("inventory")
    fun w(c: Connection, @FencingEpoch epoch: Long, b: Boolean, k: Int): Int {
        var s = "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE quantity > 0"
        try {
            c.commit()
            s += " AND writer_epoch < :epoch"
        } catch (_: SQLException) {
        }
        return jdbc.update(s, mapOf("epoch" to epoch))
    }
}
