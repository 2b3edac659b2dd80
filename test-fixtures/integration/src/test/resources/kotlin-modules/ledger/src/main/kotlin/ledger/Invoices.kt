package ledger

import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.stereotype.Service
import store.InvoiceStore

@Service
class Invoices(private val store: InvoiceStore) {
    fun due(): List<Long> = store.unsent()

    fun send(id: Long, copies: Int = 1) = repeat(copies) { store.markSent(id) }
}

inline fun JdbcTemplate.reopen(id: () -> Long) = update("UPDATE invoice SET sent = 0 WHERE id = ?", id())

inline fun JdbcTemplate.discardAll(then: () -> Unit) = update("DELETE FROM invoice").also { then() }
