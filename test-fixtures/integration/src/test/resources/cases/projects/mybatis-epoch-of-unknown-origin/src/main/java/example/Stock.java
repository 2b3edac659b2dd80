package example;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import java.util.Optional;

interface Stock {

    @FencedWrite("inventory")
    int remove(String sku, @FencingEpoch long epoch);

    @FencedWrite("inventory")
    int removeEach(List<Long> all, @FencingEpoch long epoch);

    default Optional<Integer> removeWithUnknownEpoch(Optional<?> version) {
        return version.map(each -> remove("a", (Long) each));
    }
}
