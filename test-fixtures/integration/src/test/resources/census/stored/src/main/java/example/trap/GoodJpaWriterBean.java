package example.trap;

import dev.fencing.annotations.FencedJob;
import org.springframework.batch.infrastructure.item.Chunk;
import org.springframework.batch.infrastructure.item.database.JpaItemWriter;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class GoodJpaWriterBean {
    @Autowired
    JpaItemWriter<Account> writer;

    @Scheduled(fixedDelay = 60_000)
    @FencedJob(value = "goodjpawriterbean", transactions = FencedJob.Transactions.ONE)
    public void run() throws Exception {
        writer.write(Chunk.of(new Account()));
    }
}
