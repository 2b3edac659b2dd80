package com.example.routes;

import dev.fencing.annotations.FencingEpoch;
import java.util.Objects;
import org.springframework.jdbc.core.JdbcTemplate;

class Defaults {

    static String newest;

    JdbcTemplate jdbc;

    record Conditional(long id, @FencingEpoch String ticket) {
        Conditional {
            ticket = ticket == null ? "" : ticket;
        }
    }

    // expect: none
    boolean finish(Conditional job) {
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND ticket = ?", job.id(), job.ticket()) == 1;
    }

    record Branch(long id, @FencingEpoch String ticket) {
        Branch {
            if (ticket == null) ticket = "";
        }
    }

    // expect: none
    boolean finish(Branch job) {
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND ticket = ?", job.id(), job.ticket()) == 1;
    }

    record Library(long id, @FencingEpoch String ticket) {
        Library {
            ticket = Objects.requireNonNullElse(ticket, "");
        }
    }

    // expect: none
    boolean finish(Library job) {
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND ticket = ?", job.id(), job.ticket()) == 1;
    }

    record Inverted(long id, @FencingEpoch String ticket) {
        Inverted {
            ticket = ticket != null ? "" : ticket;
        }
    }

    // expect: EpochNotFromClaim
    boolean finish(Inverted job) {
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND ticket = ?", job.id(), job.ticket()) == 1;
    }

    record Newest(long id, @FencingEpoch String ticket) {
        Newest {
            ticket = ticket == null ? newest : ticket;
        }
    }

    // expect: EpochNotFromClaim
    boolean finish(Newest job) {
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND ticket = ?", job.id(), job.ticket()) == 1;
    }
}
