package dev.fencing.java.claims.transactions.claimcheck;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.state.Site;

/** Learns of each write that may commit without its check. */
public interface GapListener {

    void fail(Site site, Gap fault);
}
