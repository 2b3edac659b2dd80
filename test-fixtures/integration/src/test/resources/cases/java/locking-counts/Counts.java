package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** A query that counts always has a row, so only its value tells whether it has locked the job. */
@Service
class Counts {
    static final String HELD = " WHERE id = ? AND lease_epoch = ? AND status = 'claimed'";
    static final String BILL = "UPDATE invoice SET total = total + ? WHERE id = ?";
    static final String COUNT = "SELECT COUNT(*) FROM jobs" + HELD + " FOR UPDATE";

    @Autowired JdbcClient client;
    @Autowired JdbcTemplate jdbc;

    @Transactional public void testsTheCount(Job job) {
        if (client.sql(COUNT).params(job.id(), job.epoch()).query(Long.class).single() > 0) {
            jdbc.update(BILL, job.amount(), job.id());
        }
    }

    @Transactional public void wrongReliesOnAnException(Job job) {
        client.sql(COUNT).params(job.id(), job.epoch()).query(Long.class).single();
        // expect: UnfencedWrite
        jdbc.update(BILL, job.amount(), job.id());
    }

    @Transactional public void wrongTestsForNull(Job job) {
        if (client.sql(COUNT).params(job.id(), job.epoch()).query(Long.class).single() != null) {
            // expect: UnfencedWrite
            jdbc.update(BILL, job.amount(), job.id());
        }
    }

    @Transactional public void wrongTestsForARow(Job job) {
        if (client.sql(COUNT).params(job.id(), job.epoch()).query(Long.class).optional().isPresent()) {
            // expect: UnfencedWrite
            jdbc.update(BILL, job.amount(), job.id());
        }
    }
}
