package shop

import java.sql.Connection
import java.sql.PreparedStatement
import java.sql.ResultSet
import java.sql.SQLException
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.jdbc.core.JdbcTemplate

/** The claim checks. They have no transaction of their own. */
class Queue {
    @Autowired lateinit var jdbc: JdbcTemplate

    fun finish(job: Job): Boolean {
        return jdbc.update(FINISH, job.id, job.epoch) == 1
    }

    fun holds(job: Job): Boolean {
        return jdbc.queryForList(LOCK, job.id, job.epoch).isNotEmpty()
    }

    fun lock(job: Job) {
        if (!holds(job)) {
            throw Lost()
        }
    }

    companion object {
        const val HELD = " WHERE id = ? AND lease_epoch = ? AND status = 'claimed'"
        const val FINISH = "UPDATE jobs SET status = 'done'" + HELD
        const val LOCK = "SELECT id FROM jobs" + HELD + " FOR UPDATE"
        const val BILL = "UPDATE invoice SET total = total + ? WHERE id = ?"

        fun holds(connection: Connection, job: Job): Boolean = connection.prepareStatement(LOCK).use { query ->
            query.setLong(1, job.id)
            query.setLong(2, job.epoch)
            query.executeQuery().use { it.next() }
        }
    }
}
