package example.depot;

import dev.fencing.annotations.NonJobWriter;
import java.util.concurrent.ExecutorService;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class Button {
    JdbcTemplate jdbc;
    ExecutorService pool;

    // expect: UnfencedWrite
    @PostMapping("/close")
    @NonJobWriter(tables = "crate", reason = "should use NonJobWrite")
    public void close() {
        // The task lacks NonJobWrite.
        pool.execute(() -> jdbc.update("UPDATE crate SET open = false"));
    }
}
