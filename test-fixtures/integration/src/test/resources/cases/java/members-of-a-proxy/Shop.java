package shop;

import dev.fencing.annotations.FencedJob;
import dev.fencing.annotations.NonJobWriter;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Pages {
    private static String greeting = "hello";
    private final String title = "invoices";
    private JdbcTemplate jdbc;

    @PostMapping("/edit")
    @NonJobWriter(tables = "invoice", reason = "edits by staff")
    public void edit() {
        jdbc.update("UPDATE invoice SET total = 0");
    }

    // expect: UnproxiedJob
    @GetMapping("/direct")
    private String direct() {
        return this.jdbc.toString();
    }

    // expect: UnproxiedJob
    @GetMapping("/indirect")
    private String indirect() {
        return helper();
    }

    // expect: none
    @GetMapping("/stateless")
    private String stateless(String jdbc) {
        return greeting + title + jdbc + visible();
    }

    @GetMapping("/visible")
    String visible() {
        return helper();
    }

    private String helper() {
        return jdbc.toString();
    }
}

@Component
class Billing {
    static int instances;
    final int limit = 5;
    int failures;

    // expect: UnproxiedJob
    int runs;

    @FencedJob(value = "billing", transactions = FencedJob.Transactions.ONE)
    public void run() {
        runs++;
        this.failures = 0;
    }

    int failures() {
        return failures;
    }

    // expect: UnproxiedJob
    @Scheduled(cron = "@hourly")
    private void tidy() {}

    // expect: UnproxiedJob
    @EventListener
    private void on(String event) {}

    // expect: none
    @Scheduled(cron = "@hourly")
    private static void tick() {}
}

@Component
class Status {
    Billing billing;
    Unproxied other;

    int show() {
        return billing.runs + billing.limit + billing.failures() + Billing.instances + other.runs + new Billing().failures;
    }
}

abstract class Timed {
    int runs;

    @Scheduled(cron = "@hourly")
    private void tidy() {}
}

// expect: UnproxiedJob
@Component
class Reminders extends Timed {
    @FencedJob(value = "reminders", transactions = FencedJob.Transactions.ONE)
    public void run() {}
}

// expect: none
@Component
class Unproxied extends Timed {}

// The runtime gives such a writer no proxy.
@Configuration
@NonJobWriter(tables = "invoice", reason = "edits by staff")
class Wiring extends Timed {}
