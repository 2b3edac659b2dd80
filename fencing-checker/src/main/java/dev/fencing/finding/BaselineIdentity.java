package dev.fencing.finding;

import dev.fencing.sql.syntax.StatementDigest;
import java.util.Optional;

/**
 * What a baseline recognises a finding by, beside its rule and its table. None of it depends on the finding's position
 * or wording.
 *
 * @param statement the hash of its SQL
 * @param code the Java code that it is about
 * @param variantKey equal for the variants of a dynamic statement that have the same fault, and so share an entry
 * @param earlier what a stored baseline may have recorded in its place
 */
public record BaselineIdentity(
        Optional<StatementDigest> statement,
        Optional<CodeSummary> code,
        String variantKey,
        Optional<EarlierReports> earlier) {

    static final BaselineIdentity NONE = ofVariants("");

    public static BaselineIdentity ofVariants(String key) {
        return new BaselineIdentity(Optional.empty(), Optional.empty(), key, Optional.empty());
    }

    BaselineIdentity withStatement(Optional<StatementDigest> other) {
        return new BaselineIdentity(other, code, variantKey, earlier);
    }

    BaselineIdentity withCode(CodeSummary other) {
        return new BaselineIdentity(statement, Optional.of(other), variantKey, earlier);
    }

    BaselineIdentity withEarlier(Optional<EarlierReports> other) {
        return new BaselineIdentity(statement, code, variantKey, other);
    }

    /** Returns the identity of two findings as one. An entry for it stops matching if either statement changes. */
    BaselineIdentity and(BaselineIdentity other) {
        Optional<StatementDigest> both = other.statement
                .map(theirs -> statement.map(own -> own.and(theirs)).orElse(theirs))
                .or(() -> statement);
        return withStatement(both).withEarlier(earlier.flatMap(own -> other.earlier.map(own::and)));
    }
}
