import dev.fencing.annotations.*;
import dev.fencing.runtime.CurrentJob;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.*;

@FencedTable("inventory")
class Stock {
    JdbcTemplate jdbc;

    @FencedWrite("inventory")
    int clear(String sku, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?", epoch, sku, epoch);
    }
}

record Clear(String sku, @FencingEpoch long epoch) {}

interface UseCase<I, O> { O execute(I input); }

class ClearStock implements UseCase<Clear, Integer> {
    Stock stock;

    @Override public Integer execute(Clear command) { return stock.clear(command.sku(), command.epoch()); }
}

class Print implements UseCase<String, String> {
    @Override public String execute(String sku) { return sku; }
}

@RestController
class Desk {
    Stock stock;

    @GetMapping public void preview() { clear(true); fire(new Print(), "tea"); }

    void clear(boolean dryRun) {
        if (dryRun) return;
        if (stock.clear("tea", CurrentJob.execution().orElseThrow().token().epoch()) == 0) throw new IllegalStateException();
    }

    <I> void fire(UseCase<I, ?> any, I input) {
        any.execute(input);
    }
}
