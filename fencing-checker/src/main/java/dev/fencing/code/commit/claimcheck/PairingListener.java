package dev.fencing.code.commit.claimcheck;

/** Learns what a claim check relies on, and only the callers of the first method can show. */
public interface PairingListener {

    void assume(ClaimKeys.Pairing pairing);
}
