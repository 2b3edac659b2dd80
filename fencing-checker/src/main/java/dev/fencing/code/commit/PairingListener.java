package dev.fencing.code.commit;

/** Learns what a claim check relies on, and only the callers of the first method can show. */
interface PairingListener {

    void assume(ClaimKeys.Pairing pairing);
}
