package shop;

import dev.fencing.annotations.*;
import org.apache.ibatis.annotations.Update;

@FencedTable("inventory")
@FencedTable(value = "ledger", fence = Fence.TRANSACTION)
@ClaimTable(value = "jobs", keyColumns = "id")
interface Rows {
    @ClaimStatement int s0(long id);
    @FencedWrite int s1(@FencingEpoch long epoch, long id, long n);
    @FencedWrite int s3(@FencingEpoch long epoch, long id, long n);
    @NonJobWriter(tables = {"inventory", "jobs"}, reason = "by hand") int s4(long id);
    @NonJobWriter(tables = {"inventory", "jobs"}, reason = "by hand") int s5(long id);
    int s6(@FencingEpoch long epoch, long id, long n);
    @FencedWrite int s7(@FencingEpoch long epoch, long id, long n);
    @ClaimStatement int s8(long id);
    @ClaimStatement int s9(long id);
}
