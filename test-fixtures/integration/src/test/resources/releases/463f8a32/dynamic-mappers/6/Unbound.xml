<mapper namespace="shop.Unbound">
    <update id="s4">INSERT INTO inventory (id <if test='p0'>, writer_epoch</if>) VALUES (#{id} <if test='p1'>, #{n}</if>) <if test='p2'>ON CONFLICT (id) DO UPDATE SET writer_epoch = #{epoch}</if></update>
</mapper>
