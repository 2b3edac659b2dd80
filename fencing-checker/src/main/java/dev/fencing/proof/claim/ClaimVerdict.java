package dev.fencing.proof.claim;

import dev.fencing.proof.fence.Verdict;
import java.util.List;
import java.util.Optional;

/** Whether a write to a claim table keeps the order of the claims. */
public sealed interface ClaimVerdict {

    /**
     * It does.
     *
     * @param grant present if it is a claim, and so belongs in a {@code @ClaimStatement} method
     * @param acknowledges whether it compares the epoch of a claim, so that its count shows whether that claim still
     *     holds
     * @param startsAtConstant whether it creates the row for a claim, with an epoch that is the same every time
     */
    record Sound(Optional<Grant> grant, boolean acknowledges, List<Verdict.TokenUse> uses, boolean startsAtConstant)
            implements ClaimVerdict {
        /** A write that neither claims nor needs a claim. */
        static final Sound UNCLAIMED = new Sound(Optional.empty(), false, List.of(), false);

        public boolean claims() {
            return grant.isPresent();
        }

        public Sound {
            uses = List.copyOf(uses);
        }
    }

    /** A claim that does not increment the epoch, or takes what is not free. {@code why} completes "… because …". */
    record UnfencedClaim(String why) implements ClaimVerdict {}

    /** A write to a held job that does not compare the epoch of its claim. */
    record UnfencedAcknowledgement(String why) implements ClaimVerdict {}
}
