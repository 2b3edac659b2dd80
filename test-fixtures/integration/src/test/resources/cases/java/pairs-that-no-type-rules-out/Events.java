package shop;

import dev.fencing.annotations.FencedJob;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;

/** An event reaches the listeners of its supertypes, and may be an object of any subtype. */
public class Events {
    interface Change {}

    static class Sent implements Change {}

    static class Resent extends Sent {}

    static class Lost {}

    static class Viewed implements Change {}

    static class Listeners {
        JdbcTemplate jdbc;

        @EventListener
        public void on(Sent event) {
            jdbc.update("DELETE FROM parcel");
        }

        @EventListener(classes = Lost.class)
        public void onLoss() {
            jdbc.update("DELETE FROM parcel");
        }

        @EventListener
        public void on(Viewed event) {}
    }

    public static class Timers {
        ApplicationEventPublisher events;
        Change change;
        Object anything;

        @FencedJob(value = "events", transactions = FencedJob.Transactions.ONE)
        public void fenced() {
            events.publishEvent(new Sent());
            events.publishEvent(new Lost());
        }

        // expect: none
        @Scheduled(fixedDelay = 1000)
        void sibling() {
            events.publishEvent(new Viewed());
        }

        @Scheduled(fixedDelay = 1000)
        void subtype() {
            // expect: UnfencedWrite
            events.publishEvent(new Resent());
        }

        @Scheduled(fixedDelay = 1000)
        void supertype() {
            // expect: UnfencedWrite
            events.publishEvent(change);
        }

        @Scheduled(fixedDelay = 1000)
        void namedClass() {
            // expect: UnfencedWrite
            events.publishEvent(new Lost());
        }

        @Scheduled(fixedDelay = 1000)
        void anyObject() {
            // expect: UnfencedWrite
            events.publishEvent(anything);
        }
    }
}
