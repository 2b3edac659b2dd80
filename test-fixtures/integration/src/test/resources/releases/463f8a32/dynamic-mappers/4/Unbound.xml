<mapper namespace="shop.Unbound">
    <update id="s5">UPDATE jobs <set><if test='p0'>lease_expires_at = NULL,</if> <if test='p1'>status = 'claimed',</if> <if test='p2'>status = 'done',</if></set> <where><if test='p3'>AND lease_epoch = #{n}</if></where></update>
</mapper>
