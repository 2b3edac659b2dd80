import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;

class Worker {
    Jobs jobs;
    JdbcTemplate jdbc;

    @Scheduled(fixedDelay = 1000)
    public void poll() {
        Jobs.Job job = jobs.find(jobs.claim().id());
        jobs.renew(job.id(), job.epoch());
        long epoch = job.epoch();
        jobs.renew(job.id(), epoch);
        if (jdbc.update("UPDATE jobs SET note = 'sent' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", job.id(), epoch) == 0) {
            return;
        }
        /* statements */
        jobs.complete(job);
    }
}
