import dev.fencing.annotations.*;
import org.springframework.jdbc.core.JdbcTemplate;

@ClaimTable("jobs")
@FencedTable(value = "invoice", fence = Fence.TRANSACTION)
class Billing {
    JdbcTemplate jdbc;

    void run(@FencingEpoch long epoch) {
        bill(epoch);
    }

    void bill(@FencingEpoch long epoch) {
        jdbc.update("UPDATE invoice SET total = 0");
    }
}
