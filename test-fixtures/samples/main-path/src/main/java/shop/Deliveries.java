package shop;

import dev.fencing.annotations.*;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

@Service
@ClaimTable(value = "delivery", keyColumns = "job_id", epochColumn = "epoch", statusColumn = "-", leaseColumn = "-")
public class Deliveries {
    @Autowired JdbcTemplate jdbc;

    @ClaimStatement
    public long claim(String messageId) {
        return jdbc.queryForObject("""
                INSERT INTO delivery (job_id, epoch) VALUES (?, nextval('job_epoch'))
                ON CONFLICT (job_id) DO UPDATE SET epoch = nextval('job_epoch') RETURNING epoch""", Long.class, messageId);
    }
}
