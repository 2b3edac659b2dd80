package com.example.depot;

import dev.fencing.annotations.NonJobWriter;
import org.springframework.jdbc.core.JdbcTemplate;

class Dao {
    JdbcTemplate jdbc;

    void close() {
        jdbc.update("UPDATE parcel SET open = false");
    }
}

@NonJobWriter(tables = "parcel", reason = "the counter's web page")
class Desk {
    Dao dao;

    public void close() {
        dao.close();
    }
}
