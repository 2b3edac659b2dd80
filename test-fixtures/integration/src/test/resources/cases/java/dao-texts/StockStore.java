package cases.daotexts;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;

interface StockStore {

    @FencedWrite("inventory")
    boolean release(String sku, FencingToken token);

    @FencedWrite("inventory")
    int clear(String sku, FencingToken token);
}
