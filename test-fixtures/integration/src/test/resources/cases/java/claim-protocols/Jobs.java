import dev.fencing.annotations.ClaimStatement;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

class Jobs {
    private static final String DUE = "SELECT id FROM jobs WHERE status = 'pending' LIMIT 1";
    private static final String CLAIM = "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ?";

    JdbcTemplate jdbc;
    TransactionTemplate transactions;

    @ClaimStatement
    public int locked(Connection c, Connection other) throws SQLException {
        c.setAutoCommit(false);
        try (PreparedStatement select = c.prepareStatement("SELECT * FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE");
                ResultSet row = select.executeQuery();
                PreparedStatement update = c.prepareStatement("UPDATE jobs SET status = 'claimed', lease_epoch = ? WHERE id = ?")) {
            if (!row.next()) {
                c.rollback();
                return 0;
            }
            long id = row.getLong("id");
            update.setLong(1, row.getLong("lease_epoch") + 1);
            update.setLong(2, id);
            int count = update.executeUpdate();
            c.commit();
            return count;
        }
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public int autoCommit(Connection c, Connection other) throws SQLException {
        try (PreparedStatement select = c.prepareStatement("SELECT * FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE");
                ResultSet row = select.executeQuery();
                PreparedStatement update = c.prepareStatement("UPDATE jobs SET status = 'claimed', lease_epoch = ? WHERE id = ?")) {
            if (!row.next()) {
                c.rollback();
                return 0;
            }
            long id = row.getLong("id");
            update.setLong(1, row.getLong("lease_epoch") + 1);
            update.setLong(2, id);
            int count = update.executeUpdate();
            c.commit();
            return count;
        }
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public int committedBetween(Connection c, Connection other) throws SQLException {
        c.setAutoCommit(false);
        try (PreparedStatement select = c.prepareStatement("SELECT * FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE");
                ResultSet row = select.executeQuery();
                PreparedStatement update = c.prepareStatement("UPDATE jobs SET status = 'claimed', lease_epoch = ? WHERE id = ?")) {
            if (!row.next()) {
                c.rollback();
                return 0;
            }
            long id = row.getLong("id");
            update.setLong(1, row.getLong("lease_epoch") + 1);
            update.setLong(2, id);
            c.commit();
            int count = update.executeUpdate();
            c.commit();
            return count;
        }
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public int otherConnection(Connection c, Connection other) throws SQLException {
        c.setAutoCommit(false);
        try (PreparedStatement select = c.prepareStatement("SELECT * FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE");
                ResultSet row = select.executeQuery();
                PreparedStatement update = other.prepareStatement("UPDATE jobs SET status = 'claimed', lease_epoch = ? WHERE id = ?")) {
            if (!row.next()) {
                c.rollback();
                return 0;
            }
            long id = row.getLong("id");
            update.setLong(1, row.getLong("lease_epoch") + 1);
            update.setLong(2, id);
            int count = update.executeUpdate();
            c.commit();
            return count;
        }
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public int otherColumn(Connection c, Connection other) throws SQLException {
        c.setAutoCommit(false);
        try (PreparedStatement select = c.prepareStatement("SELECT * FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE");
                ResultSet row = select.executeQuery();
                PreparedStatement update = c.prepareStatement("UPDATE jobs SET status = 'claimed', lease_epoch = ? WHERE id = ?")) {
            if (!row.next()) {
                c.rollback();
                return 0;
            }
            long id = row.getLong("parent");
            update.setLong(1, row.getLong("lease_epoch") + 1);
            update.setLong(2, id);
            int count = update.executeUpdate();
            c.commit();
            return count;
        }
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public int sameEpoch(Connection c, Connection other) throws SQLException {
        c.setAutoCommit(false);
        try (PreparedStatement select = c.prepareStatement("SELECT * FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE");
                ResultSet row = select.executeQuery();
                PreparedStatement update = c.prepareStatement("UPDATE jobs SET status = 'claimed', lease_epoch = ? WHERE id = ?")) {
            if (!row.next()) {
                c.rollback();
                return 0;
            }
            long id = row.getLong("id");
            update.setLong(1, row.getLong("lease_epoch"));
            update.setLong(2, id);
            int count = update.executeUpdate();
            c.commit();
            return count;
        }
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public int reassigned(Connection c, Connection other) throws SQLException {
        c.setAutoCommit(false);
        try (PreparedStatement select = c.prepareStatement("SELECT * FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE");
                ResultSet row = select.executeQuery();
                PreparedStatement update = c.prepareStatement("UPDATE jobs SET status = 'claimed', lease_epoch = ? WHERE id = ?")) {
            if (!row.next()) {
                c.rollback();
                return 0;
            }
            long id = row.getLong("id");
            update.setLong(1, row.getLong("lease_epoch") + 1);
            id++;
            update.setLong(2, id);
            int count = update.executeUpdate();
            c.commit();
            return count;
        }
    }

    @ClaimStatement
    @Transactional
    public int transactional() {
        Long id = jdbc.queryForObject(DUE + " FOR UPDATE", Long.class);
        return jdbc.update(CLAIM, id);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public int noTransaction() {
        Long id = jdbc.queryForObject(DUE + " FOR UPDATE", Long.class);
        return jdbc.update(CLAIM, id);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public int noLock() {
        Long id = jdbc.queryForObject(DUE, Long.class);
        return jdbc.update(CLAIM, id);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public int otherRow(long job) {
        Long id = jdbc.queryForObject(DUE + " FOR UPDATE", Long.class);
        return jdbc.update(CLAIM, job);
    }

    @ClaimStatement
    public int template() {
        return transactions.execute(status -> {
            Long id = jdbc.queryForObject(DUE + " FOR UPDATE", Long.class);
            return jdbc.update(CLAIM, id);
        });
    }

    @ClaimStatement
    @Transactional
    public int each() {
        int count = 0;
        for (long id : jdbc.query(DUE + " FOR UPDATE", (row, n) -> row.getLong("id"))) {
            count += jdbc.update(CLAIM, id);
        }
        return count;
    }

    @ClaimStatement
    public int addsInSql(long id, long seen) {
        return jdbc.update("UPDATE jobs SET status = 'claimed', lease_epoch = ? + 1 WHERE id = ? AND lease_epoch = ?", seen, id, seen);
    }

    @ClaimStatement
    public int addsInJava(long id, long seen) {
        return jdbc.update("UPDATE jobs SET status = 'claimed', lease_epoch = ? WHERE id = ? AND lease_epoch = ?", seen + 1, id, seen);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public int addsToAnotherValue(long id, long seen) {
        return jdbc.update("UPDATE jobs SET status = 'claimed', lease_epoch = ? + 1 WHERE id = ? AND lease_epoch = ?", id, id, seen);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public int addsNothing(long id, long seen) {
        return jdbc.update("UPDATE jobs SET status = 'claimed', lease_epoch = ? WHERE id = ? AND lease_epoch = ?", seen, id, seen);
    }
}
