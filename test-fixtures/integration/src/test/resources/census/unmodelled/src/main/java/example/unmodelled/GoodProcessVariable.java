package example.unmodelled;

import java.util.Map;
import org.flowable.engine.TaskService;
import org.springframework.scheduling.annotation.Scheduled;

public class GoodProcessVariable {
    TaskService tasks;

    @Scheduled(fixedDelay = 60_000)
    public void run() throws Exception {
        tasks.complete("review", Map.of("account", new Account()));
    }
}
