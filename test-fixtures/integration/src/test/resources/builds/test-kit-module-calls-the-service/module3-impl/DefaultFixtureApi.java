package com.fixtureco.app.impl;

import com.fixtureco.app.api.FixtureApi;
import dev.fencing.annotations.NonJobWriter;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

@Service
@NonJobWriter(tables = "fixture", reason = "edits in the web UI")
public class DefaultFixtureApi implements FixtureApi {
    @Autowired JdbcTemplate jdbc;

    @Override
    public void close(long id) {
        jdbc.update("UPDATE fixture SET state = 'closed' WHERE id = ?", id);
    }
}
