<mapper namespace="shop.Rows">
    <update id="s1">UPDATE jobs <set>lease_epoch = #{epoch},</set> <where><if test='p0'>AND id = #{id}</if> <if test='p1'>AND lease_epoch = #{n}</if> AND id = #{id}</where></update>
    <update id="s2">UPDATE jobs <set><if test='p0'>worker = #{worker},</if> <if test='p1'>status = 'done',</if> lease_expires_at = NULL,</set> <where><if test='p2'>AND id IN (SELECT id FROM jobs)</if> <if test='p3'>AND lease_epoch = #{epoch}</if> <if test='p4'>AND id = #{id}</if></where></update>
    <update id="s4">UPDATE jobs <set><if test='p0'>note = #{n},</if></set> <where><if test='p1'>AND lease_epoch = #{epoch}</if> AND worker = #{worker}</where></update>
    <update id="s5">UPDATE ledger <set>quantity = #{n},</set> <where><if test='p0'>AND abs(writer_epoch) = 1</if> <if test='p1'>AND writer_epoch &lt; #{epoch}</if> AND writer_epoch &lt; #{n}</where></update>
    <update id="s6">INSERT INTO inventory (id <if test='p0'>, writer_epoch</if>) VALUES (#{id} <if test='p1'>, 1</if>) <if test='p2'>ON CONFLICT (id) DO UPDATE SET quantity = #{n}</if></update>
    <update id="s7">UPDATE jobs <set>status = 'pending', <if test='p0'>lease_epoch = lease_epoch + 1,</if></set> <where><if test='p1'>AND worker = #{worker}</if> <if test='p2'>AND id = #{id}</if></where></update>
    <update id="s9">UPDATE jobs <set>lease_expires_at = NULL, <if test='p0'>status = 3,</if> <if test='p1'>status = 'pending',</if></set> <where><if test='p2'>AND status = 'claimed'</if> <if test='p3'>AND id = #{id}</if></where></update>
</mapper>
