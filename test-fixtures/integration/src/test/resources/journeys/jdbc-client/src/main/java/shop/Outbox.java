package shop;

import java.util.List;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
@Transactional
public class Outbox {
    private final String host = System.getProperty("host.name", "localhost");

    @Autowired JdbcClient jdbc;

    public List<Job> claim() {
        return jdbc.sql("""
                        UPDATE outbox_job SET status = 'RUNNING', locked_by = :owner, locked_at = now(), attempts = attempts + 1
                        WHERE id IN (SELECT id FROM outbox_job WHERE status = 'PENDING' LIMIT 10 FOR UPDATE SKIP LOCKED)
                        RETURNING id, parcel_id""")
                .param("owner", host)
                .query((row, number) -> new Job(row.getLong("id"), row.getLong("parcel_id")))
                .list();
    }

    public void complete(Job job, String label) {
        jdbc.sql("UPDATE parcel SET label = :label WHERE id = :id")
                .param("label", label).param("id", job.parcelId()).update();
        jdbc.sql("UPDATE outbox_job SET status = 'DONE' WHERE id = :id AND locked_by = :owner")
                .param("id", job.id()).param("owner", host).update();
    }

    public void fail(Job job) {
        jdbc.sql("UPDATE outbox_job SET status = 'FAILED' WHERE id = :id")
                .param("id", job.id()).update();
    }

    public void releaseStuck() {
        jdbc.sql("UPDATE outbox_job SET status = 'PENDING' WHERE status = 'RUNNING' AND locked_at < now() - INTERVAL '5 minutes'")
                .update();
    }

    public void cancel(long id) {
        jdbc.sql("UPDATE outbox_job SET status = 'CANCELLED' WHERE id = :id AND status <> 'DONE'")
                .param("id", id).update();
    }

    public void retry(long id) {
        jdbc.sql("UPDATE outbox_job SET status = 'PENDING', attempts = 0 WHERE id = :id")
                .param("id", id).update();
    }

    public void relabel(long id, String label) {
        jdbc.sql("UPDATE parcel SET label = :label WHERE id = :id").param("label", label).param("id", id).update();
    }
}
