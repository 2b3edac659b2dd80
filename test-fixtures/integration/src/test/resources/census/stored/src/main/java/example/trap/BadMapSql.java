package example.trap;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class BadMapSql {
    @Autowired
    MapSqlStore store;

    @Scheduled(fixedDelay = 60_000)
    public void run() throws Exception {
        store.reset();
    }
}
