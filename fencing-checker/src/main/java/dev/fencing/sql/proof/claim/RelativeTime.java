package dev.fencing.sql.proof.claim;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import java.util.regex.Pattern;

/**
 * A SQL time expression, described as a base time and the direction of an offset. For example, {@code now() - :timeout}
 * is earlier than the database clock. A duration is assumed to be positive unless it is written with a minus sign.
 *
 * @param defaulted whether a NULL base time is replaced by a default, as in {@code COALESCE(lease_until, 0)}
 * @param hasDuration whether a duration other than 0 is added or subtracted; rounding down, as with {@code date_trunc},
 *     does not count
 */
record RelativeTime(Base base, boolean mayBeEarlier, boolean mayBeLater, boolean defaulted, boolean hasDuration) {

    enum Base {
        DATABASE_CLOCK,

        /** A time that the application passes in, such as {@code :now}. */
        CALLER,

        /** The value of the row's lease column. */
        LEASE,
        UNKNOWN
    }

    private static final Pattern ZERO = Pattern.compile("\\D*0[^1-9]*");

    static final RelativeTime UNKNOWN = of(Base.UNKNOWN);

    static RelativeTime of(Base base) {
        return new RelativeTime(base, false, false, false, false);
    }

    boolean isNowOrEarlier() {
        return base == Base.DATABASE_CLOCK && !mayBeLater;
    }

    boolean isLeaseOrLater() {
        return base == Base.LEASE && !mayBeEarlier;
    }

    RelativeTime orDefault() {
        return new RelativeTime(base, mayBeEarlier, mayBeLater, true, hasDuration);
    }

    RelativeTime shifted(boolean earlier, boolean later) {
        return new RelativeTime(base, mayBeEarlier || earlier, mayBeLater || later, defaulted, hasDuration);
    }

    RelativeTime shifted(Tokens duration, boolean subtracted) {
        int signs = 0;
        boolean sum = false;
        for (int i = 0; i < duration.size(); i++) {
            Token token = duration.get(i);
            sum |= isAdditive(duration, i);
            boolean ago = token.kind() == TokenKind.STRING && token.value().endsWith(" ago");
            signs += ago || token.value().strip().startsWith("-") ? 1 : 0;
        }
        if (signs > 1 || (sum && signs > 0)) {
            return shifted(true, true);
        }
        boolean earlier = subtracted != (signs == 1);
        return new RelativeTime(
                base, mayBeEarlier || earlier, mayBeLater || !earlier, defaulted, hasDuration || !isZero(duration));
    }

    /** Whether a duration is written with 0 as its only number, as in {@code INTERVAL '0 seconds'}. */
    static boolean isZero(Tokens duration) {
        return !duration.has(TokenKind.PARAMETER)
                && !duration.has(TokenKind.HOLE)
                && ZERO.matcher(duration.asWritten()).matches();
    }

    /**
     * Whether the token at index {@code i} is a plus or minus between two operands, rather than the sign of a number.
     */
    static boolean isAdditive(Tokens tokens, int i) {
        return i > 0
                && (tokens.is(i, "+") || tokens.is(i, "-"))
                && !tokens.is(i - 1, "INTERVAL")
                && (tokens.get(i - 1).kind() != TokenKind.SYMBOL || tokens.is(i - 1, ")"));
    }
}
