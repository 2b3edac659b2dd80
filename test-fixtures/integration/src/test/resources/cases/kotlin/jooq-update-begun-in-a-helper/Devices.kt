package com.example.fleet

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import org.jooq.DSLContext
import org.jooq.impl.DSL

class Devices(private val sql: DSLContext) {

    // expect: none
    @FencedWrite("device")
    fun upgrade(id: Long, firmware: String, @FencingEpoch epoch: Long): Boolean =
        stamped(epoch)
            .set(DSL.field("firmware", String::class.java), firmware)
            .where(DSL.field("id", Long::class.java).eq(id))
            .and(EPOCH.lt(epoch))
            .execute() == 1

    // expect: none
    private fun stamped(@FencingEpoch epoch: Long) = sql.update(DSL.table("device")).set(EPOCH, epoch)

    companion object {
        private val EPOCH = DSL.field("writer_epoch", Long::class.java)
    }
}
