package cases.reactive;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import org.springframework.r2dbc.core.DatabaseClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The epoch of a claim arrives later, and is handed to whoever waits for it. */
class ReactiveClaims {

    private final DatabaseClient client;

    ReactiveClaims(DatabaseClient client) {
        this.client = client;
    }

    @ClaimStatement
    Mono<Long> claim(long job) {
        // expect: none
        return client.sql("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = :id AND status = 'due' RETURNING lease_epoch")
                .bind("id", job)
                .map(row -> row.get(0, Long.class))
                .one();
    }

    @FencedWrite("inventory")
    Mono<Long> clear(String sku, @FencingEpoch long epoch) {
        // expect: none
        return client.sql("UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch")
                .bind("epoch", epoch)
                .bind("sku", sku)
                .fetch()
                .rowsUpdated();
    }

    Mono<Long> run(long job, String sku) {
        // expect: none
        return claim(job).flatMap(epoch -> clear(sku, epoch));
    }

    Flux<Long> versions(List<Long> versions, String sku) {
        // expect: EpochNotFromClaim
        return Flux.fromIterable(versions).flatMap(version -> clear(sku, version));
    }
}
