package shop;

import com.baomidou.mybatisplus.core.conditions.update.UpdateWrapper;
import dev.fencing.annotations.FencingEpoch;
import java.util.function.Consumer;

class Worker {
    Rows rows;

    boolean changedByHelper(Job job) {
        UpdateWrapper<JobRow> change = new UpdateWrapper<JobRow>().set("status", "done");
        byKey(change, job);
        return rows.update(null, change) == 1;
    }

    boolean changedElsewhere(Job job) {
        UpdateWrapper<JobRow> change = new UpdateWrapper<JobRow>().set("status", job.amount() > 0 ? "sent" : "empty");
        Fences.byKey(change, job);
        return rows.update(null, change) == 1;
    }

    boolean returnedAndDropped(Job job) {
        UpdateWrapper<JobRow> change = new UpdateWrapper<JobRow>().eq("id", job.id()).or().setSql("status = " + job.amount());
        Fences.fenced(change, job);
        return rows.update(null, change) == 1;
    }

    boolean widenedByCallback(Job job) {
        return assigning(job, change -> change.set("status", "failed").or().eq("id", 1));
    }

    boolean foreignEpoch(Job job) {
        UpdateWrapper<JobRow> change = new UpdateWrapper<JobRow>().set("status", "late");
        byClock(change, job);
        return rows.update(null, change) == 1;
    }

    void ignoresResult(Job job) {
        whileHeld(job, new UpdateWrapper<JobRow>().set("progress", 1));
    }

    void ignoresCount(Job job) {
        rows.update(null, Fences.held(job).set("progress", 2));
    }

    void ignoresCountOfChanged(Job job) {
        UpdateWrapper<JobRow> change = new UpdateWrapper<JobRow>().set("progress", 3);
        Fences.fenced(change, job);
        rows.update(null, change);
    }

    void swallows(Job job) {
        try {
            require(job);
        } catch (Lost e) {
            System.out.println("lost");
        }
        require(job);
    }

    boolean passesEpoch(long id, @FencingEpoch long epoch) {
        return withoutEpoch(id, epoch, new UpdateWrapper<JobRow>().set("status", "skipped"));
    }

    private boolean withoutEpoch(long id, @FencingEpoch long epoch, UpdateWrapper<JobRow> change) {
        return rows.update(null, change.eq("id", id)) == 1;
    }

    private void require(Job job) {
        if (rows.update(null, Fences.held(job).set("progress", 4)) == 0) {
            throw new Lost();
        }
    }

    private void byKey(UpdateWrapper<JobRow> change, Job job) {
        change.eq("id", job.id());
    }

    private void byClock(UpdateWrapper<JobRow> change, Job job) {
        change.eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", System.nanoTime());
    }

    private boolean assigning(Job job, Consumer<UpdateWrapper<JobRow>> assign) {
        UpdateWrapper<JobRow> change = new UpdateWrapper<JobRow>().eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch());
        assign.accept(change);
        return rows.update(null, change) == 1;
    }

    private boolean whileHeld(Job job, UpdateWrapper<JobRow> change) {
        return rows.update(null, change.eq("id", job.id()).eq("status", "claimed").eq("lease_epoch", job.epoch())) == 1;
    }
}
