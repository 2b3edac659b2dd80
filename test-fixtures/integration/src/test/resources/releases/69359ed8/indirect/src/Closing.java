import com.example.orm.Database;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.scheduling.annotation.Scheduled;

class Closing {
    JdbcTemplate jdbc;
    Database database;
    final SimpleJdbcInsert insert;

    @Entity
    @Table(name = "ledger")
    static class Entry {
        @Id
        long id;
    }

    enum Step {
        CLEAR("DELETE FROM ledger WHERE total = 0");

        final String sql;

        Step(String sql) {
            this.sql = sql;
        }
    }

    Closing(DataSource pool) {
        insert = new SimpleJdbcInsert(pool).withTableName("ledger");
        database = new Database(pool);
    }

    @Scheduled(cron = "0 0 3 * * *")
    public void open() {
        insert.execute(Map.of("total", 0));
    }

    @Scheduled(cron = "0 0 4 * * *")
    public void clear() {
        jdbc.update(Step.CLEAR.sql);
    }

    @Scheduled(cron = "0 0 5 * * *")
    public void store() {
        database.store(new Entry());
    }
}
