package dev.fencing.code.commit.interpreter;

import dev.fencing.code.commit.state.Invocation;

/** Learns of each call whose code is not followed. */
public interface SkippedCallListener {

    void handedOver(Invocation call);
}
