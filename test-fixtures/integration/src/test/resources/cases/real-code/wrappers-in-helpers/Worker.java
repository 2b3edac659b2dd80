package shop;

import com.baomidou.mybatisplus.core.conditions.update.LambdaUpdateWrapper;
import com.baomidou.mybatisplus.core.conditions.update.UpdateWrapper;
import com.baomidou.mybatisplus.core.toolkit.Wrappers;
import com.baomidou.mybatisplus.extension.conditions.update.LambdaUpdateChainWrapper;
import com.baomidou.mybatisplus.extension.service.impl.ServiceImpl;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.annotations.UnfencedWriteAllowed;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** A wrapper is judged with all that its helpers and their callers add to it. */
abstract class Worker {
    @Autowired Rows rows;
    @Autowired JdbcTemplate jdbc;

    static class RunsWithEpoch extends Worker {
        boolean finish(Job job) {
            return whileHeld(job.id(), job.epoch(), new UpdateWrapper<JobRow>().set("status", "done"));
        }

        private boolean whileHeld(long id, @FencingEpoch long epoch, UpdateWrapper<JobRow> change) {
            return rows.update(null, change.eq("id", id).eq("status", "claimed").eq("lease_epoch", epoch)) == 1;
        }
    }

    static class RunsWithJob extends Worker {
        boolean finish(Job job) {
            return whileHeld(job, new UpdateWrapper<JobRow>().set("status", "done"));
        }

        boolean fail(Job job) {
            return whileHeld(job, new UpdateWrapper<JobRow>().set("status", "failed"));
        }

