package dev.fencing.proof.fence;

import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import java.util.List;

/** Whether a write to a fenced table is fenced, and if not, what is missing. */
public sealed interface Verdict {

    /**
     * The write has an epoch predicate and stores the epoch.
     *
     * @param uses each occurrence of the claim's epoch that the proof depends on, so that a caller can check what is
     *     bound to it
     */
    record Fenced(List<TokenUse> uses) implements Verdict {
        public Fenced {
            uses = List.copyOf(uses);
        }
    }

    /** The condition does not imply that the row's epoch is older. {@code why} completes "… because …". */
    record MissingPredicate(String why) implements Verdict {}

    /** The write would be fenced if {@code value}, which it compares or stores, were the claim's epoch. */
    record NotFromClaim(Tokens value, String why) implements Verdict {}

    /** An update has the predicate but does not store the new epoch, or an insert omits the epoch. */
    record NotAdvanced(String why, List<TokenUse> uses) implements Verdict {
        public NotAdvanced {
            uses = List.copyOf(uses);
        }
    }

    /**
     * An occurrence of a parameter or variable that must hold the claim's epoch.
     *
     * @param token its position in the write's SQL
     */
    record TokenUse(Token token, Role role) {

        /** How the statement uses the epoch. */
        public enum Role {
            COMPARED,
            STORED
        }
    }
}
