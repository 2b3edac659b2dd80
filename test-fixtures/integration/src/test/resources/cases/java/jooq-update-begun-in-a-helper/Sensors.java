package com.example.fleet;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import org.jooq.DSLContext;
import org.jooq.DeleteConditionStep;
import org.jooq.Field;
import org.jooq.UpdateSetMoreStep;
import org.jooq.impl.DSL;

record Sensors(DSLContext sql) {

    private static final Field<Long> EPOCH = DSL.field("writer_epoch", Long.class);
    private static final Field<Long> ID = DSL.field("id", Long.class);

    // expect: none
    private UpdateSetMoreStep<?> stamped(long epoch) {
        return sql.update(DSL.table("device")).set(EPOCH, epoch);
    }

    // expect: none
    private DeleteConditionStep<?> older(long epoch) {
        return sql.deleteFrom(DSL.table("device")).where(EPOCH.lt(epoch));
    }

    // expect: none
    @FencedWrite("device")
    int inAVariable(long id, @FencingEpoch long epoch) {
        var update = stamped(epoch);
        return update.where(ID.eq(id).and(EPOCH.lt(epoch))).execute();
    }

    // expect: none
    @FencedWrite("device")
    int narrowed(long id, @FencingEpoch long epoch) {
        return older(epoch).and(ID.eq(id)).execute();
    }

    // expect: MissingEpochPredicate
    @FencedWrite("device")
    int withoutThePredicate(long id, @FencingEpoch long epoch) {
        return stamped(epoch).where(ID.eq(id)).execute();
    }

    // expect: MissingEpochPredicate
    @FencedWrite("device")
    int widened(long id, @FencingEpoch long epoch) {
        return older(epoch).or(ID.eq(id)).execute();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("device")
    int forged(long id, @FencingEpoch long epoch) {
        return older(99).and(ID.eq(id)).execute();
    }

    // expect: FencedResultIgnored
    @FencedWrite("device")
    void untested(@FencingEpoch long epoch) {
        older(epoch).execute();
    }

    // expect: MissingEpochPredicate
    private DeleteConditionStep<?> whole(long id) {
        return sql.deleteFrom(DSL.table("device")).where(ID.eq(id));
    }

    @FencedWrite("device")
    int executedUnchanged(long id, @FencingEpoch long epoch) {
        return whole(id).execute();
    }
}
