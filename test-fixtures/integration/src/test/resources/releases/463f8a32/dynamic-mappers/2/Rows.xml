<mapper namespace="shop.Rows">
    <update id="s0">INSERT INTO inventory (id <if test='p0'>, writer_epoch</if>) VALUES (#{id} <if test='p1'>, #{epoch}</if>) <if test='p2'>ON CONFLICT (id) DO UPDATE SET name = ${raw}</if></update>
    <update id="s3">UPDATE inventory <set>writer_epoch = #{epoch}, <if test='p0'>writer_epoch = #{n},</if></set> <where>AND writer_epoch &lt; #{n} <if test='p1'>AND writer_epoch > #{epoch}</if></where></update>
    <update id="s4">UPDATE jobs <set><if test='p0'>lease_epoch = 0,</if> <if test='p1'>lease_expires_at = now() + interval '1 minute',</if></set> <where><if test='p2'>AND status = 'pending'</if> AND worker = #{worker} <if test='p3'>OR lease_expires_at &lt; #{n}</if></where></update>
    <update id="s5">INSERT INTO ledger (id <if test='p0'>, writer_epoch</if>) VALUES (#{id} <if test='p1'>, #{n}</if>) <if test='p2'>ON CONFLICT (id) DO UPDATE SET writer_epoch = 7</if></update>
    <update id="s8">UPDATE jobs <set><if test='p0'>lease_epoch = lease_epoch + 1,</if></set> <where><if test='p1'>AND lease_epoch = #{epoch}</if></where></update>
    <update id="s9">UPDATE jobs <set>lease_epoch = 0, lease_epoch = #{epoch},</set> <where><if test='p0'>OR lease_expires_at &lt; #{n}</if> <if test='p1'>AND id = #{id}</if></where></update>
</mapper>
