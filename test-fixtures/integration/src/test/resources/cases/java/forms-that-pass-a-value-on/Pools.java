package example.depot;

import dev.fencing.annotations.FencedJob;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

@Service
public class Pools {
    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    @Qualifier("archive")
    JdbcTemplate archive;

    private final JdbcClient client;
    int region;

    Pools(@Qualifier("archive") JdbcClient client) {
        this.client = Objects.requireNonNull(client, "client");
    }

    // expect: UnfencedWrite
    @FencedJob(value = "inASwitch", transactions = FencedJob.Transactions.ONE)
    public void inASwitch() {
        var target = switch (region) {
            case 1 -> jdbc;
            default -> {
                yield archive;
            }
        };
        target.update("UPDATE crate SET open = false");
    }

    // expect: none
    @FencedJob(value = "ownInEveryCase", transactions = FencedJob.Transactions.ONE)
    public void ownInEveryCase() {
        JdbcTemplate target = switch (region) {
            case 1 -> jdbc;
            default -> this.jdbc;
        };
        target.update("UPDATE crate SET open = false");
    }

    // expect: UnfencedWrite
    @FencedJob(value = "inALoop", transactions = FencedJob.Transactions.ONE)
    public void inALoop() {
        for (JdbcTemplate target : List.of(jdbc, archive)) {
            target.update("UPDATE crate SET open = false");
        }
    }

    // expect: none
    @FencedJob(value = "ownInALoop", transactions = FencedJob.Transactions.ONE)
    public void ownInALoop() {
        for (JdbcTemplate target : List.of(jdbc)) {
            target.update("UPDATE crate SET open = false");
        }
    }

    // expect: UnfencedWrite
    @FencedJob(value = "inAnArray", transactions = FencedJob.Transactions.ONE)
    public void inAnArray() {
        JdbcTemplate[] all = {jdbc, archive};
        all[region].update("UPDATE crate SET open = false");
    }

    // expect: UnfencedWrite
    @FencedJob(value = "inAFilledList", transactions = FencedJob.Transactions.ONE)
    public void inAFilledList() {
        List<JdbcTemplate> all = new ArrayList<>();
        all.add(archive);
        all.forEach(target -> target.update("UPDATE crate SET open = false"));
    }

    // expect: UnfencedWrite
    @FencedJob(value = "inAMap", transactions = FencedJob.Transactions.ONE)
    public void inAMap() {
        Map.of(1, jdbc, 2, archive).get(region).update("UPDATE crate SET open = false");
    }

    // expect: UnfencedWrite
    @FencedJob(value = "asAFallback", transactions = FencedJob.Transactions.ONE)
    public void asAFallback() {
        Objects.requireNonNullElse(jdbc, archive).update("UPDATE crate SET open = false");
    }

    // expect: UnfencedWrite
    @FencedJob(value = "asTheFallbackOfAnOptional", transactions = FencedJob.Transactions.ONE)
    public void asTheFallbackOfAnOptional() {
        Optional.ofNullable(jdbc).orElse(archive).update("UPDATE crate SET open = false");
    }

    // expect: UnfencedWrite
    @FencedJob(value = "checked", transactions = FencedJob.Transactions.ONE)
    public void checked() {
        client.sql("UPDATE crate SET open = false").update();
    }
}
