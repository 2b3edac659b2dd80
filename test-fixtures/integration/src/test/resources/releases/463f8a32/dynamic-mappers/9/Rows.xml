<mapper namespace="shop.Rows">
    <update id="s1">UPDATE inventory <set><if test='p0'>writer_epoch = #{epoch},</if></set> <where>AND writer_epoch &lt; #{n} AND writer_epoch &lt;= #{epoch} <if test='p1'>AND writer_epoch > #{epoch}</if></where></update>
    <update id="s2">INSERT INTO jobs (id <if test='p0'>, lease_epoch</if>) VALUES (#{id} <if test='p1'>, #{epoch}</if>) <if test='p2'>ON CONFLICT (id) DO UPDATE SET note = #{n}</if></update>
    <update id="s3">UPDATE jobs <set><if test='p0'>lease_epoch = lease_epoch + 1,</if></set> <where>AND lease_epoch = #{n}</where></update>
    <update id="s5">UPDATE inventory <set>writer_epoch = writer_epoch + 1, writer_epoch = #{epoch}, <if test='p0'>name = ${raw},</if></set> <where><if test='p1'>AND abs(writer_epoch) = 1</if> <if test='p2'>AND writer_epoch &lt; 7</if> AND EXISTS (SELECT 1 FROM jobs WHERE id = #{id} AND lease_epoch = #{epoch})</where></update>
    <update id="s7">UPDATE inventory <set>name = ${raw}, <if test='p0'>quantity = #{n},</if> <if test='p1'>writer_epoch = #{n},</if></set> <where><if test='p2'>AND writer_epoch &lt; #{epoch}</if> <if test='p3'>AND writer_epoch > #{epoch}</if></where></update>
    <update id="s9">UPDATE jobs <set><if test='p0'>lease_expires_at = now() + interval '1 minute',</if></set> <where>AND attempts = #{n} <if test='p1'>AND status = 'pending'</if></where></update>
</mapper>
