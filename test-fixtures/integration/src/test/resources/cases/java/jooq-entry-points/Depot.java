package example;

import static org.jooq.impl.DSL.field;
import static org.jooq.impl.DSL.name;
import static org.jooq.impl.DSL.selectOne;
import static org.jooq.impl.DSL.table;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import org.jooq.CommonTableExpression;
import org.jooq.DSLContext;
import org.jooq.Query;
import org.jooq.WithStep;
import org.jooq.impl.DSL;

class Depot {
    DSLContext db;

    void afterWith(CommonTableExpression<?> lost) {
        // expect: UnfencedWrite
        db.with("a").as(selectOne()).update(table("parcel")).set(field("x"), 1).execute();

        // expect: UnfencedWrite
        db.withRecursive("a", "n").as(selectOne()).with(lost).delete(table("parcel")).execute();

        // expect: UnfencedWrite
        WithStep started = db.with(lost);
        started.mergeInto(table("parcel"));

        // expect: UnfencedWrite
        db.execute(DSL.with(lost).delete(table("parcel")));

        // expect: UnfencedWrite
        db.with(name("gone").as(db.delete(table("parcel")).returningResult(field("id")))).selectOne().fetch();

        // expect: none
        db.with(lost).selectFrom(table("parcel")).fetch();
    }

    // expect: none
    @FencedWrite("parcel")
    boolean fenced(CommonTableExpression<?> lost, @FencingEpoch long epoch) {
        return db.with(lost)
                        .update(table("parcel"))
                        .set(field("writer_epoch", Long.class), epoch)
                        .where(field("writer_epoch", Long.class).lt(epoch))
                        .execute()
                == 1;
    }

    void others(String sql) {
        // expect: UnfencedWrite
        db.batched(batched -> batched.dsl().delete(table("parcel")).execute());

        // expect: UnfencedWrite
        db.batch("DELETE FROM note", "DELETE FROM parcel").execute();

        // expect: UnfencedWrite
        db.batch(db.delete(table("note")), db.delete(table("parcel"))).execute();

        // expect: UnverifiableSql
        db.batch(sql).execute();

        // expect: UnverifiableSql
        db.execute(DSL.query(sql));

        // expect: UnverifiableWrite
        db.alterTable("parcel").dropColumn("writer_epoch").execute();

        // expect: UnverifiableWrite
        db.dropTable(table("parcel")).execute();

        // expect: none
        db.dropTable(table("note")).execute();
        db.createIndex("by_id").on(table("parcel"), field("id")).execute();
        db.fetchCount(table("parcel"));
    }

    void rendered(Query any) {
        // expect: none
        db.fetch(db.selectFrom(table("parcel")).where(field("id").gt(1)).getSQL());
        var count = DSL.selectCount().from(table("parcel"));
        String sql = db.render(count);
        db.resultQuery(sql).fetch();
        org.jooq.Select<org.jooq.Record1<Integer>> one = selectOne();
        db.resultQuery(db.renderInlined(one.unionAll(selectOne()))).fetch();
        db.fetch("EXPLAIN " + db.renderInlined(selectOne()));

        // expect: UnverifiableSql
        db.execute(db.renderInlined(any));

        // expect: UnverifiableSql
        db.execute(db.select(field("script")).from(table("task")).fetchOne(0).toString());
    }
}
