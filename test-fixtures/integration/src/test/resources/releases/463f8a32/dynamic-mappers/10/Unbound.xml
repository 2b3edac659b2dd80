<mapper namespace="shop.Unbound">

</mapper>
