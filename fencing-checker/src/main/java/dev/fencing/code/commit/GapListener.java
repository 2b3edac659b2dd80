package dev.fencing.code.commit;

/** Learns of each write that may commit without its check. */
interface GapListener {

    void fail(Site site, Gap fault);
}
