package cases.reactive;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.Result;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.reactivestreams.Publisher;
import org.springframework.r2dbc.core.DatabaseClient;
import reactor.core.publisher.Mono;

/** Values of reactive statements, one by one, in tuples and in objects. */
class BoundTuples {

    record Take(String sku, long epoch) {}

    private static final String EMPTY = "UPDATE inventory SET quantity = 0, writer_epoch = $1 WHERE sku = $2 AND writer_epoch < $1";
    private static final String NAMED = "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch";

    private final DatabaseClient client;
    private final Pool pool;

    BoundTuples(DatabaseClient client, Pool pool) {
        this.client = client;
        this.pool = pool;
    }

    @FencedWrite("inventory")
    Mono<Long> values(String sku, FencingToken token) {
        // expect: none
        return client.sql(NAMED).bindValues(Map.of("sku", sku, "epoch", token.epoch())).fetch().rowsUpdated();
    }

    @FencedWrite("inventory")
    Mono<Long> properties(Take take) {
        // expect: EpochNotFromClaim
        return client.sql(NAMED).bindProperties(take).fetch().rowsUpdated();
    }

    @FencedWrite("inventory")
    Publisher<? extends Result> driver(Connection connection, String sku, @FencingEpoch long epoch) {
        // expect: none
        return connection.createStatement(EMPTY).bind("$1", epoch).bind("$2", sku).execute();
    }

    @FencedWrite("inventory")
    Publisher<? extends Result> driverAtRandom(Connection connection, String sku) {
        // expect: EpochNotFromClaim
        return connection.createStatement(EMPTY)
                .bind(0, UUID.randomUUID().getMostSignificantBits())
                .bind(1, sku)
                .execute();
    }

    @FencedWrite("inventory")
    Future<Integer> tuple(String sku, long generation) {
        Tuple tuple = Tuple.of(generation, sku);
        // expect: EpochNotFromClaim
        return pool.preparedQuery(EMPTY).execute(tuple).map(RowSet::rowCount);
    }

    @FencedWrite("inventory")
    Future<Integer> filledTuple(String sku, @FencingEpoch long epoch) {
        Tuple tuple = Tuple.tuple().addLong(epoch).addString(sku);
        // expect: none
        return pool.preparedQuery(EMPTY).execute(tuple).map(RowSet::rowCount);
    }

    @FencedWrite("inventory")
    Future<Integer> filledTupleByClock(String sku) {
        Tuple tuple = Tuple.tuple().addLong(System.nanoTime()).addString(sku);
        // expect: EpochNotFromClaim
        return pool.preparedQuery(EMPTY).execute(tuple).map(RowSet::rowCount);
    }

    @FencedWrite("inventory")
    Future<Integer> batch(List<String> skus, @FencingEpoch long epoch) {
        List<Tuple> rows = skus.stream().map(sku -> Tuple.of(epoch, sku)).toList();
        // expect: none
        return pool.preparedQuery(EMPTY).executeBatch(rows).map(RowSet::rowCount);
    }

    @FencedWrite("inventory")
    Future<Integer> batchByClock(List<String> skus) {
        List<Tuple> rows = skus.stream().map(sku -> Tuple.of(System.nanoTime(), sku)).toList();
        // expect: EpochNotFromClaim
        return pool.preparedQuery(EMPTY).executeBatch(rows).map(RowSet::rowCount);
    }
}
