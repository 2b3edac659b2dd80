package example.unmodelled;

import org.eclipse.persistence.sessions.UnitOfWork;
import org.springframework.scheduling.annotation.Scheduled;

public class BadUnitOfWork {
    UnitOfWork work;

    @Scheduled(fixedDelay = 60_000)
    public void run() throws Exception {
        work.registerNewObject(new Account());
        work.commit();
    }
}
