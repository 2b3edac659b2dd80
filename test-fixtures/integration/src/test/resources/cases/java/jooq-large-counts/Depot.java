package example;

import static org.jooq.impl.DSL.field;
import static org.jooq.impl.DSL.table;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import org.jooq.DSLContext;

class Depot {
    DSLContext db;

    void unfenced(String sql) {
        // expect: UnfencedWrite
        db.executeLarge("DELETE FROM parcel");

        // expect: UnfencedWrite
        db.executeLarge(db.delete(table("parcel")));

        // expect: UnfencedWrite
        db.delete(table("parcel")).executeLarge();

        // expect: UnfencedWrite
        db.delete(table("parcel")).executeLargeAsync();

        // expect: UnfencedWrite
        db.query("DELETE FROM parcel").largePublisher();

        // expect: UnverifiableSql
        db.executeLarge(sql);

        // expect: none
        db.executeLarge("DELETE FROM note");
    }

    // expect: none
    @FencedWrite("parcel")
    boolean fencedText(@FencingEpoch long epoch) {
        return db.executeLarge("DELETE FROM parcel WHERE writer_epoch < ?", epoch) == 1;
    }

    @FencedWrite("parcel")
    boolean wrongValue(long other, @FencingEpoch long epoch) {
        // expect: EpochNotFromClaim
        return db.executeLarge("DELETE FROM parcel WHERE writer_epoch < ?", other) == 1;
    }

    // expect: none
    @FencedWrite("parcel")
    boolean fencedBuilder(@FencingEpoch long epoch) {
        return db.delete(table("parcel")).where(field("writer_epoch", Long.class).lt(epoch)).executeLarge() == 1;
    }

    @FencedWrite("parcel")
    boolean wrongColumn(@FencingEpoch long epoch) {
        // expect: MissingEpochPredicate
        return db.delete(table("parcel")).where(field("id", Long.class).lt(epoch)).executeLarge() == 1;
    }
}
