package trial

import app.Billing
import dev.fencing.annotations.FencedJob
import dev.fencing.runtime.Arbiter
import dev.fencing.runtime.CurrentJob
import dev.fencing.runtime.testing.TestClaims
import kotlinx.coroutines.delay
import ledger.Invoices
import org.springframework.beans.factory.ObjectProvider
import org.springframework.boot.autoconfigure.EnableAutoConfiguration
import org.springframework.boot.builder.SpringApplicationBuilder
import org.springframework.context.annotation.Configuration
import org.springframework.context.annotation.Import
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.stereotype.Service
import store.InvoiceStore

/** Lets another worker take the job over, after the job has read its work. */
class InterruptedStore(jdbc: JdbcTemplate, private val arbiter: ObjectProvider<Arbiter>) : InvoiceStore(jdbc) {
    override fun unsent(): List<Long> = super.unsent().also {
        TestClaims.of(arbiter.getObject()).supersede(CurrentJob.execution().orElseThrow().token())
    }
}

@Service
class Suspending {
    @FencedJob("suspending", transactions = FencedJob.Transactions.ONE) suspend fun run() = delay(1)
}

@Configuration @EnableAutoConfiguration @Import(Billing::class, Invoices::class)
class Application

private fun start(vararg beans: Class<*>) = SpringApplicationBuilder(Application::class.java, *beans)
    .properties("spring.sql.init.schema-locations=classpath:dev/fencing/runtime/schema/h2.sql,classpath:db/migration/*.sql")
    .run()

private fun sendAll(label: String, store: Class<*>) = start(store).use { application ->
    val jdbc = application.getBean(JdbcTemplate::class.java)
    jdbc.update("INSERT INTO invoice SELECT x, 0 FROM SYSTEM_RANGE(1, 5)")
    val thrown = runCatching { application.getBean(Billing::class.java).sendAll() }.exceptionOrNull()
    Thread.interrupted()
    val sent = jdbc.queryForObject("SELECT sum(sent) FROM invoice", Long::class.java)
    println("$label job sent $sent, and threw ${thrown?.javaClass?.simpleName}")
}

fun main() {
    sendAll("A healthy", InvoiceStore::class.java)
    sendAll("A superseded", InterruptedStore::class.java)
    val refused = runCatching { start(InvoiceStore::class.java, Suspending::class.java).close() }.exceptionOrNull()
    println("Startup failed with: " + generateSequence(refused) { it.cause }.lastOrNull()?.message)
}
