import dev.fencing.annotations.*;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.jdbc.core.JdbcTemplate;

record Job(long id, @FencingEpoch long epoch) {}

class Jobs {
    JdbcTemplate jdbc;

    Job find(long id) {
        return jdbc.queryForObject("SELECT id, lease_epoch FROM jobs WHERE id = ?", Jobs::read, id);
    }

    boolean finish(Job job) {
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ?", job.id(), job.epoch()) == 1;
    }

    private static Job read(ResultSet row, int number) throws SQLException {
        return new Job(row.getLong(1), row.getLong(2));
    }
}

interface Repairs {
    @Modifying
    @Query(nativeQuery = true, value = "UPDATE {h-schema}jobs SET status = 'done' WHERE id = ?1")
    int finish(long id);
}
