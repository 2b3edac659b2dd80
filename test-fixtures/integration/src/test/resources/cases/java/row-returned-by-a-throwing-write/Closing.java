package com.example.helpdesk;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

record Closing(JdbcClient client, JdbcTemplate jdbc, Connection connection) {

    private static final String CLOSE = "UPDATE ticket SET state = 'CLOSED', writer_epoch = ? WHERE writer_epoch < ? RETURNING state";

    @FencedWrite("ticket")
    String single(@FencingEpoch long epoch) {
        return client.sql(CLOSE).params(epoch, epoch).query(String.class).single();
    }

    @FencedWrite("ticket")
    String forObject(@FencingEpoch long epoch) {
        return jdbc.queryForObject(CLOSE, String.class, epoch, epoch);
    }

    @FencedWrite("ticket")
    String fromAList(@FencingEpoch long epoch) {
        List<String> states = jdbc.queryForList(CLOSE, String.class, epoch, epoch);
        if (states.isEmpty()) {
            throw new IllegalStateException("superseded");
        }
        return states.get(0);
    }

    @FencedWrite("ticket")
    String fromAResultSet(@FencingEpoch long epoch) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(CLOSE)) {
            update.setLong(1, epoch);
            update.setLong(2, epoch);
            ResultSet rows = update.executeQuery();
            if (!rows.next()) {
                throw new IllegalStateException("superseded");
            }
            return rows.getString(1);
        }
    }

    @FencedWrite("ticket")
    Optional<String> optional(@FencingEpoch long epoch) {
        return client.sql(CLOSE).params(epoch, epoch).query(String.class).optional();
    }

    int throughAService(@FencingEpoch long epoch) {
        return optional(epoch).map(String::length).orElseThrow(IllegalStateException::new);
    }

    @FencedWrite("ticket")
    String orNull(@FencingEpoch long epoch) {
        try {
            return jdbc.queryForObject(CLOSE, String.class, epoch, epoch);
        } catch (DataAccessException e) {
            return null;
        }
    }

    @FencedWrite("ticket")
    int counted(@FencingEpoch long epoch) {
        return jdbc.queryForObject("WITH closed AS (" + CLOSE + ") SELECT count(*) FROM closed", Integer.class, epoch, epoch);
    }

    // expect: none
    void eachOfTheseThrows(@FencingEpoch long epoch) throws SQLException {
        single(epoch);
        forObject(epoch);
        fromAList(epoch);
        fromAResultSet(epoch);
        throughAService(epoch);
    }

    // expect: FencedResultIgnored
    void dropsAnOptional(@FencingEpoch long epoch) {
        optional(epoch);
    }

    // expect: FencedResultIgnored
    void dropsANull(@FencingEpoch long epoch) {
        orNull(epoch);
    }

    // expect: FencedResultIgnored
    void dropsACount(@FencingEpoch long epoch) {
        counted(epoch);
    }

    // expect: FencedOutSwallowed
    void catchesTheException(List<Long> ids, @FencingEpoch long epoch) {
        for (long id : ids) {
            try {
                single(epoch);
            } catch (RuntimeException e) {
                System.err.println(e);
            }
        }
    }
}
