package cases.daotexts;

import dev.fencing.runtime.FencingToken;
import java.util.List;
import java.util.Optional;

/** Results that streams carry. */
class Visitor {

    private final StockStore stock;

    Visitor(StockStore stock) {
        this.stock = stock;
    }

    boolean all(List<String> skus, FencingToken token) {
        return skus.stream().allMatch(sku -> stock.release(sku, token));
    }

    void allForNobody(List<String> skus, FencingToken token) {
        // expect: FencedResultIgnored
        skus.forEach(sku -> stock.release(sku, token));
    }

    void peeked(List<String> skus, FencingToken token) {
        // expect: FencedResultIgnored
        skus.stream().peek(sku -> stock.release(sku, token)).toList();
    }

    long counted(List<String> skus, FencingToken token) {
        return skus.stream().filter(sku -> stock.release(sku, token)).count();
    }

    Optional<Integer> first(Optional<String> sku, FencingToken token) {
        return sku.map(each -> stock.clear(each, token)).filter(rows -> rows > 0);
    }

    void thrown(Optional<String> sku, FencingToken token) {
        sku.map(each -> stock.clear(each, token)).ifPresent(rows -> {
            if (rows == 0) {
                throw new IllegalStateException("superseded");
            }
        });
    }

    void printed(Optional<String> sku, FencingToken token) {
        // expect: FencedResultIgnored
        sku.map(each -> stock.clear(each, token)).ifPresent(rows -> System.out.println(rows));
    }

    void reference(List<String> skus, FencingToken token) {
        // expect: FencedResultIgnored
        skus.stream().map(sku -> stock.clear(sku, token)).forEach(System.out::println);
    }

    int reduced(List<String> skus, FencingToken token) {
        return skus.stream().map(sku -> stock.clear(sku, token)).reduce(0, Integer::sum);
    }
}
