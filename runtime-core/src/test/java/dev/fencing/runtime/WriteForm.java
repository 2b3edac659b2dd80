package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;

/** The statement forms by which a holder writes its row. The model predicts the outcome of each. */
enum WriteForm {

    /** One write per claim. */
    STRICT {
        @Override
        WriteOutcome run(TestDatabase database, Connection connection, Values values) throws SQLException {
            return values.fill(JobService.SET_ONCE.bind(values.token())).execute(connection);
        }
    },

    /** Any number of writes per claim. */
    REENTRANT {
        @Override
        WriteOutcome run(TestDatabase database, Connection connection, Values values) throws SQLException {
            return values.fill(JobService.SET.bind(values.token())).execute(connection);
        }
    },

    /** Ordered by a sequence number within the claim. */
    NUMBERED {
        @Override
        WriteOutcome run(TestDatabase database, Connection connection, Values values) throws SQLException {
            return values.fill(JobService.SET_NUMBERED.bind(values.token()))
                    .set("seq", values.seq())
                    .execute(connection);
        }
    },

    BATCH {
        @Override
        WriteOutcome run(TestDatabase database, Connection connection, Values values) throws SQLException {
            return JobService.SET
                    .batch(values.token())
                    .add(Map.of("quantity", values.quantity(), "sku", values.sku()))
                    .execute(connection)
                    .get(0);
        }
    },

    BULK {
        @Override
        WriteOutcome run(TestDatabase database, Connection connection, Values values) throws SQLException {
            return values.fill(SET_ALL.bind(values.token())).expect(1).execute(connection);
        }
    },

    /** Recreates a deleted row. */
    UPSERT {
        @Override
        WriteOutcome run(TestDatabase database, Connection connection, Values values) throws SQLException {
            return values.fill(JobService.upsert(database).bind(values.token())).execute(connection);
        }
    };

    private static final FencedStatement SET_ALL = FencedStatement.bulk(
            "UPDATE inventory SET quantity = :quantity, writer_epoch = :epoch"
                    + " WHERE sku = :sku AND writer_epoch <= :epoch",
            JobService.STOCK.reentrant());

    /** The value, the row and the claim of a write. */
    record Values(FencingToken token, String sku, int quantity, long seq) {

        BoundStatement fill(BoundStatement statement) {
            return statement.set("quantity", quantity).set("sku", sku);
        }
    }

    /** Writes the row, in the caller's transaction. */
    abstract WriteOutcome run(TestDatabase database, Connection connection, Values values) throws SQLException;
}
