package dev.fencing.proof;

import dev.fencing.sql.Tokens;
import java.util.Optional;

/**
 * A parsed operand of a comparison or assignment.
 *
 * @param tokens its source
 * @param term its parsed form
 * @param token the claim epoch that it refers to, if any
 */
public record Operand(Tokens tokens, Term term, Optional<EpochRef> token) {

    /** Returns a key that identifies this value as a sequence number, if it is a parameter or a numeric literal. */
    public Optional<String> sequenceKey() {
        return token.map(EpochRef::key)
                .or(() -> term instanceof Term.Numeral number
                        ? Optional.of("number " + number.text())
                        : Optional.empty());
    }

    /** Describes a value that is not the claim's epoch. The text completes "…, which is …". */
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
