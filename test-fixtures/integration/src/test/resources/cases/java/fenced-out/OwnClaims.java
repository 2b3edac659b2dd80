package cases.fencedout;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.Claim;
import dev.fencing.runtime.FencedOutException;
import dev.fencing.runtime.FencingToken;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loops of workers: where each round has a claim of its own, the next one is another execution. */
class OwnClaims {

    private static final Logger LOG = LoggerFactory.getLogger(OwnClaims.class);

    record Job(String sku, FencingToken token) {}

    record Ticket(String sku, @FencingEpoch long epoch) {}

    interface Tickets {

        @ClaimStatement
        long claim(String sku);

        boolean complete(String sku, @FencingEpoch long epoch);
    }

    private final StockWriter stock;
    private final Tickets tickets;

    OwnClaims(StockWriter stock, Tickets tickets) {
        this.stock = stock;
        this.tickets = tickets;
    }

    void jobs(List<Job> jobs) {
        // expect: none
        for (Job job : jobs) {
            if (stock.clear(job.sku(), job.token()) == 0) {
                LOG.warn("superseded: {}", job);
            }
        }
    }

    void worker(BlockingQueue<Job> jobs) throws InterruptedException {
        // expect: none
        while (!Thread.currentThread().isInterrupted()) {
            var job = jobs.take();
            try {
                stock.reserve(job.sku(), job.token());
            } catch (FencedOutException e) {
                LOG.warn("superseded: {}", job, e);
                continue;
            }
            LOG.info("reserved: {}", job);
        }
    }

    void polled(Queue<Job> jobs) {
        // expect: none
        Job job;
        while ((job = jobs.poll()) != null) {
            if (!stock.release(job.sku(), job.token())) {
                LOG.warn("superseded: {}", job);
            }
        }
    }

    void epochs(List<Ticket> all) {
        // expect: none
        for (Ticket ticket : all) {
            if (!tickets.complete(ticket.sku(), ticket.epoch())) {
                LOG.warn("superseded: {}", ticket);
            }
        }
    }

    void claimedInTheRound(List<String> skus) {
        // expect: none
        for (String sku : skus) {
            long epoch = tickets.claim(sku);
            if (!tickets.complete(sku, epoch)) {
                LOG.warn("superseded: {}", sku);
            }
        }
    }

    void eachClaim(List<Claim> claims) {
        // expect: none
        claims.forEach(claim -> {
            if (stock.clear("any", claim.token()) == 0) {
                LOG.warn("superseded: {}", claim);
                return;
            }
            LOG.info("cleared: {}", claim);
        });
    }

    void rowsOfEachClaim(List<Claim> claims, List<String> skus) {
        for (Claim claim : claims) {
            for (String sku : skus) {
                // expect: FencedOutSwallowed
                if (stock.clear(sku, claim.token()) == 0) {
                    LOG.warn("superseded: {}", claim);
                }
            }
        }
    }

    void allUnderOneClaim(List<Job> jobs, FencingToken token) {
        for (Job job : jobs) {
            // expect: FencedOutSwallowed
            if (stock.clear(job.sku(), token) == 0) {
                LOG.warn("superseded: {}", job);
            }
        }
    }
}
