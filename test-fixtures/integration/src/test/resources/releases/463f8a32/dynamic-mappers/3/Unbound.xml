<mapper namespace="shop.Unbound">
    <update id="s3">UPDATE inventory <set>writer_epoch = writer_epoch + 1, writer_epoch = #{epoch},</set> <where><if test='p0'>AND EXISTS (SELECT 1 FROM jobs WHERE id = #{id} AND lease_epoch = #{epoch})</if> <if test='p1'>AND writer_epoch &lt; #{n}</if></where></update>
</mapper>
