package com.docketco.app;

import dev.fencing.annotations.FencedJob;
import java.util.Map;
import java.util.function.LongConsumer;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class Sweep {
    @Autowired JdbcTemplate jdbc;

    private final Map<String, LongConsumer> steps = Map.of("due", this::close, "closed", this::purge);

    @Scheduled(fixedDelay = 60_000)
    @FencedJob(value = "docket-job", transactions = FencedJob.Transactions.EACH)
    public void run() {
        for (Docket row : jdbc.query("SELECT id, state FROM docket", (rs, n) -> new Docket(rs.getLong(1), rs.getString(2)))) {
            steps.get(row.state()).accept(row.id());
        }
    }

    private void close(long id) {
        jdbc.update("UPDATE docket SET state = 'closed' WHERE id = ?", id);
    }

    private void purge(long id) {
        jdbc.update("DELETE FROM docket WHERE id = ?", id);
    }
}
