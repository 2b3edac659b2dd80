package shop;

import com.baomidou.mybatisplus.annotation.TableName;
import com.baomidou.mybatisplus.core.conditions.update.UpdateWrapper;
import com.baomidou.mybatisplus.core.mapper.BaseMapper;

@TableName("jobs")
class JobRow {
    Long id;
    String status;
    Long leaseEpoch;

    Long getId() {
        return id;
    }

    String getStatus() {
        return status;
    }

    Long getLeaseEpoch() {
        return leaseEpoch;
    }
}

interface Rows extends BaseMapper<JobRow> {}

final class Fences {
    static UpdateWrapper<JobRow> held(Job job) {
        return new UpdateWrapper<JobRow>().eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch());
    }

    static UpdateWrapper<JobRow> fenced(UpdateWrapper<JobRow> change, Job job) {
        return change.eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch());
    }
}
