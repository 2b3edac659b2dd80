package dev.fencing.sql.proof;

import dev.fencing.sql.Tokens;
import java.util.Optional;

/**
 * One side of a SQL comparison, or the value of an assignment.
 *
 * @param tokens the operand as written in the SQL
 * @param term the parsed operand
 * @param epoch present if the operand may be the claim's epoch
 */
public record Operand(Tokens tokens, Term term, Optional<EpochRef> epoch) {

    /**
     * Returns a key for checking that a write stores the same sequence number that it compares, as in {@code SET seq =
     * :step WHERE seq < :step}. Empty unless this operand is a parameter or a number.
     */
    public Optional<String> sequenceKey() {
        return epoch.map(EpochRef::key)
                .or(() -> term instanceof Term.Numeral number
                        ? Optional.of("number " + number.text())
                        : Optional.empty());
    }

    /**
     * Says what this operand is, such as "a literal", for a finding that it is not the claim's epoch. The text follows
     * "which is" in the message.
     */
    public String kind() {
        if (term instanceof Term.Numeral || term instanceof Term.Text || term instanceof Term.Null) {
            return "a literal";
        }
        if (term instanceof Term.Default) {
            return "the column's default";
        }
        if (term instanceof Term.Column || term instanceof Term.Incoming) {
            return "a column";
        }
        if (term instanceof Term.Query) {
            return "read at write time, so a stale worker gets the newest epoch";
        }
        if (term instanceof Term.Parameter) {
            return "a variable that may hold another value";
        }
        if (term instanceof Term.Hole) {
            return "concatenated into the SQL instead of bound";
        }
        return "an expression";
    }
}
