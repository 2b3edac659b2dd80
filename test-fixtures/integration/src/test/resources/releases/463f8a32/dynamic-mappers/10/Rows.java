package shop;

import dev.fencing.annotations.*;
import org.apache.ibatis.annotations.Update;

@FencedTable("inventory")
@FencedTable(value = "ledger", fence = Fence.TRANSACTION)
@ClaimTable(value = "jobs", keyColumns = "id")
interface Rows {
    @Update("<script>UPDATE jobs <set><if test='p0'>status = #{status},</if></set> <where>AND id = #{id} AND lease_epoch = #{n} AND worker = #{worker}</where></script>")
    int s0(@FencingEpoch long epoch, long id, long n);
    @FencedWrite int s1(@FencingEpoch long epoch, long id, long n);
    @Update("<script>DELETE FROM jobs <where><if test='p0'>AND id IN (SELECT id FROM jobs)</if></where></script>")
    int s2(@FencingEpoch long epoch, long id, long n);
    int s3(@FencingEpoch long epoch, long id, long n);
    @Update("<script>DELETE FROM jobs <where><if test='p0'>AND attempts = #{n}</if> AND worker = #{worker} <if test='p1'>AND lease_expires_at &lt; now()</if></where></script>")
    @FencedWrite int s4(@FencingEpoch long epoch, long id, long n);
    int s5(@FencingEpoch long epoch, long id, long n);
    @Update("<script>UPDATE inventory <set>writer_epoch = #{n}, <if test='p0'>writer_epoch = #{epoch},</if></set> <where>AND writer_epoch &lt;= #{epoch} <if test='p1'>AND writer_epoch &lt; 7</if></where></script>")
    @FencedWrite int s6(@FencingEpoch long epoch, long id, long n);
    @ClaimStatement int s7(long id);
    @FencedWrite int s8(@FencingEpoch long epoch, long id, long n);
    @FencedWrite int s9(@FencingEpoch long epoch, long id, long n);
}
