import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import java.sql.Connection
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate

// expect: MissingEpochPredicate
class Comb6(private val jdbc: NamedParameterJdbcTemplate) {
    @FencedWrite("inventory")
    fun w(c: Connection, @FencingEpoch epoch: Long, b: Boolean, k: Int): Int {
        val s = buildString {
            append("UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE quantity > 0")
            if (k > 0) append(" AND c0 = 1")
            if (k > 1) append(" AND c1 = 1")
            if (k > 2) append(" AND c2 = 1")
            if (k > 3) append(" AND c3 = 1")
            if (k > 4) append(" AND c4 = 1")
            if (k > 5) append(" AND c5 = 1")
            append(if (b) " AND writer_epoch < :epoch" else "")
            append(if (k == 9) " AND writer_epoch < :epoch" else "")
        }
        return jdbc.update(s, mapOf("epoch" to epoch))
    }
}
