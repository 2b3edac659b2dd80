<mapper namespace="Rates">
  <update id="reset">UPDATE rate SET cents = 0</update>
</mapper>
