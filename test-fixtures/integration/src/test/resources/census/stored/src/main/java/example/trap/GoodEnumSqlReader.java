package example.trap;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class GoodEnumSqlReader {
    @Autowired
    JdbcTemplate jdbc;

    @Scheduled(fixedDelay = 60_000)
    public void run() throws Exception {
        jdbc.execute(EnumSqlStore.COUNT.sql);
    }
}
