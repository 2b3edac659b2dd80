<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "http://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="shop.StockMapper">
    <sql id="fence">AND writer_epoch &lt; #{epoch}</sql>

    <update id="take">
        UPDATE inventory
        <set>
            quantity = quantity - #{n},
            <if test="note != null">note = #{note},</if>
            writer_epoch = #{epoch}
        </set>
        WHERE sku = #{sku} <include refid="fence"/>
    </update>
</mapper>
