<mapper namespace="shop.Unbound">
    <update id="s4">UPDATE jobs <set><if test='p0'>status = 3,</if></set> <where><if test='p1'>AND id = #{id}</if> <if test='p2'>OR lease_expires_at &lt; #{n}</if> AND id = #{id}</where></update>
    <update id="s6">UPDATE jobs <set><if test='p0'>status = 'pending',</if></set> <where><if test='p1'>OR lease_expires_at &lt; #{n}</if> AND id = #{id}</where></update>
</mapper>
