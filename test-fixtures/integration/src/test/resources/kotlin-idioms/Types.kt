// Types and calls that the bytecode does not spell out.
package post

import dev.fencing.annotations.*
import jakarta.persistence.EntityManager
import org.springframework.data.jdbc.core.JdbcAggregateTemplate
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.core.query
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service

fun flag() = System.nanoTime() > 0

interface Sweeper {
    val parcels: Parcels
    fun sweep() = drop()
    private fun drop() = parcels.deleteAll()
}

interface Handling<T> { fun take(command: T) }

@Service class LeasedHandling(private val parcels: Parcels) : Handling<ParcelId> {
    @FencedJob("handling-#{#p0}", transactions = FencedJob.Transactions.ONE, ifTaken = FencedJob.IfTaken.SKIP) override fun take(command: ParcelId) = parcels.deleteById(command.value)
}

@Service class GoodSweep(private val sweeper: Sweeper) { @FencedJob("sweep", transactions = FencedJob.Transactions.ONE) fun run() = sweeper.sweep() }

@Service class BadLazyWrite(private val parcels: Parcels) {
    private val cleared by lazy { parcels.deleteAll(); true }
    @Scheduled(fixedDelay = 1) fun run() = println(cleared)
}

@Service class BadPrivateInInterface(private val sweeper: Sweeper) {
    @Scheduled(fixedDelay = 1) fun run() {
        sweeper.sweep()
    }
}

@Service class GoodJobBehindBridge(private val leased: Handling<ParcelId>) {
    @Scheduled(fixedDelay = 1) fun run() {
        leased.take(ParcelId(1))
    }
}

@Service class BadFiltered(private val template: JdbcAggregateTemplate, private val vouchers: Vouchers) {
    @Scheduled(fixedDelay = 1) fun run() {
        template.updateAll(vouchers.findAll().filter { it.expired })
    }
}

@Service class BadFlatMapped(private val template: JdbcAggregateTemplate) {
    @Scheduled(fixedDelay = 1) fun run() {
        template.insertAll((1..2).flatMap { listOf(Voucher(code = "a")) })
    }
}

@Service class BadChunked(private val template: JdbcAggregateTemplate) {
    @Scheduled(fixedDelay = 1) fun run() {
        (1..9).mapNotNull { Voucher(code = "a").takeIf { flag() } }.chunked(3).forEach { template.insertAll(it) }
    }
}

@Service class BadGrouped(private val template: JdbcAggregateTemplate, private val vouchers: Vouchers) {
    @Scheduled(fixedDelay = 1) fun run() {
        vouchers.findAll().groupBy { it.code }.forEach { (_, group) -> template.updateAll(group) }
    }
}

@Service class BadAssociated(private val template: JdbcAggregateTemplate, private val vouchers: Vouchers) {
    @Scheduled(fixedDelay = 1) fun run() {
        template.updateAll(vouchers.findAll().associateBy { it.code }.values)
    }
}

@Service class BadPartitioned(private val template: JdbcAggregateTemplate, private val vouchers: Vouchers) {
    @Scheduled(fixedDelay = 1) fun run() {
        val (old, _) = vouchers.findAll().partition { it.expired }
        template.updateAll(old)
    }
}

@Service class BadBuiltList(private val template: JdbcAggregateTemplate) {
    @Scheduled(fixedDelay = 1) fun run() {
        template.insertAll(buildList { add(Voucher(code = "a")) })
    }
}

@Service class BadSorted(private val template: JdbcAggregateTemplate, private val vouchers: Vouchers) {
    @Scheduled(fixedDelay = 1) fun run() {
        template.updateAll(vouchers.findAll().map { it.copy(expired = true) }.sortedBy { it.code }.take(3))
    }
}

@Service class BadChosenList(private val template: JdbcAggregateTemplate) {
    @Scheduled(fixedDelay = 1) fun run() {
        template.insertAll(if (flag()) emptyList() else listOf(Voucher(code = "a")))
    }
}

@Service class BadMixedList(private val entities: EntityManager) {
    @Scheduled(fixedDelay = 1) fun run() {
        val all = mutableListOf<Any>()
        all.add(Note())
        all.add(Parcel())
        all.forEach { entities.persist(it) }
    }
}

@Service class BadChosenEntity(private val entities: EntityManager) {
    @Scheduled(fixedDelay = 1) fun run() {
        entities.persist(if (flag()) Note() else Parcel())
    }
}

@Service class BadWhen(private val dry: DryRunCleaner, private val real: RealCleaner) {
    @Scheduled(fixedDelay = 1) fun run() {
        (when { flag() -> dry; !flag() -> dry; else -> real }).clean()
    }
}

@Service class BadTry(private val dry: DryRunCleaner, private val real: RealCleaner) {
    @Scheduled(fixedDelay = 1) fun run() {
        (try { flag(); dry } catch (e: Exception) { real }).clean()
    }
}

@Service class BadElvis(private val dry: DryRunCleaner, private val real: RealCleaner) {
    @Scheduled(fixedDelay = 1) fun run() {
        (dry.takeIf { flag() } ?: real).clean()
    }
}

