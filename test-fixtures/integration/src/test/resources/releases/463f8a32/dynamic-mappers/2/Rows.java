package shop;

import dev.fencing.annotations.*;
import org.apache.ibatis.annotations.Update;

@FencedTable("inventory")
@FencedTable(value = "ledger", fence = Fence.TRANSACTION)
@ClaimTable(value = "jobs", keyColumns = "id")
interface Rows {
    @ClaimStatement int s0(long id);
    @Update("<script>UPDATE inventory <set><if test='p0'>writer_epoch = writer_epoch + 1,</if> writer_epoch = #{n},</set> <where><if test='p1'>AND writer_epoch &lt;= #{epoch}</if> AND writer_epoch &lt; #{n} AND writer_epoch > #{epoch}</where></script>")
    @ClaimStatement int s1(long id);
    @Update("<script>UPDATE jobs <set><if test='p0'>status = #{status},</if></set> <where><if test='p1'>AND lease_expires_at &lt; now()</if> <if test='p2'>AND attempts = #{n}</if></where></script>")
    int s2(long epoch);
    @FencedWrite int s3(@FencingEpoch long epoch, long id, long n);
    @NonJobWriter(tables = {"inventory", "jobs"}, reason = "by hand") int s4(long id);
    @NonJobWriter(tables = {"inventory", "jobs"}, reason = "by hand") int s5(long id);
    @Update("<script>UPDATE inventory <set><if test='p0'>quantity = #{n},</if> writer_epoch = 7, <if test='p1'>writer_epoch = writer_epoch + 1,</if></set> <where><if test='p2'>AND writer_epoch &lt; #{epoch}</if></where></script>")
    @FencedWrite int s6(@FencingEpoch long epoch, long id, long n);
    @ClaimStatement int s8(long id);
    int s9(@FencingEpoch long epoch, long id, long n);
}
