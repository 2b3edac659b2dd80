package example.springjdbc;

import dev.fencing.annotations.FencedJob;
import java.util.Map;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.scheduling.annotation.Scheduled;

public class BadInsertInCheckingConstructor {
    static class Holder {
        final SimpleJdbcInsert insert;

        Holder(SimpleJdbcInsert given) {
            insert = java.util.Objects.requireNonNull(given);
        }

        void run() {
            insert.execute(Map.of("id", 1));
        }
    }

    private final SimpleJdbcInsert statement;
    private final Holder holder;

    BadInsertInCheckingConstructor(JdbcTemplate jdbc) {
        statement = new SimpleJdbcInsert(jdbc).withTableName("account");
        holder = new Holder(statement);
    }

    @Scheduled(fixedDelay = 1000)
    @FencedJob(value = "CheckingConstructor", transactions = FencedJob.Transactions.ONE)
    public void fenced() {
        statement.execute(Map.of("id", 1));
    }

    @Scheduled(fixedDelay = 1000)
    public void unfenced() {
        holder.run();
    }
}
