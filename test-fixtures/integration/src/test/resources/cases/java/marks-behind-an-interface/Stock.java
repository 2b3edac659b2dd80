package shop;

import dev.fencing.annotations.*;
import org.springframework.jdbc.core.JdbcTemplate;
import java.util.function.Function;

interface Claims {
    @ClaimStatement(externalArbiter = "a sequence")
    long claim();
}

class Stock extends Step implements Port {
    JdbcTemplate jdbc;

    @Override
    @FencedWrite("inventory")
    public int store(@FencingEpoch long epoch) {
        return jdbc.update("UPDATE inventory SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", epoch, epoch);
    }
}

class AsFunction implements Function<Long, Integer> {
    Stock stock;

    // expect: UnverifiableEpoch
    @Override
    public Integer apply(@FencingEpoch Long epoch) {
        return stock.store(epoch);
    }
}
