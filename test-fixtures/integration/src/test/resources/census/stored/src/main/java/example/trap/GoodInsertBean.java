package example.trap;

import dev.fencing.annotations.FencedJob;
import java.util.Map;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class GoodInsertBean {
    @Autowired
    SimpleJdbcInsert accountInsert;

    @Autowired
    SimpleJdbcInsert noteInsert;

    @Scheduled(fixedDelay = 60_000)
    @FencedJob(value = "goodinsertbean", transactions = FencedJob.Transactions.ONE)
    public void run() throws Exception {
        accountInsert.execute(Map.of("id", 1));
    }
}
