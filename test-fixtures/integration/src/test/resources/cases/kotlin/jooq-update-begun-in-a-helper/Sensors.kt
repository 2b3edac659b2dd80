package com.example.fleet

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import org.jooq.DSLContext
import org.jooq.impl.DSL

private val EPOCH = DSL.field("writer_epoch", Long::class.java)
private val ID = DSL.field("id", Long::class.java)

class Sensors(private val sql: DSLContext) {

    // expect: none
    private fun stamped(epoch: Long) = sql.update(DSL.table("device")).set(EPOCH, epoch)

    // expect: none
    private fun older(epoch: Long) = sql.deleteFrom(DSL.table("device")).where(EPOCH.lt(epoch))

    // expect: none
    @FencedWrite("device")
    fun inAVariable(id: Long, @FencingEpoch epoch: Long): Int {
        val update = stamped(epoch)
        return update.where(ID.eq(id).and(EPOCH.lt(epoch))).execute()
    }

    // expect: none
    @FencedWrite("device")
    fun narrowed(id: Long, @FencingEpoch epoch: Long) = older(epoch).and(ID.eq(id)).execute()

    // expect: MissingEpochPredicate
    @FencedWrite("device")
    fun withoutThePredicate(id: Long, @FencingEpoch epoch: Long) = stamped(epoch).where(ID.eq(id)).execute()

    // expect: MissingEpochPredicate
    @FencedWrite("device")
    fun widened(id: Long, @FencingEpoch epoch: Long) = older(epoch).or(ID.eq(id)).execute()

    // expect: EpochNotFromClaim
    @FencedWrite("device")
    fun forged(id: Long, @FencingEpoch epoch: Long) = older(99).and(ID.eq(id)).execute()

    // expect: FencedResultIgnored
    @FencedWrite("device")
    fun untested(@FencingEpoch epoch: Long) {
        older(epoch).execute()
    }

    // expect: MissingEpochPredicate
    private fun whole(id: Long) = sql.deleteFrom(DSL.table("device")).where(ID.eq(id))

    @FencedWrite("device")
    fun executedUnchanged(id: Long, @FencingEpoch epoch: Long) = whole(id).execute()
}
