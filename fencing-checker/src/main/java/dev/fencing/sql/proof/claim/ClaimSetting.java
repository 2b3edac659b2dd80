package dev.fencing.sql.proof.claim;

import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.RowLock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * What is known about the code around a write to a claim table.
 *
 * @param inClaimMethod whether the write is in a {@code @ClaimStatement} method
 * @param assignsInOrder whether {@code SET a = 1, b = a} may give {@code b} the new value of {@code a}, as in MySQL
 * @param bound returns the value that the program binds to a SQL parameter, if known
 * @param locks the queries that the enclosing stored routine runs before the write, in the same transaction
 * @param held whether a claim check in Java code holds the written row
 */
public record ClaimSetting(
        boolean inClaimMethod,
        boolean assignsInOrder,
        Function<Token, Optional<BoundValue>> bound,
        List<RoutineLock> locks,
        RowLock held) {

    /**
     * Matches the usual names of a parameter that holds the current time, such as {@code :now} or
     * {@code p_current_time}. Judging by a name is only a guess, so a match is used only to make the check stricter.
     */
    private static final Pattern PRESENT_TIME =
            Pattern.compile("(?i)([pv]?_)?(now|current_?time(stamp)?)(_?(ms|millis|utc))?");

    /**
     * Used if nothing is known about the code around a statement. Parameters with the same name are assumed to hold the
     * same value, and so are all {@code ?} parameters, as in any SQL script.
     */
    public static final ClaimSetting NONE =
            new ClaimSetting(false, true, token -> Optional.of(BoundValue.named(token.value())), List.of());

    public ClaimSetting(
            boolean inClaimMethod,
            boolean assignsInOrder,
            Function<Token, Optional<BoundValue>> bound,
            List<RoutineLock> locks) {
        this(inClaimMethod, assignsInOrder, bound, locks, RowLock.NONE);
    }

    public ClaimSetting with(List<RoutineLock> earlier) {
        return new ClaimSetting(inClaimMethod, assignsInOrder, bound, earlier, held);
    }

    public ClaimSetting with(RowLock lock) {
        return new ClaimSetting(inClaimMethod, assignsInOrder, bound, locks, lock);
    }

    public ClaimSetting asClaimMethod() {
        return new ClaimSetting(true, assignsInOrder, bound, locks, held);
    }

    boolean hasPassedValues(Tokens statement) {
        return statement
                .parameters()
                .flatMap(token -> bound.apply(token).stream())
                .anyMatch(value -> value.kind() == BoundValue.Kind.PASSED);
    }

    /** Returns the setting of the statement's own method, without the values that other code passes to it. */
    ClaimSetting withoutPassedValues() {
        return new ClaimSetting(
                inClaimMethod, assignsInOrder, token -> bound.apply(token).map(BoundValue::withoutPassed), locks, held);
    }

    Optional<BoundValue> boundTo(Term term) {
        if (term instanceof Term.Cast cast) {
            return boundTo(cast.value());
        }
        return term instanceof Term.Parameter parameter ? bound.apply(parameter.token()) : Optional.empty();
    }

    /** Returns a setting that knows only which value the program binds to each SQL parameter. */
    public static ClaimSetting of(Function<Token, Optional<BoundValue>> bound) {
        return new ClaimSetting(false, true, bound, List.of());
    }

    /**
     * If the expression is a SQL parameter to which the program binds a constant, returns that constant as a literal,
     * such as {@code 'RUNNING'} for {@code :status}. Returns any other expression unchanged.
     */
    Tokens inlined(Tokens expression, ClaimTable table) {
        return parameter(expression)
                .flatMap(token -> bound.apply(token)
                        .flatMap(value -> value.constant()
                                .or(() -> value.choices().stream()
                                        .findFirst()
                                        .filter(any -> value.choices().size() == 1)))
                        .filter(constant -> isStoredAsWritten(constant, table))
                        .map(constant -> new Token(constant.kind(), token.start(), token.end(), constant.value())))
                .map(literal -> expression.standingFor(List.of(literal)))
                .orElse(expression);
    }

    /** Returns the literals of which a parameter holds one, or else the expression itself. */
    List<Tokens> choices(Tokens expression, ClaimTable table) {
        return parameter(expression)
                .flatMap(token -> bound.apply(token)
                        .map(BoundValue::choices)
                        .filter(all -> !all.isEmpty() && all.stream().allMatch(each -> isStoredAsWritten(each, table)))
                        .map(all -> all.stream()
                                .map(each -> expression.standingFor(
                                        List.of(new Token(each.kind(), token.start(), token.end(), each.value()))))
                                .toList()))
                .orElse(List.of(expression));
    }

    /** Whether two expressions are written alike, or are parameters to which the program binds the same value. */
    boolean isSame(Tokens one, Tokens other) {
        // A script gives all its ? the same identity, which says nothing about their values.
        Optional<BoundValue> value = parameter(one)
                .flatMap(token ->
                        bound.apply(token).filter(each -> !each.identity().equals(token.value())));
        return Equality.key(one).equals(Equality.key(other))
                || (value.isPresent() && value.equals(parameter(other).flatMap(bound)));
    }

    /**
     * Whether the expression is a SQL parameter that holds the application's current time, judging by its name (such as
     * {@code :now}) or by the value bound to it.
     */
    boolean isPresentTime(Tokens expression) {
        return parameter(expression)
                .filter(token -> PRESENT_TIME.matcher(token.value()).matches()
                        || bound.apply(token)
                                .filter(value -> value.kind() == BoundValue.Kind.PRESENT_TIME)
                                .isPresent())
                .isPresent();
    }

    /**
     * Whether the database stores the Java constant as it is spelled. An enum constant such as {@code Status.RUNNING}
     * might be stored as an ordinal or a code instead. It is assumed to be stored by name only if the enum has a
     * constant for each status that marks a job as claimed.
     */
    private static boolean isStoredAsWritten(BoundValue.Constant constant, ClaimTable table) {
        return constant.enumNames().isEmpty()
                || table.claimedStatuses().stream()
                        .allMatch(status -> constant.enumNames().stream().anyMatch(status::equalsIgnoreCase));
    }

    private static Optional<Token> parameter(Tokens expression) {
        Tokens value = StatusValue.withoutCast(expression);
        return value.size() == 1 && value.get(0).kind() == TokenKind.PARAMETER
                ? Optional.of(value.get(0))
                : Optional.empty();
    }
}
