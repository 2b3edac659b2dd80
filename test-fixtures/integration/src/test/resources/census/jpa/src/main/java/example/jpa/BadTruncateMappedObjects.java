package example.jpa;

import org.hibernate.SessionFactory;
import org.springframework.scheduling.annotation.Scheduled;

public class BadTruncateMappedObjects {
    SessionFactory sessions;

    @Scheduled(fixedDelay = 60_000)
    public void run() throws Exception {
        sessions.getSchemaManager().truncateMappedObjects();
    }
}
