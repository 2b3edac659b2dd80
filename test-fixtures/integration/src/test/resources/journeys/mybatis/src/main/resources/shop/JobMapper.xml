<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="shop.JobMapper">
    <select id="findDue" resultType="shop.Job">
        SELECT id, parcel_id FROM outbox_job WHERE status = 'PENDING' LIMIT 10
    </select>
    <update id="markRunning">
        UPDATE outbox_job SET status = 'RUNNING', locked_at = now(), attempts = attempts + 1 WHERE id = #{id} AND status = 'PENDING'
    </update>
    <update id="markDone">
        UPDATE outbox_job SET status = 'DONE' WHERE id = #{id}
    </update>
    <update id="markFailed">
        UPDATE outbox_job SET status = 'FAILED' WHERE id = #{id}
    </update>
    <update id="releaseStuck">
        UPDATE outbox_job SET status = 'PENDING' WHERE status = 'RUNNING' AND locked_at &lt; now() - INTERVAL '5 minutes'
    </update>
    <update id="cancel">
        UPDATE outbox_job SET status = 'CANCELLED' WHERE id = #{id} AND status != 'DONE'
    </update>
    <update id="retry">
        UPDATE outbox_job SET status = 'PENDING', attempts = 0 WHERE id = #{id} AND status IN ('FAILED', 'CANCELLED')
    </update>
</mapper>
