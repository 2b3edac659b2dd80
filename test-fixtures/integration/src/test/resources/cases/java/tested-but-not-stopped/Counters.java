package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import java.util.*;
import org.springframework.jdbc.core.JdbcTemplate;

class Counters {
    Items items;
    JdbcTemplate jdbc;
    static final String COUNTER = "claim_numbers";
    static final JobTable JOBS = JobTable.newBuilder("jobs").sharedCounter(COUNTER).build();

    // expect: EpochCounterReset
    void restart() {
        jdbc.execute("ALTER SEQUENCE claim_numbers RESTART");
    }

    // expect: none
    void restartAnother() {
        jdbc.execute("ALTER SEQUENCE invoice_numbers RESTART");
    }
}
