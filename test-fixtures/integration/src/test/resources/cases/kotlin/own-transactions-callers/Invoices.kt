package shop

import org.springframework.beans.factory.annotation.Autowired
import org.springframework.jdbc.core.JdbcTemplate

/** Its callers answer for its write. */
class Invoices {
    @Autowired lateinit var jdbc: JdbcTemplate

    fun add(id: Long, amount: Long) {
        jdbc.update(Queue.BILL, amount, id)
    }
}
