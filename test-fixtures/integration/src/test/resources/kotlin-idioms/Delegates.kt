package post

import dev.fencing.annotations.*
import kotlin.properties.ReadWriteProperty
import kotlin.reflect.KProperty
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled

@FencedTable("progress", fence = Fence.TRANSACTION)
class StoredLine(private val jdbc: JdbcTemplate) : ReadWriteProperty<Any, Int> {
    override fun getValue(thisRef: Any, property: KProperty<*>) = 0

    override fun setValue(thisRef: Any, property: KProperty<*>, value: Int) {
        jdbc.update("UPDATE progress SET line = ?", value)
    }
}

open class GoodDelegateInJob(jdbc: JdbcTemplate) {
    private var line by StoredLine(jdbc)

    @FencedJob("import", transactions = FencedJob.Transactions.ONE)
    open fun fenced() {
        line = 5
    }
}

open class BadDelegateWithoutLease(jdbc: JdbcTemplate) {
    private var line by StoredLine(jdbc)

    @Scheduled(fixedDelay = 1)
    open fun withoutLease() {
        line = 0
    }
}