@Service class BadReassigned(private val dry: DryRunCleaner, private val real: RealCleaner) {
    @Scheduled(fixedDelay = 1) fun run() {
        var cleaner: Cleaner = dry
        if (flag()) cleaner = real
        cleaner.clean()
    }
}

@Service class BadGuard(private val parcels: Parcels) {
    @Scheduled(fixedDelay = 1) fun run() {
        when (val x: Any = listOf(1, "").random()) { is Int if x > 1 -> println(); is String -> println(); is Int -> parcels.deleteAll() }
    }
}

@Service class BadPairs(private val parcels: Parcels, private val notes: Notes) {
    @Scheduled(fixedDelay = 1) fun run() {
        listOf(notes to 1, parcels to 2).forEach { (repository, _) -> repository.deleteAll() }
    }
}

@Service class BadMapOfRepositories(private val parcels: Parcels, private val notes: Notes) {
    @Scheduled(fixedDelay = 1) fun run() {
        mapOf("a" to notes, "b" to parcels).getValue("b").deleteAll()
    }
}

@Service class GoodMappedNotes(private val template: JdbcAggregateTemplate) {
    @Scheduled(fixedDelay = 1) fun run() {
        template.insertAll((1..9).map { Note() }.filter { flag() })
    }
}

@Service class GoodChosenNotes(private val template: JdbcAggregateTemplate) {
    @Scheduled(fixedDelay = 1) fun run() {
        template.insertAll(if (flag()) emptyList() else listOf(Note()))
    }
}

@Service class GoodChunkedNotes(private val template: JdbcAggregateTemplate) {
    @Scheduled(fixedDelay = 1) fun run() {
        (1..9).map { Note() }.chunked(3).forEach { template.insertAll(it) }
    }
}

@Service class GoodAssociatedNotes(private val notes: Notes, private val template: JdbcAggregateTemplate) {
    @Scheduled(fixedDelay = 1) fun run() {
        template.updateAll(notes.findAll().associateBy { it.id }.values)
    }
}

@Service class GoodChosenInJob(private val parcels: Parcels, private val notes: Notes, private val template: JdbcAggregateTemplate) {
    @Scheduled(fixedDelay = 1) @FencedJob("GoodChosenInJob", transactions = FencedJob.Transactions.ONE) fun run() {
        (if (flag()) notes else parcels).deleteAll()
        template.insertAll((1..9).map { Voucher(code = "a") })
    }
}

@Service class GoodGroupedInJob(private val template: JdbcAggregateTemplate, private val vouchers: Vouchers) {
    @Scheduled(fixedDelay = 1) @FencedJob(value = "GoodGroupedInJob", transactions = FencedJob.Transactions.ONE) fun run() {
        vouchers.findAll().groupBy { it.code }.forEach { (_, group) -> template.updateAll(group) }
    }
}

@Service class GoodQueryCallback(private val parcels: Parcels, private val jdbc: JdbcTemplate) {
    @Scheduled(fixedDelay = 1) @FencedJob("GoodQueryCallback", transactions = FencedJob.Transactions.ONE) fun run() {
        jdbc.query("SELECT id FROM note WHERE id > ?", 1) { rows, _ -> parcels.deleteById(rows.getLong(1)) }
    }
}

@Service class BadQueryCallback(private val parcels: Parcels, private val jdbc: JdbcTemplate) {
    @Scheduled(fixedDelay = 1) fun run() {
        jdbc.query("SELECT id FROM note WHERE id > ?", 1) { rows, _ -> parcels.deleteById(rows.getLong(1)) }
    }
}

interface OtherNotes : org.springframework.data.jpa.repository.JpaRepository<Note, Long>

@Service class BadServiceList(val dry: DryRunCleaner, val real: RealCleaner) {
    @Scheduled(fixedDelay = 1) fun run() {
        listOf(dry, real).forEach { it.clean() }
    }
}

@Service class BadJoinedLists(val dry: DryRunCleaner, val real: RealCleaner) {
    @Scheduled(fixedDelay = 1) fun run() {
        (listOf(dry) + real).forEach { it.clean() }
    }
}

@Service class BadGrownList(val dry: DryRunCleaner, val real: RealCleaner) {
    @Scheduled(fixedDelay = 1) fun run() {
        mutableListOf<Cleaner>(dry).apply { add(real) }.forEach { it.clean() }
    }
}

@Service class GoodChosenRepository(val notes: Notes, val others: OtherNotes) {
    @Scheduled(fixedDelay = 1) fun run() {
        (if (flag()) notes else others).deleteAll(); listOf(notes, others).forEach { it.deleteAll() }
    }
}

@Service class GoodGroupedNotes(val notes: Notes, val template: JdbcAggregateTemplate) {
    @Scheduled(fixedDelay = 1) fun run() {
        notes.findAll().groupBy { it.text }.forEach { (_, group) -> template.updateAll(group) }
    }
}

@Service class BadFallback(val dry: DryRunCleaner, val real: RealCleaner) {
    @Scheduled(fixedDelay = 1) fun run() = mapOf<Int, Cleaner>(1 to dry).getOrDefault(2, real).clean()
}
