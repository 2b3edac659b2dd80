<mapper namespace="shop.Rows">
    <update id="s0">DELETE FROM ledger <where><if test='p0'>AND sku = #{id}</if> <if test='p1'>AND EXISTS (SELECT 1 FROM jobs WHERE id = #{id} AND lease_epoch = #{epoch})</if></where></update>
    <update id="s1">UPDATE jobs <set><if test='p0'>status = 'claimed',</if></set> <where>AND lease_epoch = #{n} <if test='p1'>AND lease_expires_at &lt; now()</if></where></update>
    <update id="s2">UPDATE inventory <set><if test='p0'>writer_epoch = #{n},</if> <if test='p1'>name = ${raw},</if></set> <where><if test='p2'>AND writer_epoch > #{epoch}</if> <if test='p3'>AND writer_epoch &lt; #{epoch}</if></where></update>
    <update id="s3">UPDATE jobs <set><if test='p0'>status = 'claimed',</if> lease_epoch = #{epoch},</set> <where>AND id IN (SELECT id FROM jobs)</where></update>
    <update id="s5">UPDATE jobs <set>lease_epoch = #{epoch}, <if test='p0'>status = #{status},</if> <if test='p1'>status = 'claimed',</if></set> <where><if test='p2'>AND lease_epoch = #{n}</if> <if test='p3'>AND lease_expires_at &lt; now()</if> AND worker = #{worker}</where></update>
    <update id="s7">UPDATE inventory <set>writer_epoch = 7, name = ${raw},</set> <where>AND abs(writer_epoch) = 1 AND EXISTS (SELECT 1 FROM jobs WHERE id = #{id} AND lease_epoch = #{epoch}) <if test='p0'>AND writer_epoch &lt; #{n}</if></where></update>
    <update id="s9">UPDATE jobs <set>lease_epoch = 0, <if test='p0'>status = 'pending',</if></set> <where><if test='p1'>AND status = 'claimed'</if> <if test='p2'>AND lease_expires_at &lt; now()</if> <if test='p3'>OR lease_expires_at &lt; #{n}</if></where></update>
</mapper>
