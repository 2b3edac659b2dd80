package dev.fencing.runtime.internal.renewal;

import dev.fencing.runtime.FencedOutException;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.internal.claim.Cancellation;

/** A claim that a keeper is running. It is cancelled when it is lost. */
public record KeptClaim(FencingToken token, Renewal renewal, Cancellation cancellation) {

    /** Throws if the claim is lost. If its lease has expired by the local clock, this first attempts a renewal. */
    public void throwIfCancelled() {
        renewal.verifyIfLapsed();
        cancellation.throwIfCancelled();
    }

    /** Cancels the execution and throws if the refusal is for this claim. Otherwise returns the refusal. */
    public FencedOutException cancelIfOwn(FencedOutException refused) {
        if (token.equals(refused.token())) {
            cancellation.cancel(refused);
            cancellation.throwIfCancelled();
        }
        return refused;
    }
}
