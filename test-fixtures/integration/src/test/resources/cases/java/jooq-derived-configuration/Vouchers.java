package com.example.coupons;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencedTransaction;
import javax.sql.DataSource;
import org.jooq.Configuration;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.conf.Settings;
import org.jooq.impl.DSL;
import org.jooq.impl.DefaultConfiguration;
import org.jooq.impl.DefaultConnectionProvider;

record Vouchers(DSLContext sql, Configuration shared, DataSource pool) {

    // expect: none
    @FencedWrite("coupon")
    void fromAContext(FencedTransaction tx) {
        DSLContext own = sql.configuration().derive(tx.connection()).derive(new Settings().withRenderSchema(false)).dsl();
        own.deleteFrom(DSL.table("coupon")).execute();
    }

    // expect: none
    @FencedWrite("coupon")
    void fromAProvider(FencedTransaction tx) {
        shared.derive(new DefaultConnectionProvider(tx.connection())).dsl().deleteFrom(DSL.table("coupon")).execute();
    }

    // expect: none
    @FencedWrite("coupon")
    void fromANewConfiguration(FencedTransaction tx) {
        DSL.using(new DefaultConfiguration().set(tx.connection()).set(SQLDialect.H2)).deleteFrom(DSL.table("coupon")).execute();
    }

    // expect: UnfencedWrite
    @FencedWrite("coupon")
    void backOnThePool(FencedTransaction tx) {
        DSL.using(tx.connection()).configuration().derive(pool).dsl().deleteFrom(DSL.table("coupon")).execute();
    }

    // expect: UnfencedWrite
    @FencedWrite("coupon")
    void sharedWithOtherThreads(FencedTransaction tx) {
        DSL.using(shared.set(tx.connection())).deleteFrom(DSL.table("coupon")).execute();
    }
}
