package dev.fencing.code.commit.interpreter;

import dev.fencing.code.commit.state.Invocation;
import dev.fencing.code.commit.state.State;

/** Learns of each call, after its operands have been evaluated. */
public interface CallListener {

    void calling(Invocation call, State state);
}
