package shop;

import dev.fencing.annotations.*;
import org.apache.ibatis.annotations.Update;

@FencedTable("inventory")
@FencedTable(value = "ledger", fence = Fence.TRANSACTION)
@ClaimTable(value = "jobs", keyColumns = "id")
interface Rows {
    @ClaimStatement int s0(long id);
    @NonJobWriter(tables = {"inventory", "jobs"}, reason = "by hand") int s1(long id);
    @NonJobWriter(tables = {"inventory", "jobs"}, reason = "by hand") int s2(long id);
    @ClaimStatement int s3(long id);
    @NonJobWriter(tables = {"inventory", "jobs"}, reason = "by hand") int s5(long id);
    @Update("<script>UPDATE jobs <set><if test='p0'>lease_epoch = lease_epoch + 1,</if></set> <where>AND status = 'claimed' <if test='p1'>AND lease_epoch = #{epoch}</if></where></script>")
    @FencedWrite int s6(@FencingEpoch long epoch, long id, long n);
    int s7(long epoch);
    @Update("<script>UPDATE jobs <set><if test='p0'>status = 'cancelled',</if></set> <where><if test='p1'>AND id = #{id}</if></where></script>")
    int s8(@FencingEpoch long epoch, long id, long n);
    @NonJobWriter(tables = {"inventory", "jobs"}, reason = "by hand") int s9(long id);
}
