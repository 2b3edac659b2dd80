<mapper namespace="shop.Rows">
    <update id="s0">UPDATE inventory <set>name = NULL,</set> <where><if test='p0'>AND sku = #{id}</if></where></update>
    <update id="s5">UPDATE ledger <set><if test='p0'>name = ${raw},</if> writer_epoch = writer_epoch + 1, <if test='p1'>writer_epoch = #{epoch},</if></set> <where><if test='p2'>AND writer_epoch &lt; 7</if> <if test='p3'>OR quantity > 0</if> AND writer_epoch &lt; #{epoch}</where></update>
    <update id="s6">UPDATE jobs <set>status = 'claimed',</set> <where><if test='p0'>AND lease_expires_at &lt; now()</if> AND lease_epoch = #{epoch} AND id IN (SELECT id FROM jobs)</where></update>
    <update id="s7">UPDATE inventory <set><if test='p0'>writer_epoch = #{n},</if></set> <where>AND writer_epoch &lt; #{n}</where></update>
    <update id="s9">INSERT INTO jobs (id <if test='p0'>, lease_epoch</if>) VALUES (#{id} <if test='p1'>, #{epoch}</if>) <if test='p2'>ON CONFLICT (id) DO UPDATE SET status = 'pending'</if></update>
</mapper>
