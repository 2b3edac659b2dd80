package shop;

interface Port {
    int store(long epoch);
}

abstract class Step {
    abstract int store(long epoch);

    int perform(long epoch) {
        return store(epoch);
    }
}

class Job {
    Port port;
    Step step;
    Claims claims;

    // expect: none
    boolean claimed() {
        return port.store(claims.claim()) == 1 && step.perform(claims.claim()) == 1;
    }

    // expect: EpochNotFromClaim
    int clock() {
        return port.store(System.currentTimeMillis());
    }

    // expect: EpochNotFromClaim
    int clockToTemplate() {
        return step.perform(System.currentTimeMillis());
    }

    // expect: FencedResultIgnored
    void dropped() {
        step.perform(claims.claim());
    }
}
