package example;

import static org.jooq.impl.DSL.field;
import static org.jooq.impl.DSL.table;

import dev.fencing.annotations.ClaimStatement;
import java.util.HashMap;
import java.util.Map;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;

class Constants {
    static final String DONE = "done";
    static final Field<Long> ID = field("id", Long.class);
    static final Field<Long> EPOCH = field("lease_epoch", Long.class);
    static final Field<String> STATUS = field("status", String.class);

    JdbcTemplate jdbc;
    NamedParameterJdbcTemplate named;
    DSLContext create;

    // expect: none
    int purgeByName() {
        return named.update("DELETE FROM jobs WHERE status = :status", Map.of("status", DONE));
    }

    // expect: UnfencedAcknowledgement
    int purgeEither(boolean all) {
        return jdbc.update("DELETE FROM jobs WHERE status = ?", all ? "claimed" : DONE);
    }

    // expect: UnfencedAcknowledgement
    int purgeReplaced(String other) {
        Map<String, Object> values = new HashMap<>();
        values.put("status", DONE);
        if (other != null) {
            values.put("status", other);
        }
        return named.update("DELETE FROM jobs WHERE status = :status", values);
    }

    // expect: none
    int purgeListed() {
        return create.deleteFrom(table("jobs")).where(STATUS.in(DONE, "failed")).execute();
    }

    // expect: none
    @ClaimStatement
    Long claimNext() {
        return create.update(table("jobs"))
                .set(STATUS, "claimed")
                .set(EPOCH, EPOCH.plus(1))
                .where(ID.in(DSL.select(ID).from(table("jobs")).where(STATUS.eq("pending")).limit(1).forUpdate()))
                .returningResult(EPOCH)
                .fetchOne(EPOCH);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    Long claimUnlocked() {
        return create.update(table("jobs"))
                .set(STATUS, "claimed")
                .set(EPOCH, EPOCH.plus(1))
                .where(ID.in(DSL.select(ID).from(table("jobs")).where(STATUS.eq("pending")).limit(1)))
                .returningResult(EPOCH)
                .fetchOne(EPOCH);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    Long readsAfterTheCommit(long id) {
        int rows = create.update(table("jobs"))
                .set(STATUS, "claimed")
                .set(EPOCH, EPOCH.plus(1))
                .where(ID.eq(id).and(STATUS.eq("pending")))
                .execute();
        return rows == 0 ? null : create.select(EPOCH).from(table("jobs")).where(ID.eq(id)).fetchOne(EPOCH);
    }
}
