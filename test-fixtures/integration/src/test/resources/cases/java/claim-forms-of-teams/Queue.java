package example;

import dev.fencing.annotations.ClaimStatement;
import org.springframework.transaction.annotation.Transactional;

public class Queue {
    JobMapper jobs;

    // expect: none
    @Transactional
    @ClaimStatement
    public long claim(long id) {
        if (jobs.take(id) == 0) {
            throw new IllegalStateException("taken");
        }
        return jobs.epoch(id);
    }

    // expect: FencedResultIgnored
    @Transactional
    @ClaimStatement
    public long theLoserGoesOn(long id) {
        jobs.take(id);
        return jobs.epoch(id);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public long readsAfterTheCommit(long id) {
        if (jobs.take(id) == 0) {
            throw new IllegalStateException("taken");
        }
        return jobs.epoch(id);
    }

    // expect: none
    @Transactional
    @ClaimStatement
    public long claimToo(long id) {
        if (jobs.alsoTakenElsewhere(id) == 0) {
            throw new IllegalStateException("taken");
        }
        return jobs.epoch(id);
    }

    // expect: none
    public boolean unmarked(long id) {
        return jobs.alsoTakenElsewhere(id) == 1;
    }
}
