package shop;

import dev.fencing.annotations.*;
import org.apache.ibatis.annotations.Update;

@FencedTable("inventory")
@FencedTable(value = "ledger", fence = Fence.TRANSACTION)
@ClaimTable(value = "jobs", keyColumns = "id")
interface Rows {
    int s0(long epoch);
    @Update("<script>UPDATE jobs <set><if test='p0'>lease_epoch = lease_epoch + 1,</if></set> <where>AND lease_expires_at &lt; now() <if test='p1'>AND id = #{id}</if></where></script>")
    @FencedWrite int s2(@FencingEpoch long epoch, long id, long n);
    @Update("<script>UPDATE jobs <set><if test='p0'>status = 'claimed',</if> <if test='p1'>lease_expires_at = NULL,</if> <if test='p2'>status = 'pending',</if></set> <where>AND worker = #{worker}</where></script>")
    @NonJobWriter(tables = {"inventory", "jobs"}, reason = "by hand") int s3(long id);
    @Update("<script>INSERT INTO jobs (id <if test='p0'>, lease_epoch</if>) VALUES (#{id} <if test='p1'>, #{epoch}</if>) <if test='p2'>ON CONFLICT (id) DO UPDATE SET note = #{n}</if></script>")
    @FencedWrite int s4(@FencingEpoch long epoch, long id, long n);
    int s5(long epoch);
    int s6(long epoch);
    @FencedWrite int s7(@FencingEpoch long epoch, long id, long n);
    @Update("<script>UPDATE jobs <set><if test='p0'>note = #{n},</if></set> <where><if test='p1'>AND id = #{id}</if></where></script>")
    int s8(@FencingEpoch long epoch, long id, long n);
    int s9(@FencingEpoch long epoch, long id, long n);
}
