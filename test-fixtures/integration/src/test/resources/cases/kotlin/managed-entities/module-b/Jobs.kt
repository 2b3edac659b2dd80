package shop

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.NonJobWriter
import dev.fencing.runtime.FencedTransaction
import dev.fencing.runtime.NamedLeases
import dev.fencing.runtime.spring.FencedJobs
import dev.fencing.runtime.spring.FencedTransactions
import dev.fencing.runtime.spring.LockedLoad
import jakarta.persistence.EntityManager
import java.time.Duration
import java.util.concurrent.CompletableFuture
import java.util.concurrent.ExecutorService
import javax.sql.DataSource
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Async
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Propagation
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.support.TransactionTemplate

class Jobs(
    private val jobs: FencedJobs,
    private val transactions: FencedTransactions,
    private val products: Products,
    private val stocks: Stocks,
    private val bundles: Bundles,
    private val locked: LockedLoad<Stock>,
    private val em: EntityManager,
    private val jdbc: JdbcTemplate,
    private val template: TransactionTemplate,
    private val executor: ExecutorService,
    private val pricing: Pricing,
    private val admin: Admin,
    private val facade: Facade,
    private val runner: Runner,
    private val steps: Steps,
) {
    private lateinit var leases: NamedLeases

    @Scheduled(fixedRate = 1)
    fun accepted() {
        jobs.runIfFree<Exception>("a") { tx ->
            products.findAll().forEach(Product::retire)
            products.findAll().forEach(products::save)
            products.findAll().forEach(::sell)
            repeat(9) { em.persist(Product()) }
            template.executeWithoutResult { products.deleteAll() }
            products.reset()
            products.deleteByName("a")
            bundles.deleteAll()
            pricing.reprice(tx)
            steps.retire()
            admin.count()
            sql()
            shared()
        }
        jobs.runIfFree<Exception>("b", ::count)
        leases.runIfFree("c", "worker", Duration.ofMinutes(1)) { execution -> transactions.runInTransaction<Exception>(execution) { products.deleteAll() } }
        runner.fenced { products.deleteAll() }
    }

    private fun sell(product: Product) {
        product.sold++
        products.save(product)
    }

    @FencedWrite("product")
    fun sql() {
        jdbc.update("DELETE FROM product")
        em.createQuery("update Product p set p.sold = 0").executeUpdate()
    }

    // expect: none
    private fun shared() = products.getReferenceById(1L).retire()

    private fun count(tx: FencedTransaction) {
        val stock = locked.find(tx, 1L).orElseThrow()
        stock.take()
        stocks.save(stock)
        store(stock)
        locked.find(tx, 2L).ifPresent(stocks::delete)
        em.persist(Stock())

        // expect: UnfencedWrite
        stock.reserve?.take()

        // expect: UnfencedWrite
        stock.writerEpoch = 0

        // expect: UnfencedWrite
        stocks.getReferenceById(1L).take()

        // expect: UnfencedWrite
        store(stocks.getReferenceById(1L))

        // expect: UnfencedWrite
        stocks.deleteById(1L)

        // expect: UnfencedWrite
        stocks.save(Stock())
    }

    private fun store(stock: Stock) { stocks.save(stock) }

    fun leaving(pool: DataSource) {
        // expect: UnfencedWrite
        shared()

        // expect: UnfencedWrite
        steps.retire()

        // expect: UnfencedWrite
        sql()

        jobs.runIfFree<Exception>("a") { tx ->
            steps.async()
            steps.separate()
            steps.unmarked()
            steps.scheduled()

            // expect: UnfencedWrite
            executor.submit { products.deleteAll() }

            // expect: UnfencedWrite
            CompletableFuture.runAsync(steps::retire)

            // expect: UnfencedWrite
            object : Thread() { override fun run() { pricing.reprice(tx) } }.start()

            // expect: UnfencedWrite
            products.findAll().parallelStream().forEach(Product::retire)

            // expect: UnfencedWrite
            runner.later { products.deleteAll() }

            // expect: none
            admin.rename(1)

            // expect: none
            facade.tidy()

            // expect: none
            admin.reset()
        }

        // expect: UnfencedWrite
        leases.runIfFree("b", "worker", Duration.ofMinutes(1)) { products.getReferenceById(1L).retire() }

        // expect: UnfencedWrite
        leases.runIfFree("c", "worker", Duration.ofMinutes(1)) { execution -> execution.runInTransaction<Exception>(pool) { pricing.reprice(it) } }
    }

    @Scheduled(fixedRate = 1)
    fun unwrapped() {
        // expect: UnfencedWrite
        facade.tidy()
    }
}

@Service
class Steps(private val products: Products) {

    @FencedWrite("product")
    @Transactional
    fun retire() = products.findAll().forEach(Product::retire)

    // expect: UnfencedWrite
    @FencedWrite("product") @Async fun async() = products.deleteAll()

    // expect: none
    @FencedWrite("product") @Transactional(propagation = Propagation.REQUIRES_NEW) fun separate() = retire()

    // expect: UnfencedWrite
    @FencedWrite("product") @Scheduled(fixedRate = 1) fun scheduled() = products.deleteAll()

    // expect: UnknownEntryPoint
    @FencedWrite("product") fun neverCalled() = products.deleteAll()

    // expect: none
    fun unmarked() = products.deleteAll()
}

@NonJobWriter(tables = ["product"], reason = "the web UI")
class Web(private val steps: Steps, private val jobs: Jobs) {

    fun edit(product: Product, stock: Stock) {
        product.retire()
        steps.retire()
        jobs.accepted()

        // expect: UnfencedWrite
        stock.take()
    }
}
