<mapper namespace="shop.AccountMapper">
  <delete id="archive">DELETE FROM account WHERE balance = 0</delete>
</mapper>
