package shop;

import dev.fencing.annotations.*;
import org.apache.ibatis.annotations.Update;

@FencedTable("inventory")
@FencedTable(value = "ledger", fence = Fence.TRANSACTION)
@ClaimTable(value = "jobs", keyColumns = "id")
interface Rows {
    @Update("<script>UPDATE inventory <set><if test='p0'>name = NULL,</if> <if test='p1'>writer_epoch = #{epoch},</if></set> <where>AND writer_epoch &lt; 7 <if test='p2'>AND sku = #{id}</if></where></script>")
    int s0(long epoch);
    @Update("<script>UPDATE jobs <set><if test='p0'>status = 'pending',</if></set> <where><if test='p1'>AND lease_epoch = #{epoch}</if> <if test='p2'>AND id = #{id}</if></where></script>")
    @ClaimStatement int s1(long id);
    int s2(long epoch);
    @Update("<script>INSERT INTO jobs (id <if test='p0'>, lease_epoch</if>) VALUES (#{id} <if test='p1'>, #{n}</if>) <if test='p2'>ON CONFLICT (id) DO UPDATE SET status = #{status}</if></script>")
    @FencedWrite int s5(@FencingEpoch long epoch, long id, long n);
    @ClaimStatement int s6(long id);
    int s7(@FencingEpoch long epoch, long id, long n);
    @FencedWrite int s8(@FencingEpoch long epoch, long id, long n);
    int s9(long epoch);
}
