<mapper namespace="shop.Rows">
    <update id="s1">INSERT INTO inventory (id <if test='p0'>, writer_epoch</if>) VALUES (#{id} <if test='p1'>, #{n}</if>) <if test='p2'>ON CONFLICT (id) DO UPDATE SET writer_epoch = 7</if></update>
    <update id="s3">DELETE FROM ledger <where><if test='p0'>AND writer_epoch &lt; #{n}</if> <if test='p1'>AND sku = #{id}</if> OR quantity > 0</where></update>
    <update id="s5">UPDATE jobs <set>lease_expires_at = now() + interval '1 minute', <if test='p0'>status = 'done',</if> <if test='p1'>lease_epoch = #{epoch},</if></set> <where><if test='p2'>AND id = #{id}</if></where></update>
    <update id="s7">UPDATE jobs <set><if test='p0'>note = #{n},</if></set> <where><if test='p1'>AND id IN (SELECT id FROM jobs)</if></where></update>
    <update id="s8">UPDATE jobs <set>lease_epoch = lease_epoch + 1,</set> <where><if test='p0'>AND id = #{id}</if> <if test='p1'>AND status = 'pending'</if> <if test='p2'>OR lease_expires_at &lt; #{n}</if></where></update>
    <update id="s9">UPDATE jobs <set>lease_expires_at = now() + interval '1 minute', <if test='p0'>lease_epoch = 0,</if></set> <where><if test='p1'>AND attempts = #{n}</if> <if test='p2'>AND worker = #{worker}</if></where></update>
</mapper>
