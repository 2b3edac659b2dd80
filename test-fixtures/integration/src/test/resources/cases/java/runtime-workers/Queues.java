package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import jakarta.persistence.*;
import org.springframework.jdbc.core.JdbcTemplate;

@ClaimTable(value = "shared", keyColumns = "id")
class Shared {
    JdbcTemplate jdbc;
    JobTable table = JobTable.newBuilder("shared").sharedCounter("job_epoch").build();

    public void add(long id) {
        // expect: none
        jdbc.update("INSERT INTO shared (id, status, run_at) VALUES (?, 'pending', now())", id);
    }

    public void purge() {
        jdbc.update("DELETE FROM shared WHERE status = 'done'");
    }
}

@ClaimTable(value = "mixed", keyColumns = "id")
class Mixed {
    JdbcTemplate jdbc;
    JobTable table = JobTable.newBuilder("mixed").sharedCounter("job_epoch").build();
    JobTable other = JobTable.of("mixed");

    public void add(long id) {
        // expect: RepeatedKey
        jdbc.update("INSERT INTO mixed (id, status, run_at) VALUES (?, 'pending', now())", id);
    }

    public void purge() {
        jdbc.update("DELETE FROM mixed WHERE status = 'done'");
    }
}

@ClaimTable(value = "counted", keyColumns = "id")
class Counted {
    JdbcTemplate jdbc;
    JobTable table = JobTable.newBuilder("counted").sharedCounter("job_epoch").build();

    public void add(long id) {
        // expect: RepeatedKey
        jdbc.update("INSERT INTO counted (id, status, run_at) VALUES (?, 'pending', now())", id);
    }

    public void purge() {
        jdbc.update("DELETE FROM counted WHERE status = 'done'");
    }

    @ClaimStatement
    long take(String id) {
        return jdbc.queryForObject("UPDATE counted SET status = 'claimed', lease_epoch = lease_epoch + 1, lease_expires_at = now() + interval '1 minute' WHERE id = ? AND status = 'pending' RETURNING lease_epoch", Long.class, id);
    }
}
