<mapper namespace="StockMapper">
  <update id="reserve">
    UPDATE inventory SET quantity = quantity - #{n}, writer_epoch = #{epoch}
     WHERE sku = #{sku} AND writer_epoch &lt; #{epoch}
  </update>
  <delete id="remove">DELETE FROM inventory WHERE sku = #{sku} AND writer_epoch &lt; #{epoch}</delete>
</mapper>
