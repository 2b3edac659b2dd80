package shop

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.NonJobWriter
import dev.fencing.runtime.FencedTransaction
import dev.fencing.runtime.spring.FencedJobs
import kotlin.concurrent.thread

@NonJobWriter(tables = ["product", "stock"], reason = "the admin UI")
class Admin(private val products: Products, private val stocks: Stocks) {

    fun rename(id: Long) { products.getReferenceById(id).name = "a" }
    fun correct(stock: Stock) { stocks.save(stock.apply { take() }) }
    fun reset() { products.reset() }
    fun count() = products.count()
}

class Facade(private val admin: Admin) {

    // expect: UnknownEntryPoint
    fun tidy() = admin.rename(1)
}

class Pricing(private val products: Products) {

    @FencedWrite("product")
    fun reprice(tx: FencedTransaction): Int {
        products.findAll().forEach { it.price.add(1) }
        products.save(Product())
        return 1
    }
}

class Runner(private val jobs: FencedJobs) {

    fun fenced(work: () -> Unit) { jobs.runIfFree<Exception>("job") { work() } }
    fun later(work: () -> Unit) { thread(block = work) }
}
