package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import java.util.*;
import org.springframework.jdbc.core.JdbcTemplate;

class GoingOn {
    Items items;
    JdbcTemplate jdbc;
    jakarta.persistence.EntityManager entities;

    // expect: WorkAfterRejection
    void logs(Execution execution, String sku) {
        if (items.take(sku, 1, execution.token().epoch()) == 0) {
            System.out.println("fenced, never mind");
        }
        jdbc.update("DELETE FROM shipment WHERE sku = ?", sku);
    }

    // expect: WorkAfterRejection
    void writesInAHelper(FencingToken token, String sku) {
        int rows = items.take(sku, 1, token.epoch());
        if (rows != 1) {
            System.out.println("fenced, never mind");
        }
        markShipped(sku);
    }

    private void takeOrLog(FencingToken token, String sku) {
        if (items.take(sku, 1, token.epoch()) == 0) {
            System.out.println("fenced, never mind");
        }
    }

    // expect: WorkAfterRejection
    void logsInAHelper(FencingToken token, String sku) {
        takeOrLog(token, sku);
        entities.persist(new Shipment());
    }

    private void markShipped(String sku) {
        jdbc.update("UPDATE shipment SET shipped = TRUE WHERE sku = ?", sku);
    }

    // expect: none
    void returns(FencingToken token, String sku) {
        if (items.take(sku, 1, token.epoch()) == 0) {
            System.out.println("fenced");
            return;
        }
        markShipped(sku);
    }

    // expect: none
    void writesOnlyIfApplied(FencingToken token, String sku) {
        boolean applied = items.take(sku, 1, token.epoch()) == 1;
        if (!applied) {
            System.out.println("fenced");
        }
        if (applied) {
            markShipped(sku);
        }
    }

    // expect: none
    void recordsTheRejection(FencingToken token, String sku) {
        if (items.take(sku, 1, token.epoch()) == 0) {
            jdbc.update("INSERT INTO rejection (sku) VALUES (?)", sku);
        }
    }

    // expect: none
    void recordsTheOutcome(FencingToken token, String sku) {
        String outcome = "shipped";
        if (items.take(sku, 1, token.epoch()) == 0) {
            outcome = "rejected";
        }
        jdbc.update("INSERT INTO history (sku, outcome) VALUES (?, ?)", sku, outcome);
    }

    // expect: none
    void cleansUp(FencingToken token, String sku) {
        try {
            if (items.take(sku, 1, token.epoch()) == 0) {
                return;
            }
            markShipped(sku);
        } finally {
            jdbc.update("DELETE FROM scratch WHERE sku = ?", sku);
        }
    }

    // expect: none
    void onlyReads(FencingToken token, String sku) {
        if (items.take(sku, 1, token.epoch()) == 0) {
            System.out.println("fenced");
        }
        System.out.println(jdbc.queryForObject("SELECT count(*) FROM shipment", Long.class));
    }

    // expect: none
    boolean givesUpTheClaim(FencingToken token, String sku, long job) {
        if (items.take(sku, 1, token.epoch()) == 0) {
            System.out.println("fenced");
        }
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", job, token.epoch()) == 1;
    }

    // expect: none
    List<String> collectsTheRejected(FencingToken token, List<String> skus) {
        List<String> rejected = new ArrayList<>();
        for (String sku : skus) {
            if (items.take(sku, 1, token.epoch()) == 0) {
                rejected.add(sku);
            } else {
                markShipped(sku);
            }
        }
        return rejected;
    }

    // expect: none
    void checksItsClaim(Execution execution, String sku) {
        if (items.take(sku, 1, execution.token().epoch()) == 0) {
            System.out.println("no such product, or fenced out");
        }
        execution.throwIfCancelled();
        markShipped(sku);
    }
}
