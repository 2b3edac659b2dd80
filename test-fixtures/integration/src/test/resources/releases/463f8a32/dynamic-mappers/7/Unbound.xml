<mapper namespace="shop.Unbound">
    <update id="s3">UPDATE inventory <set>writer_epoch = 7, writer_epoch = writer_epoch + 1, <if test='p0'>writer_epoch = #{n},</if></set> <where>AND writer_epoch &lt; 7 <if test='p1'>AND writer_epoch &lt;= #{epoch}</if></where></update>
    <update id="s8">UPDATE jobs <set>status = 'claimed',</set> <where><if test='p0'>AND lease_epoch = #{epoch}</if></where></update>
</mapper>
