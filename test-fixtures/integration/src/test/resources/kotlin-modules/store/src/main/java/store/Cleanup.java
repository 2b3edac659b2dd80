package store;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/** The table is declared in Kotlin, in a module that is compiled after this one. */
@Service
public class Cleanup {
    @Autowired JdbcTemplate jdbc;

    @Scheduled(cron = "-")
    public void run() {
        jdbc.update("DELETE FROM invoice WHERE sent > 0"); // expect: UnfencedWrite
    }
}
