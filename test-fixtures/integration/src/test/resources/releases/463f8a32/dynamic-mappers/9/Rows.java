package shop;

import dev.fencing.annotations.*;
import org.apache.ibatis.annotations.Update;

@FencedTable("inventory")
@FencedTable(value = "ledger", fence = Fence.TRANSACTION)
@ClaimTable(value = "jobs", keyColumns = "id")
interface Rows {
    @Update("<script>UPDATE jobs <set><if test='p0'>status = 3,</if></set> <where>AND lease_epoch = #{epoch}</where></script>")
    @FencedWrite int s0(@FencingEpoch long epoch, long id, long n);
    int s1(long epoch);
    int s2(@FencingEpoch long epoch, long id, long n);
    @FencedWrite int s3(@FencingEpoch long epoch, long id, long n);
    int s5(@FencingEpoch long epoch, long id, long n);
    int s7(long epoch);
    @Update("<script>UPDATE inventory <set>writer_epoch = #{n}, <if test='p0'>writer_epoch = 7,</if></set> <where>OR quantity > 0 <if test='p1'>AND writer_epoch &lt; #{epoch}</if> AND EXISTS (SELECT 1 FROM jobs WHERE id = #{id} AND lease_epoch = #{epoch})</where></script>")
    @NonJobWriter(tables = {"inventory", "jobs"}, reason = "by hand") int s8(long id);
    @NonJobWriter(tables = {"inventory", "jobs"}, reason = "by hand") int s9(long id);
}
