package dev.fencing.java.claims.transactions.claimcheck;

import dev.fencing.java.claims.transactions.Gap;

/** Learns of code that looks like a claim check and is none. That explains a failed proof, and never decides one. */
public interface FlawListener {

    void flaw(Gap fault);
}
