<mapper namespace="shop.Unbound">
    <update id="s1">UPDATE jobs <set><if test='p0'>lease_epoch = 0,</if></set> <where><if test='p1'>AND worker = #{worker}</if> OR lease_expires_at &lt; #{n}</where></update>
</mapper>