        private boolean whileHeld(Job job, UpdateWrapper<JobRow> change) {
            return rows.update(null, change.eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch())) == 1;
        }
    }

    static class RunsInStatements extends Worker {
        boolean finish(Job job) {
            return whileHeld(job, Wrappers.<JobRow>lambdaUpdate().set(JobRow::getStatus, "done"));
        }

        private boolean whileHeld(Job job, LambdaUpdateWrapper<JobRow> change) {
            change.eq(JobRow::getId, job.id()).eq(JobRow::getStatus, "claimed").eq(JobRow::getLeaseEpoch, job.epoch());
            return rows.update(change) == 1;
        }
    }

    static class RunsWithStatus extends Worker {
        boolean finish(Job job) {
            return whileIn("claimed", job, new UpdateWrapper<JobRow>().set("status", "done"));
        }

        private boolean whileIn(String status, Job job, UpdateWrapper<JobRow> change) {
            return rows.update(null, change.eq("id", job.id()).eq("status", status).eq("lease_epoch", job.epoch())) == 1;
        }
    }

    static class OnlyRuns extends Worker {
        boolean finish(Job job) {
            return run(new UpdateWrapper<JobRow>().set("status", "done").eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch()));
        }

        private boolean run(UpdateWrapper<JobRow> change) {
            return rows.update(null, change) == 1;
        }
    }

    static class TwoHelpers extends Worker {
        boolean finish(Job job) {
            return whileHeld(job, new UpdateWrapper<JobRow>().set("status", "done"));
        }

        private boolean whileHeld(Job job, UpdateWrapper<JobRow> change) {
            return run(change.eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch()));
        }

        private boolean run(UpdateWrapper<JobRow> change) {
            return rows.update(null, change) == 1;
        }
    }

    static class Begins extends Worker {
        boolean finish(Job job) {
            return rows.update(null, held(job).set("status", "done")) == 1;
        }

        private UpdateWrapper<JobRow> held(Job job) {
            return new UpdateWrapper<JobRow>().eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch());
        }
    }

    static class BeginsWithEpoch extends Worker {
        boolean finish(Job job) {
            return rows.update(null, held(job.id(), job.epoch()).set("status", "done")) == 1;
        }

        private UpdateWrapper<JobRow> held(long id, @FencingEpoch long epoch) {
            return new UpdateWrapper<JobRow>().eq("id", id).eq("status", "claimed").eq("lease_epoch", epoch);
        }
    }

    static class BeginsElsewhere extends Worker {
        boolean finish(Job job) {
            return rows.update(null, Fences.held(job).set("status", "done")) == 1;
        }
    }

    static class Completes extends Worker {
        boolean finish(Job job) {
            return rows.update(null, fenced(new UpdateWrapper<JobRow>().set("status", "done"), job)) == 1;
        }

        private UpdateWrapper<JobRow> fenced(UpdateWrapper<JobRow> change, Job job) {
            return change.eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch());
        }
    }

    static class CompletesElsewhere extends Worker {
        boolean finish(Job job) {
            return rows.update(null, Fences.fenced(new UpdateWrapper<JobRow>().set("status", "done"), job)) == 1;
        }
    }

    static class Changes extends Worker {
        boolean finish(Job job) {
            UpdateWrapper<JobRow> change = new UpdateWrapper<JobRow>().set("status", "done");
            fence(change, job);
            return rows.update(null, change) == 1;
        }

        private void fence(UpdateWrapper<JobRow> change, Job job) {
            change.eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch());
        }
    }

    static class TakesCallback extends Worker {
        boolean finish(Job job) {
            return whileHeld(job, change -> change.set("status", "done"));
        }

        private boolean whileHeld(Job job, Consumer<UpdateWrapper<JobRow>> assign) {
            UpdateWrapper<JobRow> change = new UpdateWrapper<JobRow>().eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch());
            assign.accept(change);
            return rows.update(null, change) == 1;
        }
    }

    static class UnprovedUnlessPrivate extends Worker {
        boolean finish(Job job) {
            return whileHeld(job, new UpdateWrapper<JobRow>().set("status", "done"));
        }

        // expect: UnfencedAcknowledgement
        boolean whileHeld(Job job, UpdateWrapper<JobRow> change) {
            return rows.update(null, change.eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch())) == 1;
        }
    }

    static class WrongWithoutEpoch extends Worker {
        boolean finish(Job job) {
            return whileHeld(job, new UpdateWrapper<JobRow>().set("status", "done"));
        }

        // expect: UnfencedAcknowledgement
        private boolean whileHeld(Job job, UpdateWrapper<JobRow> change) {
            return rows.update(null, change.eq("id", job.id())) == 1;
        }
    }

    static class WrongOr extends Worker {
        boolean finish(Job job) {
            return whileHeld(job, new UpdateWrapper<JobRow>().set("status", "done").eq("id", job.id()).or());
        }

        // expect: UnfencedAcknowledgement
        private boolean whileHeld(Job job, UpdateWrapper<JobRow> change) {
            return rows.update(null, change.eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch())) == 1;
        }
    }

    static class WrongUnknownWrapper extends Worker {
        boolean finish(Job job, UpdateWrapper<JobRow> change) {
            return whileHeld(job, change);
        }

        boolean fail(Job job) {
            return whileHeld(job, new UpdateWrapper<JobRow>().set("status", "done"));
        }

        // expect: UnfencedAcknowledgement
        private boolean whileHeld(Job job, UpdateWrapper<JobRow> change) {
            return rows.update(null, change.eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch())) == 1;
        }
    }

    static class WrongOneCaller extends Worker {
        boolean finish(Job job) {
            return run(new UpdateWrapper<JobRow>().set("status", "done").eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch()));
        }

        boolean fail(Job job) {
            return run(new UpdateWrapper<JobRow>().set("status", "done").eq("id", job.id()));
        }

        // expect: UnfencedAcknowledgement
        private boolean run(UpdateWrapper<JobRow> change) {
            return rows.update(null, change) == 1;
        }
    }

    static class WrongReference extends Worker {
        boolean finish(Job job) {
            return run(new UpdateWrapper<JobRow>().set("status", "done").eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch()));
        }

        Predicate<UpdateWrapper<JobRow>> runner() {
            return this::run;
        }

        // expect: UnfencedAcknowledgement
        private boolean run(UpdateWrapper<JobRow> change) {
            return rows.update(null, change) == 1;
        }
    }

    static class WrongSometimes extends Worker {
        boolean finish(Job job) {
            UpdateWrapper<JobRow> change = new UpdateWrapper<JobRow>().set("status", "done");
            fence(change, job);
            // expect: UnfencedAcknowledgement
            return rows.update(null, change) == 1;
        }

        private void fence(UpdateWrapper<JobRow> change, Job job) {
            if (job.amount() > 0) {
                change.eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch());
            }
        }
    }

    static class WrongBeginsWithoutEpoch extends Worker {
        // expect: UnfencedAcknowledgement
        boolean finish(Job job) {
            return rows.update(null, held(job).set("status", "done")) == 1;
        }

        private UpdateWrapper<JobRow> held(Job job) {
            return new UpdateWrapper<JobRow>().eq("id", job.id());
        }
    }

    static class WrongOrAfterwards extends Worker {
        // expect: UnfencedAcknowledgement
        boolean finish(Job job) {
            return rows.update(null, Fences.held(job).or().eq("id", 1).set("status", "done")) == 1;
        }
    }

    static class WrongCallbackWidens extends Worker {
        boolean finish(Job job) {
            return whileHeld(job, change -> change.set("status", "done").or().eq("id", 1));
        }

        // expect: UnfencedAcknowledgement
        private boolean whileHeld(Job job, Consumer<UpdateWrapper<JobRow>> assign) {
            UpdateWrapper<JobRow> change = new UpdateWrapper<JobRow>().eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch());
            assign.accept(change);
            return rows.update(null, change) == 1;
        }
    }

    static class WrongIgnored extends Worker {
        // expect: FencedResultIgnored
        void renew(Job job) {
            whileHeld(job, new UpdateWrapper<JobRow>().set("progress", 1));
        }

        private boolean whileHeld(Job job, UpdateWrapper<JobRow> change) {
            return rows.update(null, change.eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch())) == 1;
        }
    }

    static class FencesWrite extends Worker {
        @Transactional public void bill(Job job) {
            jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
            if (rows.update(null, Fences.held(job).set("status", "done")) == 0) {
                throw new Lost();
            }
        }
    }

    static class FencesWriteInPlace extends Worker {
        @Transactional public void bill(Job job) {
            jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
            if (rows.update(null, new UpdateWrapper<JobRow>().set("status", "done").eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch())) == 0) {
                throw new Lost();
            }
        }
    }

    static class FencesWriteInHelper extends Worker {
        @Transactional public void bill(Job job) {
            jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
            if (!whileHeld(job, new UpdateWrapper<JobRow>().set("status", "done"))) {
                throw new Lost();
            }
        }

        private boolean whileHeld(Job job, UpdateWrapper<JobRow> change) {
            return rows.update(null, change.eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch())) == 1;
        }
    }

    static class FencesWriteByKeyAndEpoch extends Worker {
        @Transactional public void bill(Job job) {
            jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
            if (!whileHeld(job.id(), job.epoch(), new UpdateWrapper<JobRow>().set("status", "done"))) {
                throw new Lost();
            }
        }

        private boolean whileHeld(long id, @FencingEpoch long epoch, UpdateWrapper<JobRow> change) {
            return rows.update(null, change.eq("id", id).eq("status", "claimed").eq("lease_epoch", epoch)) == 1;
        }
    }

    static class FencesWriteWithOwnHelper extends Worker {
        @Transactional public void bill(Job job) {
            jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
            if (rows.update(null, held(job).set("status", "done")) == 0) {
                throw new Lost();
            }
        }

        private UpdateWrapper<JobRow> held(Job job) {
            return new UpdateWrapper<JobRow>().eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch());
        }
    }

    static class WrongOtherJob extends Worker {
        @Transactional public void bill(Job job, Job other) {
            // expect: UnfencedWrite
            jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
            if (rows.update(null, Fences.held(other).set("status", "done")) == 0) {
                throw new Lost();
            }
        }
    }

    static class WrongOtherKey extends Worker {
        @Transactional public void bill(Job job) {
            // expect: UnfencedWrite
            jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
            if (!whileHeld(job.amount(), job.epoch(), new UpdateWrapper<JobRow>().set("status", "done"))) {
                throw new Lost();
            }
        }

        private boolean whileHeld(long id, @FencingEpoch long epoch, UpdateWrapper<JobRow> change) {
            return rows.update(null, change.eq("id", id).eq("status", "claimed").eq("lease_epoch", epoch)) == 1;
        }
    }

    static class WrongOtherProperty extends Worker {
        @Transactional public void bill(Job job) {
            // expect: UnfencedWrite
            jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
            if (rows.update(null, held(job).set("status", "done")) == 0) {
                throw new Lost();
            }
        }

        private UpdateWrapper<JobRow> held(Job job) {
            return new UpdateWrapper<JobRow>().eq("id", job.amount()).eq("status", "claimed").eq("lease_epoch", job.epoch());
        }
    }

    static class WrongMixesJobs extends Worker {
        @Transactional public void bill(Job job, Job other) {
            // expect: UnfencedWrite
            jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
            if (rows.update(null, held(job, other).set("status", "done")) == 0) {
                throw new Lost();
            }
        }

        private UpdateWrapper<JobRow> held(Job job, Job other) {
            return new UpdateWrapper<JobRow>().eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", other.epoch());
        }
    }

    static class WrongForeignEpoch extends Worker {
        // expect: EpochNotFromClaim
        boolean finish(Job job) {
            return whileHeld(job.id(), rows.selectById(job.id()).getLeaseEpoch(), new UpdateWrapper<JobRow>().set("status", "done"));
        }

        private boolean whileHeld(long id, long epoch, UpdateWrapper<JobRow> change) {
            return rows.update(null, change.eq("id", id).eq("status", "claimed").eq("lease_epoch", epoch)) == 1;
        }
    }

    static class AllowedInHelper extends Worker {
        boolean finish(Job job) {
            return run(new UpdateWrapper<JobRow>().set("status", "done").eq("id", job.id()));
        }

        @UnfencedWriteAllowed(tables = "jobs", reason = "only one worker runs")
        private boolean run(UpdateWrapper<JobRow> change) {
            return rows.update(null, change) == 1;
        }
    }

    static class WrongBesideAllowedHelper extends Worker {
        // expect: UnfencedAcknowledgement
        boolean finish(Job job) {
            return run(new UpdateWrapper<JobRow>().set("progress", 1).eq("id", job.id()))
                    && rows.update(null, new UpdateWrapper<JobRow>().set("status", "done").eq("id", job.id())) == 1;
        }

        @UnfencedWriteAllowed(tables = "jobs", reason = "the progress is only shown")
        private boolean run(UpdateWrapper<JobRow> change) {
            return rows.update(null, change) == 1;
        }
    }

    static class Chains extends ServiceImpl<Rows, JobRow> {
        boolean finish(Job job) {
            return held(job).set(JobRow::getStatus, "done").update();
        }

        private LambdaUpdateChainWrapper<JobRow> held(Job job) {
            return lambdaUpdate().eq(JobRow::getId, job.id()).eq(JobRow::getStatus, "claimed").eq(JobRow::getLeaseEpoch, job.epoch());
        }
    }
}
