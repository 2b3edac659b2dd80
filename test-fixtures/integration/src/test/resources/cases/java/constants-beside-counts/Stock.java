package com.example.depot;

import dev.fencing.annotations.*;
import org.springframework.jdbc.core.JdbcTemplate;

interface Counts {
    int ZERO = 0;
    long NONE = ZERO;
    int ONE = 1;
    int FAILED = -1;
}

class Stock {
    static final int nothing = Counts.ZERO;
    static final String SET = "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = 'a' AND writer_epoch < ?";
    JdbcTemplate jdbc;

    // expect: none
    @FencedWrite("inventory")
    void equalToNone(@FencingEpoch long epoch) {
        int rows = jdbc.update(SET, epoch, epoch);
        if (rows == Counts.NONE) throw new IllegalStateException();
    }

    // expect: none
    @FencedWrite("inventory")
    void belowOne(@FencingEpoch long epoch) {
        int rows = jdbc.update(SET, epoch, epoch);
        if (rows < Counts.ONE) throw new IllegalStateException();
    }

    // expect: none
    @FencedWrite("inventory")
    void otherThanOne(@FencingEpoch long epoch) {
        int rows = jdbc.update(SET, epoch, epoch);
        if (Counts.ONE != rows) throw new IllegalStateException();
    }

    // expect: FencedResultIgnored
    @FencedWrite("inventory")
    void belowNone(@FencingEpoch long epoch) {
        int rows = jdbc.update(SET, epoch, epoch);
        if (rows < Counts.NONE) throw new IllegalStateException();
    }

    // expect: FencedResultIgnored
    @FencedWrite("inventory")
    void mirrored(@FencingEpoch long epoch) {
        int rows = jdbc.update(SET, epoch, epoch);
        if (nothing > rows) throw new IllegalStateException();
    }

    // expect: FencedResultIgnored
    @FencedWrite("inventory")
    void negative(@FencingEpoch long epoch) {
        int rows = jdbc.update(SET, epoch, epoch);
        if (rows == Counts.FAILED) throw new IllegalStateException();
    }
}
