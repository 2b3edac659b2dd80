package example

import dev.fencing.annotations.ClaimStatement
import org.jooq.DSLContext
import org.jooq.impl.DSL
import org.jooq.impl.DSL.field
import org.jooq.impl.DSL.table
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate

private const val DONE = "done"
private val ID = field("id", Long::class.java)
private val EPOCH = field("lease_epoch", Long::class.java)
private val STATUS = field("status", String::class.java)

class Constants(
    private val jdbc: JdbcTemplate,
    private val named: NamedParameterJdbcTemplate,
    private val create: DSLContext,
) {
    // expect: none
    fun purgeByName() = named.update("DELETE FROM jobs WHERE status = :status", mapOf("status" to DONE))

    // expect: UnfencedAcknowledgement
    fun purgeEither(all: Boolean) = jdbc.update("DELETE FROM jobs WHERE status = ?", if (all) "claimed" else DONE)

    // expect: UnfencedAcknowledgement
    fun purgeReplaced(other: String?): Int {
        val values = mutableMapOf<String, Any>("status" to DONE)
        other?.let { values["status"] = it }
        return named.update("DELETE FROM jobs WHERE status = :status", values)
    }

    // expect: none
    fun purgeListed() = create.deleteFrom(table("jobs")).where(STATUS.`in`(DONE, "failed")).execute()

    // expect: none
    @ClaimStatement
    fun claimNext(): Long? =
        create.update(table("jobs"))
            .set(STATUS, "claimed")
            .set(EPOCH, EPOCH + 1)
            .where(ID.`in`(DSL.select(ID).from(table("jobs")).where(STATUS.eq("pending")).limit(1).forUpdate()))
            .returningResult(EPOCH)
            .fetchOne(EPOCH)

    // expect: UnfencedClaim
    @ClaimStatement
    fun claimUnlocked(): Long? =
        create.update(table("jobs"))
            .set(STATUS, "claimed")
            .set(EPOCH, EPOCH + 1)
            .where(ID.`in`(DSL.select(ID).from(table("jobs")).where(STATUS.eq("pending")).limit(1)))
            .returningResult(EPOCH)
            .fetchOne(EPOCH)

    // expect: UnfencedClaim
    @ClaimStatement
    fun readsAfterTheCommit(id: Long): Long? {
        val rows = create.update(table("jobs"))
            .set(STATUS, "claimed")
            .set(EPOCH, EPOCH + 1)
            .where(ID.eq(id).and(STATUS.eq("pending")))
            .execute()
        return if (rows == 0) null else create.select(EPOCH).from(table("jobs")).where(ID.eq(id)).fetchOne(EPOCH)
    }
}
