<mapper namespace="shop.Rows">
    <update id="s2">DELETE FROM inventory <where><if test='p0'>OR quantity > 0</if></where></update>
    <update id="s6">UPDATE inventory <set><if test='p0'>writer_epoch = 7,</if> <if test='p1'>writer_epoch = writer_epoch + 1,</if></set> <where>AND writer_epoch &lt; 7</where></update>
    <update id="s7">UPDATE inventory <set><if test='p0'>writer_epoch = writer_epoch + 1,</if> <if test='p1'>name = NULL,</if></set> <where>AND sku = #{id} <if test='p2'>AND writer_epoch &lt; #{n}</if></where></update>
    <update id="s8">UPDATE jobs <set><if test='p0'>worker = #{worker},</if> <if test='p1'>status = 'cancelled',</if> lease_epoch = 0,</set> <where>AND status = 'claimed' <if test='p2'>AND lease_epoch = #{epoch}</if></where></update>
    <update id="s9">UPDATE inventory <set>quantity = #{n}, <if test='p0'>writer_epoch = #{n},</if> writer_epoch = 7,</set> <where><if test='p1'>AND abs(writer_epoch) = 1</if> AND writer_epoch &lt; #{n}</where></update>
</mapper>
