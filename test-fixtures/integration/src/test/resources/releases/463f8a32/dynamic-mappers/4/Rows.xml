<mapper namespace="shop.Rows">
    <update id="s2">UPDATE jobs <set><if test='p0'>status = 'claimed',</if> <if test='p1'>lease_epoch = lease_epoch + 1,</if> <if test='p2'>worker = #{worker},</if></set> <where><if test='p3'>AND status = 'claimed'</if> AND id = #{id} AND id IN (SELECT id FROM jobs)</where></update>
    <update id="s3">DELETE FROM jobs <where><if test='p0'>AND id IN (SELECT id FROM jobs)</if> <if test='p1'>AND status = 'claimed'</if></where></update>
    <update id="s4">INSERT INTO jobs (id <if test='p0'>, lease_epoch</if>) VALUES (#{id} <if test='p1'>, #{n}</if>) <if test='p2'>ON CONFLICT (id) DO UPDATE SET lease_expires_at = NULL</if></update>
    <update id="s6">UPDATE jobs <set>note = #{n},</set> <where><if test='p0'>AND id IN (SELECT id FROM jobs)</if> <if test='p1'>AND status = 'pending'</if></where></update>
    <update id="s7">UPDATE inventory <set><if test='p0'>writer_epoch = writer_epoch + 1,</if> <if test='p1'>quantity = #{n},</if></set> <where><if test='p2'>AND writer_epoch &lt; 7</if> <if test='p3'>AND abs(writer_epoch) = 1</if> AND writer_epoch &lt;= #{epoch}</where></update>
    <update id="s8">UPDATE jobs <set><if test='p0'>status = 'claimed',</if> <if test='p1'>status = 'done',</if></set> <where>AND worker = #{worker}</where></update>
    <update id="s9">INSERT INTO ledger (id <if test='p0'>, writer_epoch</if>) VALUES (#{id} <if test='p1'>, 1</if>) <if test='p2'>ON CONFLICT (id) DO UPDATE SET name = ${raw}</if></update>
</mapper>
