package example.springjdbc;

import dev.fencing.annotations.FencedJob;
import java.util.Map;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.scheduling.annotation.Scheduled;

public class BadInsertInRecord {
    record Holder(SimpleJdbcInsert insert) {
        void run() {
            insert.execute(Map.of("id", 1));
        }
    }

    private final SimpleJdbcInsert statement;
    private final Holder holder;

    BadInsertInRecord(JdbcTemplate jdbc) {
        statement = new SimpleJdbcInsert(jdbc).withTableName("account");
        holder = new Holder(statement);
    }

    @Scheduled(fixedDelay = 1000)
    @FencedJob(value = "Record", transactions = FencedJob.Transactions.ONE)
    public void fenced() {
        statement.execute(Map.of("id", 1));
    }

    @Scheduled(fixedDelay = 1000)
    public void unfenced() {
        holder.run();
    }
}
