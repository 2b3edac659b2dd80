package com.example.offers;

import com.zaxxer.hikari.HikariDataSource;
import dev.fencing.runtime.FencingDataSource;
import dev.fencing.runtime.NamedLeases;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.postgresql.jdbc.PgConnection;
import org.springframework.jdbc.core.JdbcTemplate;

public class Cleanup {

    static class Cleaner {
        private final DataSource source;

        Cleaner(DataSource source) {
            this.source = source;
        }

        void clean() throws SQLException {
            // expect: none
            try (Connection connection = source.getConnection()) {
                connection.createStatement().executeUpdate("DELETE FROM offer WHERE sold");
            }
        }
    }

    public static void start(NamedLeases leases, Duration lease) throws Exception {
        HikariDataSource pool = new HikariDataSource();
        FencingDataSource wrapped = FencingDataSource.of(pool);
        Cleaner cleaner = new Cleaner(wrapped);
        leases.runIfFree("cleaner", "w", lease, execution -> wrapped.runFenced(execution, cleaner::clean));

        // The pool itself is not fenced.
        // expect: UnfencedWrite
        leases.runIfFree("bare", "w", lease, execution -> wrapped.runFenced(execution, () -> {
            new JdbcTemplate(pool).update("DELETE FROM offer WHERE expired");
        }));

        // Nor is the driver's own connection.
        // expect: UnfencedWrite
        leases.runIfFree("driver", "w", lease, execution -> wrapped.runFenced(execution, () -> {
            try (Connection connection = wrapped.getConnection()) {
                connection.unwrap(PgConnection.class).createStatement().executeUpdate("DELETE FROM offer");
            }
        }));

        // A later step makes the whole pipeline parallel.
        // expect: UnfencedWrite
        leases.runIfFree("parallel", "w", lease, execution -> wrapped.runFenced(execution, () -> {
            JdbcTemplate jdbc = new JdbcTemplate(wrapped);
            Stream<Integer> counts = List.of(1, 2).stream().map(id -> jdbc.update("DELETE FROM offer WHERE id = ?", id));
            counts.parallel().forEach(System.out::println);
        }));

        // Without runFenced, the wrapper does not know the job.
        // expect: UnfencedWrite
        leases.runIfFree("unmarked", "w", lease, execution -> {
            new JdbcTemplate(wrapped).update("DELETE FROM offer WHERE withdrawn");
        });
    }
}
