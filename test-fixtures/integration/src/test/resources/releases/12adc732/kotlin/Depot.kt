package depot

import dev.fencing.annotations.*
import org.jooq.DSLContext
import org.jooq.impl.*
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service

@JvmInline value class Count(val rows: Int)

@FencedTable("crate", fence = Fence.TRANSACTION)
open class Crate : TableImpl<org.jooq.Record>(DSL.name("crate")) {
    val AGE = createField(DSL.name("age"), SQLDataType.BIGINT, this, "")
}

@FencedTable("seat")
open class Seat : TableImpl<org.jooq.Record>(DSL.name("seat")) {
    val WRITER_EPOCH = createField(DSL.name("writer_epoch"), SQLDataType.BIGINT, this, "")
}

val CRATE = Crate()
val SEAT = Seat()

@Service
class Depot(private val sql: DSLContext) {
    @Scheduled(fixedDelay = 1)
    fun age() = sql.update(CRATE).set(CRATE.AGE, 1).where(CRATE.AGE.eq(0)).execute()

    @FencedWrite("seat")
    fun stamp(@FencingEpoch epoch: Long) = sql.update(SEAT).set(SEAT.WRITER_EPOCH, epoch).execute()
}
