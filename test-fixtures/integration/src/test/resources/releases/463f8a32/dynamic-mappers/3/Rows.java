package shop;

import dev.fencing.annotations.*;
import org.apache.ibatis.annotations.Update;

@FencedTable("inventory")
@FencedTable(value = "ledger", fence = Fence.TRANSACTION)
@ClaimTable(value = "jobs", keyColumns = "id")
interface Rows {
    @Update("<script>UPDATE jobs <set><if test='p0'>lease_epoch = 0,</if></set> <where><if test='p1'>OR lease_expires_at &lt; #{n}</if> <if test='p2'>AND worker = #{worker}</if></where></script>")
    int s0(long epoch);
    @ClaimStatement int s1(long id);
    int s2(long epoch);
    int s4(@FencingEpoch long epoch, long id, long n);
    @Update("<script>UPDATE ledger <set><if test='p0'>writer_epoch = #{epoch},</if> quantity = #{n},</set> <where>AND writer_epoch > #{epoch}</where></script>")
    @ClaimStatement int s5(long id);
    int s6(long epoch);
    @NonJobWriter(tables = {"inventory", "jobs"}, reason = "by hand") int s7(long id);
    @FencedWrite int s8(@FencingEpoch long epoch, long id, long n);
    @NonJobWriter(tables = {"inventory", "jobs"}, reason = "by hand") int s9(long id);
}
