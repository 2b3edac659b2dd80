package example.trap;

import java.util.Map;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class GoodInsertBeanReader {
    @Autowired
    SimpleJdbcInsert accountInsert;

    @Autowired
    SimpleJdbcInsert noteInsert;

    @Scheduled(fixedDelay = 60_000)
    public void run() throws Exception {
        noteInsert.execute(Map.of("id", 1));
    }
}
