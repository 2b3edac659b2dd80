package example

import dev.fencing.annotations.ClaimStatement
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.stereotype.Repository
import org.springframework.transaction.annotation.Transactional

@Repository
class Claims(private val jdbc: JdbcTemplate) {

    // Two workers saw epoch 4. One updates no row, and both go on with epoch 5.
    // expect: FencedResultIgnored
    @ClaimStatement
    fun take(id: Long, seen: Long): Long {
        jdbc.update(
            """
            UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1
             WHERE id = ? AND lease_epoch = ? AND status = 'pending'
            """.trimIndent(),
            id,
            seen,
        )
        return seen + 1
    }

    // The loser gets the epoch of an earlier claim on this connection.
    // expect: FencedResultIgnored
    @ClaimStatement
    @Transactional
    fun takeOnMysql(id: Long): Long {
        jdbc.update(
            "UPDATE jobs SET status = 'claimed', lease_epoch = LAST_INSERT_ID(lease_epoch + 1)" +
                " WHERE id = ? AND status = 'pending'",
            id,
        )
        return jdbc.queryForObject("SELECT LAST_INSERT_ID()", Long::class.java)!!
    }

    // expect: none
    @ClaimStatement
    fun takeAndTest(id: Long, seen: Long): Long? {
        val rows = jdbc.update(
            """
            |UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1
            | WHERE id = ? AND lease_epoch = ? AND status = 'pending'
            """.trimMargin(),
            id,
            seen,
        )
        return (seen + 1).takeIf { rows == 1 }
    }
}
