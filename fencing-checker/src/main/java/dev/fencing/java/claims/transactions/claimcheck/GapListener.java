package dev.fencing.code.commit.claimcheck;

import dev.fencing.code.commit.Gap;
import dev.fencing.code.commit.state.Site;

/** Learns of each write that may commit without its check. */
public interface GapListener {

    void fail(Site site, Gap fault);
}
