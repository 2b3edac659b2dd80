<mapper namespace="shop.Rows">
    <update id="s0">UPDATE inventory <set><if test='p0'>name = NULL,</if> <if test='p1'>writer_epoch = #{epoch},</if></set> <where>AND writer_epoch &lt; #{epoch} <if test='p2'>AND abs(writer_epoch) = 1</if></where></update>
    <update id="s1">UPDATE ledger <set><if test='p0'>name = ${raw},</if></set> <where>AND writer_epoch &lt; 7 <if test='p1'>AND writer_epoch &lt; #{epoch}</if></where></update>
    <update id="s3">UPDATE inventory <set><if test='p0'>name = ${raw},</if> name = NULL,</set> <where><if test='p1'>OR quantity > 0</if></where></update>
    <update id="s4">UPDATE jobs <set><if test='p0'>lease_epoch = lease_epoch + 1,</if> <if test='p1'>lease_expires_at = now() + interval '1 minute',</if></set> <where><if test='p2'>AND worker = #{worker}</if> <if test='p3'>AND attempts = #{n}</if> <if test='p4'>AND lease_expires_at &lt; now()</if></where></update>
    <update id="s5">UPDATE jobs <set><if test='p0'>lease_epoch = 0,</if></set> <where><if test='p1'>AND attempts = #{n}</if> <if test='p2'>AND id = #{id}</if> <if test='p3'>AND lease_epoch = #{epoch}</if></where></update>
    <update id="s6">UPDATE jobs <set><if test='p0'>status = 'claimed',</if> lease_epoch = lease_epoch + 1, <if test='p1'>lease_epoch = #{epoch},</if></set> <where><if test='p2'>AND lease_epoch = #{epoch}</if> <if test='p3'>AND id IN (SELECT id FROM jobs)</if> <if test='p4'>AND attempts = #{n}</if></where></update>
    <update id="s7">UPDATE ledger <set><if test='p0'>name = NULL,</if> <if test='p1'>writer_epoch = 7,</if></set> <where>AND EXISTS (SELECT 1 FROM jobs WHERE id = #{id} AND lease_epoch = #{epoch}) <if test='p2'>AND writer_epoch &lt;= #{epoch}</if> OR quantity > 0</where></update>
    <update id="s8">DELETE FROM jobs <where><if test='p0'>AND attempts = #{n}</if></where></update>
    <update id="s9">UPDATE jobs <set>status = 'pending', status = 'done', <if test='p0'>lease_epoch = #{epoch},</if></set> <where><if test='p1'>AND id IN (SELECT id FROM jobs)</if></where></update>
</mapper>
