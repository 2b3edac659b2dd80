package com.example.beans;

import java.sql.ResultSet;
import java.sql.SQLException;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.mapper.RowMapper;
import org.jdbi.v3.core.statement.StatementContext;

class Mappers {

    static class JobMapper implements RowMapper<Job> {
        // expect: none
        @Override
        public Job map(ResultSet row, StatementContext context) throws SQLException {
            return new Job(row.getLong("id"), row.getLong("lease_epoch"));
        }
    }

    // expect: none
    void registered(Jdbi plain, Worker worker) {
        Jdbi jdbi = plain.registerRowMapper(Job.class, new JobMapper());
        Job job = jdbi.withHandle(handle -> worker.claim().get(0));
        worker.finish(job);
    }
}
