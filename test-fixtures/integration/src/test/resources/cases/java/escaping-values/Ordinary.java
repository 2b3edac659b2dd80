package demo;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import io.micrometer.core.instrument.Timer;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.springframework.batch.item.database.builder.JdbcBatchItemWriterBuilder;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.namedparam.SqlParameterSourceUtils;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.util.Assert;

class Ordinary {
    public static final String DELETE = "DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch";

    static class Row {
        long epoch;

        void setEpoch(long epoch) {
            this.epoch = epoch;
        }
    }

    record Command(String sku, @FencingEpoch long epoch) {}

    JdbcClient client;
    NamedParameterJdbcTemplate named;

    // expect: none
    @FencedWrite("inventory")
    int stamped(Row row, @FencingEpoch long epoch) {
        row.setEpoch(epoch);
        return client.sql(DELETE).paramSource(row).update();
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    int sometimesStamped(Row row, boolean flag, @FencingEpoch long epoch) {
        if (flag) {
            row.setEpoch(epoch);
        }
        return client.sql(DELETE).paramSource(row).update();
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    int stampedThenChanged(Row row, @FencingEpoch long epoch) {
        Row alias = row;
        row.setEpoch(epoch);
        alias.setEpoch(System.nanoTime());
        return client.sql(DELETE).paramSource(row).update();
    }

    // expect: none
    @FencedWrite("inventory")
    int[] stampedInALoop(List<Row> rows, @FencingEpoch long epoch) {
        rows.forEach(row -> row.setEpoch(epoch));
        return named.batchUpdate(DELETE, SqlParameterSourceUtils.createBatch(rows));
    }

    // expect: none
    @FencedWrite("inventory")
    int[] countedIndexesInABatch(DataSource source, List<String> skus, @FencingEpoch long epoch) throws SQLException {
        try (var connection = source.getConnection();
                var delete = connection.prepareStatement("DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?")) {
            for (String sku : skus) {
                bind(delete, sku, epoch);
                delete.addBatch();
            }
            return delete.executeBatch();
        }
    }

    private static void bind(PreparedStatement statement, String sku, long epoch) throws SQLException {
        int index = 0;
        statement.setString(++index, sku);
        statement.setLong(++index, epoch);
    }

    // expect: none
    @FencedWrite("inventory")
    Object commandWriter() {
        return new JdbcBatchItemWriterBuilder<Command>().sql(DELETE).beanMapped().build();
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object rowWriter() {
        return new JdbcBatchItemWriterBuilder<Row>().sql(DELETE).beanMapped().build();
    }

    // expect: none
    void timed(Timer timer, Row row, @FencingEpoch long epoch) {
        require(timer.record(() -> stamped(row, epoch)));
    }

    // expect: FencedResultIgnored
    void onlyTimed(Timer timer, Row row, @FencingEpoch long epoch) {
        timer.record(() -> stamped(row, epoch));
    }

    // expect: FencedResultIgnored
    void onlyNotNull(Row row, @FencingEpoch long epoch) {
        Assert.notNull(stamped(row, epoch), "failed");
    }

    // expect: none
    void fanOut(List<Row> rows, @FencingEpoch long epoch) {
        var futures = rows.stream().map(row -> CompletableFuture.supplyAsync(() -> stamped(row, epoch))).toList();
        for (var future : futures) {
            require(future.join());
        }
    }

    // expect: FencedOutSwallowed
    void recovered(Row first, Row second, @FencingEpoch long epoch) {
        CompletableFuture.runAsync(() -> require(stamped(first, epoch))).exceptionally(e -> null).join();
        require(stamped(second, epoch));
    }

    private static void require(int rows) {
        if (rows != 1) {
            throw new IllegalStateException("superseded");
        }
    }
}
