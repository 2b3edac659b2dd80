<mapper namespace="shop.StockMapper">
    <delete id="clear">
        DELETE FROM inventory
        <where>
            <if test="epoch != null">writer_epoch &lt; #{epoch}</if>
        </where>
    </delete>
</mapper>
