package example.ebean;

import io.ebean.Database;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Expected: an error, because the query that gives the key does not explain the call that deletes the row. */
@Component
public class BadDeleteAfterAQuery {
    private Database database;
    private JdbcTemplate jdbc;

    @Scheduled(fixedDelay = 60_000)
    public void run() {
        database.delete(Account.class, jdbc.queryForMap("SELECT min(id) AS id FROM account").get("id"));
    }
}
