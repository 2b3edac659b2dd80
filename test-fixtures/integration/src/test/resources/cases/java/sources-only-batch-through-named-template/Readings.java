package com.example.meters;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcDaoSupport;

class Readings extends NamedParameterJdbcDaoSupport {

    // expect: none
    @FencedWrite("meter")
    int inherited(FencingToken token) {
        return getJdbcTemplate().update("DELETE FROM meter WHERE writer_epoch < ?", token.epoch());
    }

    // expect: EpochNotFromClaim
    @FencedWrite("meter")
    int forged(FencingToken token) {
        return getNamedParameterJdbcTemplate().getJdbcOperations().update("DELETE FROM meter WHERE writer_epoch < ?", 99);
    }
}
