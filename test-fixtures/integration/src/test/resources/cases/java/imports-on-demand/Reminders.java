package example.depot;

import static java.util.Objects.*;

import dev.fencing.annotations.NonJobWriter;
import org.jobrunr.scheduling.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.*;

@RestController
public class Reminders {
    JdbcTemplate jdbc;
    JobScheduler scheduler;

    // expect: UnfencedWrite
    @PostMapping("/later")
    public void later() {
        BackgroundJob.enqueue(() -> close());
    }

    // expect: UnfencedWrite
    @PostMapping("/soon")
    public void soon() {
        requireNonNull(scheduler).enqueue(() -> close());
    }

    @NonJobWriter(tables = "crate", reason = "a clerk closes the crates")
    public void close() {
        jdbc.update("UPDATE crate SET open = false");
    }
}
