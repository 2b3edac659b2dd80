<mapper namespace="example.StockMapper">
  <update id="set">
    UPDATE inventory <set><if test="n != null">quantity = #{n},</if> sku = sku</set> WHERE sku = #{sku}
  </update>
</mapper>
