<mapper namespace="shop.StockMapper">
    <delete id="remove">DELETE FROM inventory WHERE sku = #{sku}</delete>
</mapper>
