package dev.fencing.code.commit;

/** Learns of each call whose code is not followed. */
interface SkippedCallListener {

    void handedOver(Invocation call);
}
