// Exposed's DSL and entities.
package post

import dev.fencing.annotations.*
import org.jetbrains.exposed.dao.*
import org.jetbrains.exposed.dao.id.*
import org.jetbrains.exposed.sql.*
import org.jetbrains.exposed.sql.SqlExpressionBuilder.eq
import org.jetbrains.exposed.sql.transactions.transaction
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service

object NoteRows : LongIdTable("note") { val parcel = reference("parcel", ParcelRows) }

class NoteRow(id: EntityID<Long>) : LongEntity(id) {
    companion object : LongEntityClass<NoteRow>(NoteRows)
    var parcel by ParcelRow referencedOn NoteRows.parcel
    var tagged by ParcelRow via Tags
}

@FencedTable("tags", fence = Fence.TRANSACTION)
object Tags : Table() {
    val note = reference("note", NoteRows)
    val parcel = reference("parcel", ParcelRows)
}

object VoucherTable : Table() { val code = text("code") }

object TariffRows : Table("tariff") { val epoch = long("writer_epoch") }

@Service class RowStore { fun clear() = transaction { ParcelRows.deleteAll() } }

@Service class BadDslAnyTable {
    @Scheduled(fixedDelay = 1) fun run() { clear(ParcelRows) }
    private fun clear(table: Table) = table.deleteAll()
}

@Service class BadDslInsert {
    @Scheduled(fixedDelay = 1) fun run() {
        transaction { ParcelRows.insert { it[attempts] = 1 } }
    }
}

@Service class BadDslInsertId {
    @Scheduled(fixedDelay = 1) fun run() {
        ParcelRows.insertAndGetId { it[attempts] = 1 }
    }
}

@Service class BadDslBatch {
    @Scheduled(fixedDelay = 1) fun run() {
        ParcelRows.batchInsert(listOf(1)) { this[ParcelRows.attempts] = it }
    }
}

@Service class BadDslUpsert {
    @Scheduled(fixedDelay = 1) fun run() {
        ParcelRows.upsert { it[attempts] = 1 }
    }
}

@Service class BadDslReplace {
    @Scheduled(fixedDelay = 1) fun run() {
        ParcelRows.replace { it[attempts] = 1 }
    }
}

@Service class BadDslDelete {
    @Scheduled(fixedDelay = 1) fun run() {
        ParcelRows.deleteWhere { attempts eq 1 }
    }
}

@Service class BadDslReturning {
    @Scheduled(fixedDelay = 1) fun run() {
        ParcelRows.deleteReturning().toList()
    }
}

@Service class BadDslJoin {
    @Scheduled(fixedDelay = 1) fun run() {
        (NoteRows innerJoin ParcelRows).update { it[ParcelRows.attempts] = 1 }
    }
}

@Service class BadDslDefaultName {
    @Scheduled(fixedDelay = 1) fun run() {
        VoucherTable.deleteAll()
    }
}

@Service class BadDslAnnotated {
    @Scheduled(fixedDelay = 1) fun run() {
        Tags.deleteAll()
    }
}

@Service class BadDslList {
    @Scheduled(fixedDelay = 1) fun run() {
        listOf(NoteRows, ParcelRows).forEach { it.deleteAll() }
    }
}

@Service class BadDslDrop {
    @Scheduled(fixedDelay = 1) fun run() {
        SchemaUtils.drop(NoteRows, ParcelRows)
    }
}

@Service class BadDslText {
    @Scheduled(fixedDelay = 1) fun run() {
        transaction { exec("DELETE FROM parcel") }
    }
}

@Service class BadDslStore(private val store: RowStore) {
    @Scheduled(fixedDelay = 1) fun run() {
        store.clear()
    }
}

@Service class BadDslOtherThread {
    @Scheduled(fixedDelay = 1) @FencedJob("BadDslOtherThread", transactions = FencedJob.Transactions.ONE) fun run() {
        kotlin.concurrent.thread { transaction { ParcelRows.deleteAll() } }
    }
}

@Service class BadEntityNew {
    @Scheduled(fixedDelay = 1) fun run() {
        ParcelRow.new { }
    }
}

@Service class BadEntityDelete {
    @Scheduled(fixedDelay = 1) fun run() {
        ParcelRow.findById(1)?.delete()
    }
}

@Service class BadEntityUpdate {
    @Scheduled(fixedDelay = 1) fun run() {
        ParcelRow.findByIdAndUpdate(1) { it.attempts = 2 }
    }
}

@Service class BadEntityLink {
    @Scheduled(fixedDelay = 1) fun run() {
        NoteRow[1].tagged = SizedCollection(listOf())
    }
}

@Service class GoodDslRead {
    @Scheduled(fixedDelay = 1) fun run() {
        transaction { ParcelRows.selectAll().where { ParcelRows.attempts eq 1 }.forUpdate().forEach { println(it[ParcelRows.attempts]) } }
        println(ParcelRow.find { ParcelRows.attempts eq 1 }.sumOf { it.attempts })
    }
}

@Service class GoodDslOtherTable {
    @Scheduled(fixedDelay = 1) fun run() {
        NoteRows.insert(ParcelRows.select(ParcelRows.id))
        NoteRows.update { it[parcel] = ParcelRow[1].id }
        NoteRow.new { parcel = ParcelRow[1] }.delete()
    }
}

@Service class GoodDslInJob(private val store: RowStore) {
    @Scheduled(fixedDelay = 1) @FencedJob("GoodDslInJob", transactions = FencedJob.Transactions.ONE) fun run() {
        transaction { ParcelRows.update { it[attempts] = 1 }; ParcelRow.new { attempts = 1 }.delete() }
        transaction { exec("DELETE FROM parcel") }
        store.clear()
    }
}

@Service class BadDslEpoch {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(TariffRows.update({ TariffRows.epoch less e }) { it[epoch] = e } == 1)
    }
}
