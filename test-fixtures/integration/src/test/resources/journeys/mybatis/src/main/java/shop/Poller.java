package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class Poller {
    @Autowired Outbox outbox;
    @Autowired Carrier carrier;

    @Scheduled(fixedDelay = 1000)
    public void poll() {
        for (Job job : outbox.claim()) {
            try {
                outbox.complete(job, carrier.book(job.getParcelId()));
            } catch (RuntimeException e) {
                outbox.fail(job);
            }
        }
    }

    @Scheduled(fixedDelay = 30_000)
    public void reap() {
        outbox.releaseStuck();
    }
}
