package example.trap;

import dev.fencing.annotations.FencedJob;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class GoodInsertFactory {
    @Autowired
    InsertFactoryStore store;

    @Scheduled(fixedDelay = 60_000)
    @FencedJob(value = "goodinsertfactory", transactions = FencedJob.Transactions.ONE)
    public void run() throws Exception {
        store.reset();
    }
}
