<mapper namespace="shop.Rows">
    <update id="s1">UPDATE jobs <set>worker = #{worker}, <if test='p0'>status = #{status},</if></set> <where><if test='p1'>AND worker = #{worker}</if> <if test='p2'>AND lease_expires_at &lt; now()</if> AND lease_epoch = #{epoch}</where></update>
    <update id="s2">UPDATE inventory <set><if test='p0'>writer_epoch = #{epoch},</if> <if test='p1'>writer_epoch = 7,</if></set> <where><if test='p2'>AND writer_epoch &lt; #{n}</if> AND EXISTS (SELECT 1 FROM jobs WHERE id = #{id} AND lease_epoch = #{epoch})</where></update>
    <update id="s4">DELETE FROM inventory <where>AND writer_epoch > #{epoch} <if test='p0'>AND writer_epoch &lt; #{epoch}</if> AND EXISTS (SELECT 1 FROM jobs WHERE id = #{id} AND lease_epoch = #{epoch})</where></update>
    <update id="s6">UPDATE ledger <set><if test='p0'>writer_epoch = writer_epoch + 1,</if></set> <where><if test='p1'>AND writer_epoch > #{epoch}</if> <if test='p2'>OR quantity > 0</if> <if test='p3'>AND abs(writer_epoch) = 1</if></where></update>
    <update id="s7">UPDATE jobs <set><if test='p0'>lease_epoch = 0,</if> lease_epoch = #{epoch},</set> <where><if test='p1'>AND id = #{id}</if> <if test='p2'>AND status = 'pending'</if> OR lease_expires_at &lt; #{n}</where></update>
    <update id="s8">UPDATE inventory <set><if test='p0'>writer_epoch = writer_epoch + 1,</if> <if test='p1'>writer_epoch = 7,</if></set> <where><if test='p2'>AND writer_epoch &lt; 7</if> <if test='p3'>OR quantity > 0</if></where></update>
    <update id="s9">UPDATE jobs <set>lease_epoch = 0, <if test='p0'>status = 3,</if></set> <where><if test='p1'>AND id = #{id}</if></where></update>
</mapper>
