package shop;

import dev.fencing.annotations.FencingEpoch;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import javax.sql.DataSource;

record Job(long id, @FencingEpoch long epoch) {}

/** On an empty result, isBeforeFirst() and isAfterLast() are both false. */
class Billing {
    private static final String LOCK = "SELECT id FROM jobs WHERE id = ? AND lease_epoch = ? FOR UPDATE";

    DataSource pool;

    public void ifHeld(Job job) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            PreparedStatement lock = connection.prepareStatement(LOCK);
            lock.setLong(1, job.id());
            lock.setLong(2, job.epoch());
            ResultSet rows = lock.executeQuery();
            if (rows.isBeforeFirst()) {
                // expect: none
                connection.prepareStatement("UPDATE invoice SET total = total + 1").executeUpdate();
            }
            connection.commit();
        }
    }

    public void ifLost(Job job) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            PreparedStatement lock = connection.prepareStatement(LOCK);
            lock.setLong(1, job.id());
            lock.setLong(2, job.epoch());
            ResultSet rows = lock.executeQuery();
            if (!rows.isBeforeFirst()) {
                // expect: UnfencedWrite
                connection.prepareStatement("UPDATE invoice SET total = total + 1").executeUpdate();
            }
            connection.commit();
        }
    }

    public void always(Job job) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            PreparedStatement lock = connection.prepareStatement(LOCK);
            lock.setLong(1, job.id());
            lock.setLong(2, job.epoch());
            ResultSet rows = lock.executeQuery();
            if (!rows.isAfterLast()) {
                // expect: UnfencedWrite
                connection.prepareStatement("UPDATE invoice SET total = total + 1").executeUpdate();
            }
            connection.commit();
        }
    }
}
