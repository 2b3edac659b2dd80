package com.example.news;

import dev.fencing.annotations.FencingEpoch;
import dev.fencing.annotations.NonJobWriter;
import dev.fencing.runtime.NamedLeases;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;

class Translator {
    record Ticket(long article, @FencingEpoch long epoch) {}

    @NonJobWriter(tables = "article", reason = "edits by journalists")
    static class Newsroom {
        JdbcTemplate jdbc;

        void retract(long article) {
            jdbc.update("DELETE FROM article WHERE id = ?", article);
        }

        // expect: UnfencedWrite
        void retract(Ticket ticket, String reason) {
            jdbc.update("DELETE FROM article WHERE id = ?", ticket.article());
        }
    }

    Newsroom newsroom;
    NamedLeases leases;

    // expect: UnfencedWrite
    void batch(List<Ticket> tickets) {
        newsroom.retract(tickets.size());
    }

    class Run {
        Ticket ticket;

        // expect: UnfencedWrite
        void finish() {
            newsroom.retract(ticket.article());
        }
    }

    void acquire() throws SQLException {
        // expect: none
        newsroom.retract(1);

        // expect: UnfencedWrite
        if (leases.tryAcquire("news", "me", Duration.ofMinutes(1)).isPresent()) {
            newsroom.retract(2);
        }
    }
}
