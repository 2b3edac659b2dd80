package ledger;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import java.sql.*;
import org.apache.ibatis.annotations.Update;
import org.springframework.jdbc.core.JdbcTemplate;

class Callers {
    Admin admin;
    JdbcTemplate jdbc;

    void request() {
        // expect: UnknownEntryPoint
        admin.edit("a");
    }

    @FencedHandler
    void handle() {
        admin.count();

        // expect: UnfencedWrite
        admin.edit("a");
    }

    void work(LeaseKeeper keeper, Claim claim) throws Exception {
        // expect: UnfencedWrite
        keeper.run(claim, execution -> {
            reprice();
            return null;
        });
    }

    @NonJobWriter(tables = "prices", reason = "the price form")
    void reprice() {
        jdbc.update("UPDATE prices SET cents = 0");
    }

    // expect: InvalidAllowance
    @NonJobWriter(tables = "prices", reason = " ")
    void noReason() {}

    // expect: InvalidAllowance
    @NonJobWriter(tables = "orders", reason = "not a protected table")
    void otherTable() {}

    @NonJobWriter(tables = "prices", reason = "the price form")
    interface Mapper {
        @Update("UPDATE prices SET cents = #{cents}")
        void set(int cents);

        // expect: UnfencedWrite
        @Update("UPDATE prices SET ${column} = 0")
        void clear(String column);
    }
}
