package com.example.depot;

import dev.fencing.annotations.*;
import org.apache.ibatis.annotations.*;
import org.springframework.transaction.annotation.Transactional;

record Due(long jobId, long parentId) {}

@Mapper @ClaimTable(value = "jobs", keyColumns = "id")
interface Jobs {
    @Select("SELECT id AS jobId, parent AS parentId FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE")
    Due lockDue();

    // expect: none
    @ClaimStatement
    @Update("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = #{id}")
    void take(@Param("id") long id);

    // expect: UnfencedClaim
    @ClaimStatement
    @Update("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = #{id}")
    void takeParent(@Param("id") long id);
}

class Queue {
    Jobs jobs;

    @ClaimStatement @Transactional
    public void claim() { jobs.take(jobs.lockDue().jobId()); }

    @ClaimStatement @Transactional
    public void claimParent() { jobs.takeParent(jobs.lockDue().parentId()); }
}
