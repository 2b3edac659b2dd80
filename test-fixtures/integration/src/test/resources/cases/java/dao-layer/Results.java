package cases.daolayer;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.jdbc.core.JdbcTemplate;

/** What becomes of a count in ordinary code. */
class Results {

    private final JdbcTemplate jdbc;
    private int written;

    Results(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    int zero(String sku, FencingToken token) {
        return jdbc.update(
                "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?",
                token.epoch(), sku, token.epoch());
    }

    List<String> superseded(List<String> skus, FencingToken token) {
        List<String> lost = new ArrayList<>();
        for (String sku : skus) {
            int rows = zero(sku, token);
            if (rows == 0) {
                lost.add(sku);
            }
        }
        return lost;
    }

    Map<String, Integer> counted(List<String> skus, FencingToken token) {
        Map<String, Integer> counts = new HashMap<>();
        skus.forEach(sku -> counts.put(sku, zero(sku, token)));
        return counts;
    }

    int summed(List<String> skus, FencingToken token) {
        AtomicInteger sum = new AtomicInteger();
        skus.forEach(sku -> sum.addAndGet(zero(sku, token)));
        return sum.get();
    }

    void inAField(String sku, FencingToken token) {
        written = zero(sku, token);
        if (written == 0) {
            throw new IllegalStateException("superseded");
        }
    }

    boolean asFlag(String sku, FencingToken token) {
        boolean done = zero(sku, token) > 0;
        return done;
    }

    void asFlagForNobody(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        boolean done = zero(sku, token) > 0;

        System.out.println(done ? "done" : "superseded");
    }

    String told(String sku, FencingToken token) {
        int rows = zero(sku, token);
        return "wrote " + rows + " rows";
    }

    void ternary(String sku, FencingToken token) {
        String state = zero(sku, token) == 1 ? "written" : "superseded";
        if (state.equals("superseded")) {
            throw new IllegalStateException(state);
        }
    }

    void tried(String sku, FencingToken token) {
        int rows;
        try {
            rows = zero(sku, token);
        } finally {
            System.out.println("done with " + sku);
        }
        if (rows == 0) {
            throw new IllegalStateException("superseded");
        }
    }

    void inASwitch(String sku, FencingToken token) {
        switch (zero(sku, token)) {
            case 0 -> throw new IllegalStateException("superseded");
            default -> System.out.println("written");
        }
    }

    void asserted(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        int rows = zero(sku, token);
        assert rows == 1 : "superseded";
    }
}
