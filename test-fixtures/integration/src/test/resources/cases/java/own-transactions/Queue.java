package shop;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;

/** The claim checks. They have no transaction of their own. */
class Queue {
    static final String HELD = " WHERE id = ? AND lease_epoch = ? AND status = 'claimed'";
    static final String FINISH = "UPDATE jobs SET status = 'done'" + HELD;
    static final String LOCK = "SELECT id FROM jobs" + HELD + " FOR UPDATE";
    static final String BILL = "UPDATE invoice SET total = total + ? WHERE id = ?";

    @Autowired JdbcTemplate jdbc;

    public boolean finish(Job job) {
        return jdbc.update(FINISH, job.id(), job.epoch()) == 1;
    }

    public boolean holds(Job job) {
        return !jdbc.queryForList(LOCK, job.id(), job.epoch()).isEmpty();
    }

    public void lock(Job job) {
        if (!holds(job)) {
            throw new Lost();
        }
    }

    static boolean holds(Connection connection, Job job) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(LOCK)) {
            query.setLong(1, job.id());
            query.setLong(2, job.epoch());
            try (ResultSet rows = query.executeQuery()) {
                return rows.next();
            }
        }
    }
}
