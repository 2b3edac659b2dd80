<mapper namespace="Labels">
  <update id="label">UPDATE inventory SET label = 'men\'s' WHERE sku = #{sku};</update>
</mapper>
