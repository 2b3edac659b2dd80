import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import java.util.*;
import java.util.function.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.web.bind.annotation.*;

class Stock {
    JdbcTemplate jdbc;

    @FencedWrite("inventory")
    int clear(String sku, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?", epoch, sku, epoch);
    }
}

class ClearTea implements Consumer<Long> {
    Stock stock;

    // expect: UnverifiableEpoch
    public void accept(@FencingEpoch Long epoch) {
        if (stock.clear("tea", epoch) == 0) throw new IllegalStateException();
    }
}

class ClearRice implements Comparable<Long> {
    Stock stock;

    // expect: UnverifiableEpoch
    public int compareTo(@FencingEpoch Long epoch) {
        return stock.clear("rice", epoch);
    }
}

// expect: none
class Pass<T> implements Consumer<T> {
    Consumer<T> next;
    public void accept(T value) { next.accept(value); }
    int compare(Comparable<Long> other) { return other.compareTo(1L); }
}

interface Port { int set(long epoch); }

class Real implements Port {
    Stock stock;

    @Override public int set(@FencingEpoch long epoch) { return stock.clear("tea", epoch); }
}

class Adapter implements LongConsumer {
    Port port;

    public void accept(long epoch) {
        // expect: UnverifiableEpoch
        if (port.set(epoch) == 0) throw new IllegalStateException();
    }
}

class Job {
    ClearTea tea;
    Adapter adapter;

    void run(@FencingEpoch long epoch) {
        tea.accept(epoch);
        adapter.accept(epoch);

        // expect: EpochNotFromClaim
        tea.accept(System.currentTimeMillis());
    }
}
