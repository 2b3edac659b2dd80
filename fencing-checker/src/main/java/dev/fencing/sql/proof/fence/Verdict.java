package dev.fencing.sql.proof.fence;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.EpochUse;
import dev.fencing.sql.proof.Reason;
import java.util.List;

/** Whether a write to a fenced table is fenced, and if not, what is missing. */
public sealed interface Verdict {

    /**
     * The write has an epoch predicate and stores the epoch.
     *
     * @param uses each occurrence of the claim's epoch that the proof depends on, so that a caller can check what is
     *     bound to it
     */
    record Fenced(List<EpochUse> uses) implements Verdict {
        public Fenced {
            uses = List.copyOf(uses);
        }
    }

    /**
     * The write's condition does not prove that the row's epoch is older than the claim's. {@code why} is the reason,
     * worded to follow "because" in the finding's message.
     */
    record MissingPredicate(Reason why) implements Verdict {}

    /** The write compares or stores {@code value} where it needs the claim's epoch, as in {@code writer_epoch < 5}. */
    record NotFromClaim(Tokens value, Reason why) implements Verdict {}

    /**
     * The write is an insert, or an update with a valid epoch predicate, but it does not store the claim's epoch in the
     * row. A stale worker could therefore overwrite the row later.
     */
    record NotAdvanced(Reason why, List<EpochUse> uses) implements Verdict {
        public NotAdvanced {
            uses = List.copyOf(uses);
        }
    }
}
