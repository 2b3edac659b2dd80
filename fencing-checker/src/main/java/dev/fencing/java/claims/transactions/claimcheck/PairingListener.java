package dev.fencing.java.claims.transactions.claimcheck;

/**
 * Receives the assumption that a key and an epoch belong to one claim. The callers of the first method must prove it.
 */
public interface PairingListener {

    void assume(ClaimKeys.Pairing pairing);
}
