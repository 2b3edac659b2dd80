import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The batches of Spring 7.1. Every entry must bind the epoch. */
record Stock(JdbcClient jdbc) {
    record Change(String sku, @FencingEpoch long epoch) {}

    @FencedWrite("inventory")
    int[] named(@FencingEpoch long epoch) {
        return jdbc.sql("UPDATE inventory SET writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch").batch()
                .entry(row -> row.param("sku", "a").param("epoch", epoch))
                .entry(row -> row.param("sku", "b").param("epoch", epoch))
                .update();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    int[] namedWithClock(@FencingEpoch long epoch) {
        return jdbc.sql("UPDATE inventory SET writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch").batch()
                .entry(row -> row.param("sku", "a").param("epoch", epoch))
                .entry(row -> row.param("sku", "b").param("epoch", System.nanoTime()))
                .update();
    }

    @FencedWrite("inventory")
    int[] inOrder(@FencingEpoch long epoch) {
        return jdbc.sql("UPDATE inventory SET writer_epoch = ? WHERE sku = ? AND writer_epoch < ?").batch()
                .entry(row -> row.param(epoch).param("a").param(epoch))
                .entry(row -> row.param(epoch).param("b").param(epoch))
                .update();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    int[] inOrderWithClock(@FencingEpoch long epoch) {
        return jdbc.sql("UPDATE inventory SET writer_epoch = ? WHERE sku = ? AND writer_epoch < ?").batch()
                .entry(row -> row.param(epoch).param("a").param(epoch))
                .entry(row -> row.param(epoch).param("b").param(System.nanoTime()))
                .update();
    }

    @FencedWrite("inventory")
    int[] indexed(@FencingEpoch long epoch) {
        return jdbc.sql("UPDATE inventory SET writer_epoch = ? WHERE sku = ? AND writer_epoch < ?").batch()
                .entry(row -> row.param(1, epoch).param(2, "a").param(3, epoch))
                .update();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    int[] indexedWithClock(@FencingEpoch long epoch) {
        return jdbc.sql("UPDATE inventory SET writer_epoch = ? WHERE sku = ? AND writer_epoch < ?").batch()
                .entry(row -> row.param(1, epoch).param(2, "a").param(3, System.nanoTime()))
                .update();
    }

    @FencedWrite("inventory")
    int[] lists(@FencingEpoch long epoch) {
        return jdbc.sql("UPDATE inventory SET writer_epoch = ? WHERE sku = ? AND writer_epoch < ?").batch()
                .entry(List.of(epoch, "a", epoch))
                .entry(List.of(epoch, "b", epoch))
                .update();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    int[] listsWithClock(@FencingEpoch long epoch) {
        return jdbc.sql("UPDATE inventory SET writer_epoch = ? WHERE sku = ? AND writer_epoch < ?").batch()
                .entry(List.of(epoch, "a", epoch))
                .entry(List.of(epoch, "b", System.nanoTime()))
                .update();
    }

    @FencedWrite("inventory")
    int[] maps(@FencingEpoch long epoch) {
        return jdbc.sql("UPDATE inventory SET writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch").batch()
                .entry(Map.of("sku", "b", "epoch", epoch))
                .entry(row -> row.param("sku", "a").param("epoch", epoch))
                .update();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    int[] mapsWithClock(@FencingEpoch long epoch) {
        return jdbc.sql("UPDATE inventory SET writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch").batch()
                .entry(Map.of("sku", "b", "epoch", System.nanoTime()))
                .entry(row -> row.param("sku", "a").param("epoch", epoch))
                .update();
    }

    @FencedWrite("inventory")
    int[] objects(@FencingEpoch long epoch) {
        return jdbc.sql("UPDATE inventory SET writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch").batch()
                .entries(new Change("a", epoch), new Change("b", epoch))
                .update();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    int[] objectsWithClock(@FencingEpoch long epoch) {
        return jdbc.sql("UPDATE inventory SET writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch").batch()
                .entries(new Change("a", epoch), new Change("b", System.nanoTime()))
                .update();
    }

    @FencedWrite("inventory")
    int[] mapped(List<String> skus, @FencingEpoch long epoch) {
        return jdbc.sql("UPDATE inventory SET writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch").batch()
                .entries(skus.stream().map(sku -> new Change(sku, epoch)).toList())
                .update();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    int[] mappedWithClock(List<String> skus, @FencingEpoch long epoch) {
        return jdbc.sql("UPDATE inventory SET writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch").batch()
                .entries(skus.stream().map(sku -> new Change(sku, System.nanoTime())).toList())
                .update();
    }

    @FencedWrite("inventory")
    int[] source(@FencingEpoch long epoch) {
        return jdbc.sql("UPDATE inventory SET writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch").batch()
                .entry(row -> row.paramSource(new Change("a", epoch)))
                .update();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    int[] sourceWithClock(@FencingEpoch long epoch) {
        return jdbc.sql("UPDATE inventory SET writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch").batch()
                .entry(row -> row.paramSource(new Change("a", System.nanoTime())))
                .update();
    }

    @FencedWrite("inventory")
    int[] loop(List<String> skus, @FencingEpoch long epoch) {
        var batch = jdbc.sql("UPDATE inventory SET writer_epoch = ? WHERE sku = ? AND writer_epoch < ?").batch();
        for (String sku : skus) {
            batch.entry(row -> row.param(epoch).param(sku).param(epoch));
        }
        return batch.update();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    int[] loopWithClock(List<String> skus, @FencingEpoch long epoch) {
        var batch = jdbc.sql("UPDATE inventory SET writer_epoch = ? WHERE sku = ? AND writer_epoch < ?").batch();
        for (String sku : skus) {
            batch.entry(row -> row.param(epoch).param(sku).param(System.nanoTime()));
        }
        return batch.update();
    }

    @FencedWrite("inventory")
    int[] each(List<String> skus, @FencingEpoch long epoch) {
        JdbcClient.BatchSpec batch = jdbc.sql("UPDATE inventory SET writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch").batch();
        skus.forEach(sku -> batch.entry(row -> row.param("sku", sku).param("epoch", epoch)));
        return batch.update();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    int[] eachWithClock(List<String> skus, @FencingEpoch long epoch) {
        JdbcClient.BatchSpec batch = jdbc.sql("UPDATE inventory SET writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch").batch();
        skus.forEach(sku -> batch.entry(row -> row.param("sku", sku).param("epoch", System.nanoTime())));
        return batch.update();
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    int[] unknownEntry(Consumer<JdbcClient.BatchEntry> other, @FencingEpoch long epoch) {
        return jdbc.sql("UPDATE inventory SET writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch").batch()
                .entry(other)
                .entry(row -> row.param("sku", "a").param("epoch", epoch))
                .update();
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    int[] passedOn(Consumer<JdbcClient.BatchSpec> other, @FencingEpoch long epoch) {
        var batch = jdbc.sql("UPDATE inventory SET writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch").batch();
        other.accept(batch);
        return batch
                .entry(row -> row.param("sku", "a").param("epoch", epoch))
                .update();
    }

    // expect: FencedResultIgnored
    @FencedWrite("inventory")
    void ignored(@FencingEpoch long epoch) {
        jdbc.sql("UPDATE inventory SET writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch").batch()
                .entry(row -> row.param("sku", "a").param("epoch", epoch))
                .update();
    }

    // expect: FencedResultIgnored
    @FencedWrite("inventory")
    boolean onlyLength(@FencingEpoch long epoch) {
        return jdbc.sql("UPDATE inventory SET writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch").batch()
                .entry(row -> row.param("sku", "a").param("epoch", epoch))
                .update().length > 0;
    }
}
