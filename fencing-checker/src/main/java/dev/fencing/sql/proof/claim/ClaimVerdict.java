package dev.fencing.sql.proof.claim;

import dev.fencing.sql.proof.EpochUse;
import dev.fencing.sql.proof.Reason;
import java.util.List;
import java.util.Optional;

/** The result of checking a write to a claim table: a correct write, a faulty claim or a faulty acknowledgement. */
public sealed interface ClaimVerdict {

    /**
     * The write is correct.
     *
     * @param grant present if the write claims a job, and so belongs in a {@code @ClaimStatement} method
     * @param acknowledges whether the write compares the row's epoch with a claim's epoch, so that its update count
     *     shows whether that claim is still current
     * @param startsAtConstant whether the write inserts the row for a claim with a constant epoch, such as 0 or 1
     * @param uses the SQL parameters that must be bound to the claim's epoch
     */
    record Sound(Optional<Grant> grant, boolean acknowledges, List<EpochUse> uses, boolean startsAtConstant)
            implements ClaimVerdict {
        /** The verdict on a write that neither claims a job nor needs a claim, such as inserting a waiting job. */
        public static final Sound UNCLAIMED = new Sound(Optional.empty(), false, List.of(), false);

        public boolean claims() {
            return grant.isPresent();
        }

        public Sound {
            uses = List.copyOf(uses);
        }
    }

    /**
     * A claim that does not raise the epoch, or that may take a job which another worker still holds. {@code why} is
     * the reason, worded to follow "because" in the finding's message.
     */
    record UnfencedClaim(Reason why) implements ClaimVerdict {}

    /** A write that changes a held job without comparing the row's epoch with the epoch of the writer's claim. */
    record UnfencedAcknowledgement(Reason why) implements ClaimVerdict {}

    /** A claim that stores a status, given as the declaration would spell it, which does not count as held. */
    record UndeclaredStatus(String status) implements ClaimVerdict {}
}
