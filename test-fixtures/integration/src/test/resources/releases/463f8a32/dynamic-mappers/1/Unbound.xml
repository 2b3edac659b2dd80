<mapper namespace="shop.Unbound">
    <update id="s2">INSERT INTO inventory (id <if test='p0'>, writer_epoch</if>) VALUES (#{id} <if test='p1'>, 1</if>) <if test='p2'>ON CONFLICT (id) DO UPDATE SET writer_epoch = 7</if></update>
</mapper>
