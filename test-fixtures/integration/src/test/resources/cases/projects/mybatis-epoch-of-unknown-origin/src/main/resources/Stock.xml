<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="example.Stock">
  <delete id="remove">
    DELETE FROM inventory WHERE sku = #{sku} AND writer_epoch &lt; #{epoch}
  </delete>
  <delete id="removeEach">
    <foreach collection="all" item="version" separator=";">
      DELETE FROM inventory WHERE writer_epoch &lt; #{version}
    </foreach>
  </delete>
</mapper>
