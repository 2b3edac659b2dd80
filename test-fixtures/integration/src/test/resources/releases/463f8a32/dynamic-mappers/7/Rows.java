package shop;

import dev.fencing.annotations.*;
import org.apache.ibatis.annotations.Update;

@FencedTable("inventory")
@FencedTable(value = "ledger", fence = Fence.TRANSACTION)
@ClaimTable(value = "jobs", keyColumns = "id")
interface Rows {
    @Update("<script>UPDATE jobs <set><if test='p0'>status = #{status},</if></set> <where><if test='p1'>AND id = #{id}</if> <if test='p2'>AND id = #{id}</if> AND attempts = #{n}</where></script>")
    @FencedWrite int s0(@FencingEpoch long epoch, long id, long n);
    int s1(@FencingEpoch long epoch, long id, long n);
    @FencedWrite int s2(@FencingEpoch long epoch, long id, long n);
    @ClaimStatement int s4(long id);
    int s5(@FencingEpoch long epoch, long id, long n);
    int s6(long epoch);
    @FencedWrite int s7(@FencingEpoch long epoch, long id, long n);
    @NonJobWriter(tables = {"inventory", "jobs"}, reason = "by hand") int s9(long id);
}
