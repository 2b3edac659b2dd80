package shop;

import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

class Refused extends RuntimeException {
    final Claim claim;

    Refused(Claim claim) { this.claim = claim; }
}

@Service
class Claims {
    @Autowired Parcels parcels;
    @Autowired Outcomes outcomes;
    @Autowired Executor pool;

    @Transactional
    public void keep(long id) {
        System.out.println(parcels.claim(id));
    }

    @Transactional
    public Claim give(long id) {
        return parcels.claim(id);
    }

    @Transactional
    public void pass(long id, Consumer<Claim> work) {
        work.accept(parcels.claim(id));
    }

    @Transactional
    public void raise(long id) {
        throw new Refused(parcels.claim(id));
    }

    public void handOver(long id) {
        Claim claim = parcels.claim(id);
        pool.execute(() -> outcomes.shipped(claim));
    }
}

/** The search for claims that may be rolled back stops only at a transaction that lets none out. */
@Service
class Rollbacks {
    @Autowired Claims claims;
    @Autowired Outcomes outcomes;
    @Autowired Executor pool;

    @Transactional
    public void kept(long id) {
        claims.keep(id);
    }

    @Transactional
    public void returned(long id) {
        Claim claim = claims.give(id);
        // expect: EpochNotFromClaim
        pool.execute(() -> outcomes.shipped(claim));
    }

    public void passed(long id) {
        // expect: EpochNotFromClaim
        claims.pass(id, claim -> pool.execute(() -> outcomes.shipped(claim)));
    }

    @Transactional
    public void thrown(long id) {
        try {
            claims.raise(id);
        } catch (Refused refused) {
            // expect: EpochNotFromClaim
            pool.execute(() -> outcomes.shipped(refused.claim));
        }
    }

    @Transactional
    public void aroundHelper(long id) {
        // expect: EpochNotFromClaim
        claims.handOver(id);
    }
}
