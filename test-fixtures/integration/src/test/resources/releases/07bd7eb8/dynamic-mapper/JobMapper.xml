<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="shop.JobMapper">
    <update id="update">
        UPDATE jobs
        <set>
            <if test="payload != null">payload = #{payload},</if>
            <if test="status != null">status = #{status},</if>
            <if test="release">lease_expires_at = NULL,</if>
            <if test="reset">lease_epoch = 0,</if>
        </set>
        WHERE id = #{id} <if test="worker != null">AND worker = #{worker}</if>
    </update>
</mapper>
