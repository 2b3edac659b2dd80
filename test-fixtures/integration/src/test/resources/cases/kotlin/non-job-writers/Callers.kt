package ledger

import dev.fencing.annotations.FencedHandler
import dev.fencing.annotations.NonJobWriter
import dev.fencing.runtime.Claim
import dev.fencing.runtime.LeaseKeeper
import org.apache.ibatis.annotations.Update
import org.springframework.jdbc.core.JdbcTemplate

class Callers(private val admin: Admin, private val jdbc: JdbcTemplate) {

    // expect: UnknownEntryPoint
    fun request() = admin.edit("a")

    @FencedHandler
    fun handle() {
        admin.count()

        // expect: UnfencedWrite
        admin.edit("a")
    }

    fun work(keeper: LeaseKeeper, claim: Claim) {
        // expect: UnfencedWrite
        keeper.run(claim) { reprice() }
    }

    @NonJobWriter(tables = ["prices"], reason = "the price form")
    fun reprice() {
        jdbc.update("UPDATE prices SET cents = 0")
    }

    // expect: InvalidAllowance
    @NonJobWriter(tables = ["prices"], reason = " ")
    fun noReason() {}

    // expect: InvalidAllowance
    @NonJobWriter(tables = ["orders"], reason = "not a protected table")
    fun otherTable() {}

    @NonJobWriter(tables = ["prices"], reason = "the price form")
    interface Mapper {
        @Update("UPDATE prices SET cents = #{cents}")
        fun set(cents: Int)

        // expect: UnfencedWrite
        @Update("UPDATE prices SET \${column} = 0")
        fun clear(column: String)
    }
}
