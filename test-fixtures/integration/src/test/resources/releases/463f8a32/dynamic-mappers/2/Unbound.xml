<mapper namespace="shop.Unbound">
    <update id="s7">UPDATE inventory <set>quantity = #{n}, <if test='p0'>name = NULL,</if> name = ${raw},</set> <where><if test='p1'>AND sku = #{id}</if> <if test='p2'>AND EXISTS (SELECT 1 FROM jobs WHERE id = #{id} AND lease_epoch = #{epoch})</if></where></update>
</mapper>
