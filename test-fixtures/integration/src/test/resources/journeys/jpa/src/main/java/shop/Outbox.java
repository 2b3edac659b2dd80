package shop;

import java.time.Instant;
import java.util.List;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
@Transactional
public class Outbox {
    @Autowired Jobs jobs;
    @Autowired Parcels parcels;

    public List<Job> claim() {
        List<Job> due = jobs.lockDue();
        for (Job job : due) {
            job.status = Job.Status.RUNNING;
            job.lockedAt = Instant.now();
            job.attempts++;
        }
        return due;
    }

    public void complete(long id, String label) {
        Job job = jobs.findById(id).orElseThrow();
        job.status = Job.Status.DONE;
        parcels.findById(job.parcelId).orElseThrow().label = label;
    }

    public void fail(long id) {
        jobs.markFailed(id);
    }

    public void releaseStuck() {
        jobs.releaseStuck(Instant.now().minusSeconds(300));
    }

    public void cancel(long id) {
        Job job = jobs.findById(id).orElseThrow();
        if (job.status != Job.Status.DONE) {
            job.status = Job.Status.CANCELLED;
        }
    }

    public void retry(long id) {
        Job job = jobs.findById(id).orElseThrow();
        if (job.status == Job.Status.FAILED || job.status == Job.Status.CANCELLED) {
            job.status = Job.Status.PENDING;
            job.attempts = 0;
        }
    }

    public void relabel(long id, String label) {
        parcels.findById(id).orElseThrow().label = label;
    }
}
