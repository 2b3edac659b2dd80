package example

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import org.jooq.CommonTableExpression
import org.jooq.DSLContext
import org.jooq.Query
import org.jooq.impl.DSL
import org.jooq.impl.DSL.field
import org.jooq.impl.DSL.name
import org.jooq.impl.DSL.selectOne
import org.jooq.impl.DSL.table

class Depot(private val db: DSLContext) {

    fun afterWith(lost: CommonTableExpression<*>) {
        // expect: UnfencedWrite
        db.with("a").`as`(selectOne()).update(table("parcel")).set(field("x"), 1).execute()

        // expect: UnfencedWrite
        db.withRecursive("a", "n").`as`(selectOne()).with(lost).delete(table("parcel")).execute()

        // expect: UnfencedWrite
        val started = db.with(lost)
        started.mergeInto(table("parcel"))

        // expect: UnfencedWrite
        db.execute(DSL.with(lost).delete(table("parcel")))

        // expect: UnfencedWrite
        db.with(name("gone").`as`(db.delete(table("parcel")).returningResult(field("id")))).selectOne().fetch()

        // expect: none
        db.with(lost).selectFrom(table("parcel")).fetch()
    }

    // expect: none
    @FencedWrite("parcel")
    fun fenced(lost: CommonTableExpression<*>, @FencingEpoch epoch: Long): Boolean =
        db.with(lost)
            .update(table("parcel"))
            .set(field("writer_epoch", Long::class.java), epoch)
            .where(field("writer_epoch", Long::class.java).lt(epoch))
            .execute() == 1

    fun others(sql: String) {
        // expect: UnfencedWrite
        db.batched { it.dsl().delete(table("parcel")).execute() }

        // expect: UnfencedWrite
        db.batch("DELETE FROM note", "DELETE FROM parcel").execute()

        // expect: UnfencedWrite
        db.batch(db.delete(table("note")), db.delete(table("parcel"))).execute()

        // expect: UnverifiableSql
        db.batch(sql).execute()

        // expect: UnverifiableSql
        db.execute(DSL.query(sql))

        // expect: UnverifiableWrite
        db.alterTable("parcel").dropColumn("writer_epoch").execute()

        // expect: UnverifiableWrite
        db.dropTable(table("parcel")).execute()

        // expect: none
        with(db) {
            dropTable(table("note")).execute()
            createIndex("by_id").on(table("parcel"), field("id")).execute()
            fetchCount(table("parcel"))
        }
    }

    fun rendered(any: Query) {
        // expect: none
        db.fetch(db.selectFrom(table("parcel")).where(field("id").gt(1)).sql)
        val count = DSL.selectCount().from(table("parcel"))
        val sql = db.render(count)
        db.resultQuery(sql).fetch()
        val one: org.jooq.Select<org.jooq.Record1<Int>> = selectOne()
        db.resultQuery(db.renderInlined(one.unionAll(selectOne()))).fetch()
        db.fetch("EXPLAIN ${db.renderInlined(selectOne())}")

        // expect: UnverifiableSql
        db.execute(db.renderInlined(any))

        // expect: UnverifiableSql
        db.execute(db.select(field("script")).from(table("task")).fetchOne(0).toString())
    }
}
