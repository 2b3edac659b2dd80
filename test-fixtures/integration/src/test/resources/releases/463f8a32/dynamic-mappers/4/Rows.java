package shop;

import dev.fencing.annotations.*;
import org.apache.ibatis.annotations.Update;

@FencedTable("inventory")
@FencedTable(value = "ledger", fence = Fence.TRANSACTION)
@ClaimTable(value = "jobs", keyColumns = "id")
interface Rows {
    @Update("<script>UPDATE jobs <set><if test='p0'>status = 'cancelled',</if> <if test='p1'>status = #{status},</if> status = 'claimed',</set> <where><if test='p2'>AND worker = #{worker}</if> <if test='p3'>AND lease_epoch = #{epoch}</if></where></script>")
    @ClaimStatement int s0(long id);
    @Update("<script>UPDATE inventory <set>name = NULL, <if test='p0'>writer_epoch = 7,</if> <if test='p1'>quantity = #{n},</if></set> <where><if test='p2'>AND writer_epoch &lt; 7</if> <if test='p3'>AND writer_epoch &lt;= #{epoch}</if></where></script>")
    int s1(long epoch);
    int s2(@FencingEpoch long epoch, long id, long n);
    @NonJobWriter(tables = {"inventory", "jobs"}, reason = "by hand") int s3(long id);
    int s4(@FencingEpoch long epoch, long id, long n);
    @ClaimStatement int s6(long id);
    int s7(@FencingEpoch long epoch, long id, long n);
    int s8(long epoch);
    int s9(long epoch);
}
