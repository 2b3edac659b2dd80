package dev.fencing.code.commit;

/** Learns of code that looks like a claim check and is none. That explains a failed proof, and never decides one. */
interface FlawListener {

    void flaw(Gap fault);
}
