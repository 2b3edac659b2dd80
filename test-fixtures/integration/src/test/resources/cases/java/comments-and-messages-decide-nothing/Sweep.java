package example.depot;

import dev.fencing.annotations.FencedJob;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
public class Sweep {
    record Closed() {}

    Crates crates;
    Labels labels;
    JdbcTemplate jdbc;
    ApplicationEventPublisher events;

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void concreteClass() {
        crates.clear();
    }

    // expect: none
    @Scheduled(fixedDelay = 1000)
    public void overriddenMethod() {
        labels.clear();
    }

    @FencedJob(value = "publish", transactions = FencedJob.Transactions.ONE)
    public void publish() {
        events.publishEvent(new Closed());
    }

    /** Relies on the default ApplicationEventMulticaster. */
    // expect: none
    @EventListener
    public void on(Closed event) {
        System.out.println("no ApplicationEventMulticaster of our own");
        jdbc.update("UPDATE crate SET open = false");
    }
}
