package example;

import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;

interface JobMapper {
    record Row(long id, long leaseEpoch, long priority) {}

    // expect: none
    @Insert("INSERT INTO jobs (id, status, lease_epoch) VALUES (#{id}, 'pending', #{leaseEpoch})")
    void enqueue(Row job);

    // expect: UnfencedClaim
    @Insert("INSERT INTO jobs (id, status, lease_epoch) VALUES (#{id}, 'pending', #{priority})")
    void enqueueAtAnotherNumber(Row job);

    // expect: none
    @Update("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = #{id} AND status = 'pending'")
    int take(long id);

    // expect: UnfencedClaim
    @Update("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = #{id} AND status = 'pending'")
    int alsoTakenElsewhere(long id);

    @Select("SELECT lease_epoch FROM jobs WHERE id = #{id}")
    long epoch(long id);
}
