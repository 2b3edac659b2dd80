package demo;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.data.repository.CrudRepository;
import org.springframework.jdbc.core.JdbcTemplate;

/** Without a compiler, only inferred types show which calls write and which values are tokens. */
abstract class Inferred<R extends Runnable & Inferred.Items> {
    public static final String DELETE = "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?";

    record Inventory(String sku) {}

    interface Items extends CrudRepository<Inventory, String> {}

    record Job(Items items) {}

    record Box<T>(T value) {}

    JdbcTemplate jdbc;
    Items items;

    abstract <T> T retry(Supplier<T> work);

    // expect: UnfencedWrite
    void nestedArguments(Map<String, List<Job>> jobs) {
        jobs.get("a").forEach(job -> job.items().deleteAll());
    }

    // expect: UnfencedWrite
    void genericHolder(Box<Box<Items>> box) {
        box.value().value().deleteAll();
    }

    // expect: UnfencedWrite
    void genericMethod(Job job) {
        retry(() -> job.items()).deleteAll();
    }

    // expect: UnfencedWrite
    void mappedStream(List<Job> jobs) {
        jobs.stream().map(Job::items).forEach(each -> each.deleteAll());
    }

    // expect: UnfencedWrite
    void arrayElement(Items[] all) {
        all[0].deleteAll();
    }

    // expect: UnfencedWrite
    void secondBound(R items) {
        items.deleteAll();
    }

    // expect: UnfencedWrite
    void patternOutOfScope(Object other) {
        if (other instanceof String items) {
            items.length();
        }
        items.deleteAll();
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    int counted(reactor.core.publisher.Flux<FencingToken> t) {
        return t.reduce(0L, (a, b) -> a + 1)
                .map(e -> jdbc.update(DELETE, "a", e))
                .block();
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    int reduced(List<FencingToken> t) {
        return t.stream().reduce(0, (n, x) -> jdbc.update(DELETE, "a", n), Integer::sum);
    }
}
