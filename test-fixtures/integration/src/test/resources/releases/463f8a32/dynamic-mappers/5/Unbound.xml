<mapper namespace="shop.Unbound">
    <update id="s3">UPDATE jobs <set><if test='p0'>status = 'done',</if> <if test='p1'>status = 3,</if></set> <where><if test='p2'>AND lease_epoch = #{n}</if> <if test='p3'>AND lease_expires_at &lt; now()</if> AND status = 'claimed'</where></update>
    <update id="s4">UPDATE inventory <set><if test='p0'>writer_epoch = #{n},</if> <if test='p1'>name = ${raw},</if></set> <where><if test='p2'>AND writer_epoch > #{epoch}</if> <if test='p3'>OR quantity > 0</if></where></update>
</mapper>
