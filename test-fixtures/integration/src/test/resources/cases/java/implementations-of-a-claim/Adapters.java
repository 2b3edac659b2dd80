package shop;

import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;

class Adapters {
    JdbcTemplate jdbc;

    // expect: none
    class Claiming implements Claims {
        public List<Long> claim(long id) {
            return jdbc.queryForList("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'new' RETURNING lease_epoch", Long.class, id);
        }
    }

    // expect: none
    class SwitchedOff implements Claims {
        public List<Long> claim(long id) {
            return List.of();
        }
    }

    // expect: UnfencedClaim
    class FilledLater implements Claims {
        public List<Long> claim(long id) {
            List<Long> epochs = new java.util.ArrayList<>();
            epochs.add(1L);
            return epochs;
        }
    }

    // expect: none
    class Decorator implements Claims {
        Claims next;
        public List<Long> claim(long id) {
            return next.claim(id);
        }
    }

    // expect: UnfencedClaim
    class Reading implements Claims {
        public List<Long> claim(long id) {
            return jdbc.queryForList("SELECT lease_epoch FROM jobs WHERE id = ?", Long.class, id);
        }
    }

    // expect: UnfencedClaim
    class Base {
        public List<Long> claim(long id) {
            return jdbc.queryForList("SELECT lease_epoch FROM jobs WHERE id = ?", Long.class, id);
        }
    }

    class Inheriting extends Base implements Claims {}

    // expect: UnfencedClaim
    Claims readingLambda() {
        return id -> jdbc.queryForList("SELECT lease_epoch FROM jobs WHERE id = ?", Long.class, id);
    }

    // expect: EpochNotFromClaim
    class Clock implements Tokens {
        public long next() {
            return System.currentTimeMillis();
        }
    }

    // expect: UnfencedClaim
    Tokens clockReference() {
        return System::currentTimeMillis;
    }

    // expect: none
    Tokens sequence() {
        return () -> jdbc.queryForObject("SELECT nextval('fence')", Long.class);
    }

    // expect: UnverifiableEpoch
    static class InMemory implements Claims {
        long last;
        public synchronized List<Long> claim(long id) {
            return List.of(++last);
        }
    }
}
