package example.depot;

import dev.fencing.annotations.FencedJob;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

@Service
public class Streams {
    JdbcTemplate jdbc;

    @FencedJob(value = "streams", transactions = FencedJob.Transactions.ONE)
    public void run() {
        sequential(List.of(1L).stream());
        passedOn(List.of(1L).parallelStream().filter(id -> id > 0));
        returned();
        sequential(List.of(1L).parallelStream().sequential());
        parallelAgain(List.of(1L).stream().sequential().parallel());
    }

    // expect: none
    private void sequential(Stream<Long> ids) {
        ids.forEach(id -> jdbc.update("DELETE FROM crate WHERE id = ?", id));
    }

    // expect: UnfencedWrite
    private void parallelAgain(Stream<Long> ids) {
        ids.forEach(id -> jdbc.update("DELETE FROM crate WHERE id = ?", id));
    }

    private void passedOn(Stream<Long> ids) {
        parallel(ids);
    }

    // expect: UnfencedWrite
    private void parallel(Stream<Long> ids) {
        ids.distinct().forEach(id -> jdbc.update("DELETE FROM crate WHERE id = ?", id));
    }

    // expect: UnfencedWrite
    private void returned() {
        all().forEach(id -> jdbc.update("DELETE FROM crate WHERE id = ?", id));
    }

    private Stream<Long> all() {
        return List.of(1L).parallelStream();
    }
}
