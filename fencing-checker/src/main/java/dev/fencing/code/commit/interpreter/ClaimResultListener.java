package dev.fencing.code.commit.interpreter;

import dev.fencing.code.commit.state.State;

/** Sees each result of a claim method. */
public interface ClaimResultListener {

    /** Returns the result with which the path goes on. */
    State.Result claimed(State.Result result);
}
