package cases.untypedlambdas;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;
import org.hibernate.Session;
import org.jdbi.v3.core.Jdbi;
import org.jooq.DSLContext;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.PreparedStatementCreator;

/** Statements and connections that a library passes to a lambda whose parameter names no type. */
class Lambdas {

    private static final String CLEAR =
            "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";

    private final JdbcTemplate jdbc;
    private final Jdbi jdbi;
    private final DSLContext dsl;

    Lambdas(JdbcTemplate jdbc, Jdbi jdbi, DSLContext dsl) {
        this.jdbc = jdbc;
        this.jdbi = jdbi;
        this.dsl = dsl;
    }

    @FencedWrite("inventory")
    int setter(String sku, FencingToken token) {
        return jdbc.update(CLEAR, ps -> {
            // expect: EpochNotFromClaim
            ps.setLong(1, System.nanoTime());

            ps.setString(2, sku);
            ps.setLong(3, token.epoch());
        });
    }

    @FencedWrite("inventory")
    int creator(String sku, FencingToken token) {
        return jdbc.update(con -> {
            PreparedStatement ps = con.prepareStatement(CLEAR);

            // expect: EpochNotFromClaim
            ps.setLong(1, System.nanoTime());

            ps.setString(2, sku);
            ps.setLong(3, token.epoch());
            return ps;
        });
    }

    @FencedWrite("inventory")
    int creatorVar(String sku, FencingToken token) {
        PreparedStatementCreator creator = con -> {
            var ps = con.prepareStatement(CLEAR);

            // expect: EpochNotFromClaim
            ps.setLong(1, System.currentTimeMillis());

            ps.setString(2, sku);
            ps.setLong(3, token.epoch());
            return ps;
        };
        return jdbc.update(creator);
    }

    @FencedWrite("inventory")
    int[][] batch(List<String> skus, FencingToken token) {
        return jdbc.batchUpdate(CLEAR, skus, 100, (ps, sku) -> {
            // expect: EpochNotFromClaim
            ps.setLong(1, System.nanoTime());

            ps.setString(2, sku);
            ps.setLong(3, token.epoch());
        });
    }

    @FencedWrite("inventory")
    Integer callback(String sku, FencingToken token) {
        return jdbc.execute(CLEAR, (java.sql.PreparedStatement ps) -> {
            // expect: EpochNotFromClaim
            ps.setLong(1, System.nanoTime());

            ps.setString(2, sku);
            ps.setLong(3, token.epoch());
            return ps.executeUpdate();
        });
    }

    @FencedWrite("inventory")
    int handle(String sku, FencingToken token) {
        return jdbi.withHandle(h -> h.createUpdate(
                        "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch")
                // expect: EpochNotFromClaim
                .bind("epoch", System.nanoTime())

                .bind("sku", sku)
                .execute());
    }

    @FencedWrite("inventory")
    void work(Session session, String sku, FencingToken token) {
        session.doWork(con -> {
            try (PreparedStatement ps = con.prepareStatement(CLEAR)) {
                // expect: EpochNotFromClaim
                ps.setLong(1, System.nanoTime());

                ps.setString(2, sku);
                ps.setLong(3, token.epoch());
                ps.executeUpdate();
            }
        });
    }

    @FencedWrite("inventory")
    int connection(String sku, FencingToken token) {
        return dsl.connectionResult(c -> {
            try (PreparedStatement ps = c.prepareStatement(CLEAR)) {
                // expect: EpochNotFromClaim
                ps.setLong(1, System.nanoTime());

                ps.setString(2, sku);
                ps.setLong(3, token.epoch());
                return ps.executeUpdate();
            }
        });
    }

    void any(Session session, String statement) {
        session.doWork(c -> {
            // expect: UnverifiableSql
            c.createStatement().executeUpdate(statement);
        });
    }

    interface Work {
        int on(Connection con, String sku) throws SQLException;
    }

    private final Work clear = (con, sku) -> {
        try (PreparedStatement ps = con.prepareStatement("SELECT 1")) {
            return ps.executeUpdate();
        }
    };

    int own(Work work) {
        return 0;
    }

    int passed(String statement) {
        // expect: UnverifiableSql
        return own((con, sku) -> con.createStatement().executeUpdate(statement));
    }

    Integer cast(String statement) {
        // expect: UnverifiableSql
        return jdbc.execute((ConnectionCallback<Integer>) c -> c.createStatement().executeUpdate(statement));
    }

    PreparedStatementCreator made(String statement) {
        // expect: UnverifiableSql
        return con -> con.prepareStatement(statement);
    }

    void consumed(String statement) {
        // expect: UnverifiableSql
        Function<Connection, Object> work = c -> prepared(c, statement);

        work.apply(null);
    }

    private static Object prepared(Connection con, String statement) {
        try {
            return con.prepareStatement(statement);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
