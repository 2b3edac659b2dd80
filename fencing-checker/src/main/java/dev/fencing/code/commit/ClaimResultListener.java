package dev.fencing.code.commit;

/** Sees each result of a claim method. */
interface ClaimResultListener {

    /** Returns the result with which the path goes on. */
    State.Result claimed(State.Result result);
}
