package com.example.depot;

import dev.fencing.annotations.FencedJob;
import dev.fencing.annotations.NonJobWriter;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.sqlobject.statement.SqlUpdate;
import org.jooq.impl.DSL;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class Writes {
    private static final String CLOSE = "UPDATE parcel SET open = false";

    interface Statements {
        @SqlUpdate("UPDATE parcel SET open = false")
        void close();
    }

    private final DataSource pool;
    private final JdbcTemplate own;
    private final JdbcTemplate named;
    private final JdbcTemplate reports;
    private final Jdbi jdbi;
    private Connection kept;

    Writes(DataSource pool, @Qualifier("mainTemplate") JdbcTemplate named, @Qualifier("reports") JdbcTemplate reports) {
        this.pool = pool;
        this.own = new JdbcTemplate(pool);
        this.named = named;
        this.reports = reports;
        this.jdbi = Jdbi.create(pool);
    }

    // expect: none
    @FencedJob(value = "same", transactions = FencedJob.Transactions.EACH)
    public void samePool() throws SQLException {
        own.update(CLOSE);
        named.update(CLOSE);
        jdbi.useHandle(handle -> handle.execute(CLOSE));
        jdbi.onDemand(Statements.class).close();
        jdbi.useExtension(Statements.class, statements -> statements.close());
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            close(connection);
            DSL.using(connection).deleteFrom(DSL.table("parcel")).execute();
            connection.commit();
        }
    }

    @FencedJob(value = "other", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.EACH)
    public void otherPools(String url) throws SQLException {
        // expect: UnfencedWrite
        reports.update(CLOSE);

        // expect: UnfencedWrite
        onReports(CLOSE);

        // expect: UnfencedWrite
        DriverManager.getConnection(url).prepareStatement(CLOSE).executeUpdate();

        // expect: UnfencedWrite
        new JdbcTemplate(new DriverManagerDataSource(url)).update(CLOSE);

        // expect: UnfencedWrite
        new JdbcTemplate(pool.unwrap(DataSource.class)).update(CLOSE);

        // expect: UnfencedWrite
        Jdbi.create(url).useHandle(handle -> handle.execute(CLOSE));

        // expect: UnfencedWrite
        Jdbi.create(url).onDemand(Statements.class).close();

        // expect: UnfencedWrite
        kept.prepareStatement(CLOSE).executeUpdate();

        // Some databases commit before and after it.
        // expect: UnfencedWrite
        own.execute("TRUNCATE TABLE parcel");
    }

    // A non-job writer may use any pool.
    // expect: none
    @NonJobWriter(tables = "parcel", reason = "the report page")
    public void edit() {
        closeOnReports();
    }

    private void closeOnReports() {
        reports.update(CLOSE);
    }

    private void onReports(String sql) {
        reports.update(sql);
    }

    private void close(Connection connection) throws SQLException {
        connection.prepareStatement(CLOSE).executeUpdate();
    }
}
