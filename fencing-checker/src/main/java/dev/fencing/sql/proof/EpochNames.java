package dev.fencing.sql.proof;

import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.procedural.RoutineVariables;
import dev.fencing.sql.writes.WriteScope;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognises the SQL values that may hold the claim's epoch: bind parameters such as {@code ?} or {@code :epoch},
 * parameters of the enclosing stored routine, and {@code current_setting('fencing.epoch')}.
 */
public record EpochNames(WriteScope writeScope, ProofRules rules, String epoch) {

    /** The session setting that holds the claim's epoch. */
    private static final String SETTING = "fencing.epoch";

    /**
     * Matches the SQL integer types and their arrays. Even a narrow type such as {@code int} is safe for an epoch,
     * because a cast of a value that is too large fails instead of truncating it.
     */
    private static final Pattern INTEGER = Pattern.compile(
            "(pg_catalog\\.)?(bigint|int8|integer|int|int4|long|signed( integer)?|unsigned( integer)?|number|numeric)"
                    + "(\\[\\])?");

    private static final Pattern DECIMAL = Pattern.compile("(decimal|numeric|number) ?\\( ?(\\d{1,3}) ?(, ?0 ?)?\\)");
    private static final int DIGITS_OF_A_LONG = 18;

    /**
     * Returns a reference to the parameter or variable in the term, if the term may be the claim's epoch, as
     * {@code :epoch} and {@code CAST(? AS bigint)} may.
     *
     * @param value the term's tokens
     */
    public Optional<EpochRef> epochIn(Term term, Tokens value) {
        if (term instanceof Term.Parameter parameter) {
            return parameter(parameter.token(), value);
        }
        if (term instanceof Term.Cast cast) {
            return keepsEpoch(cast.type()) ? epochIn(cast.value(), value) : Optional.empty();
        }
        if (term instanceof Term.Column column) {
            return isRoutineParameter(column)
                    ? Optional.of(
                            new EpochRef("name " + column.name(), value.list().subList(0, 1)))
                    : Optional.empty();
        }
        if (term instanceof Term.Call call && call.name().equals("to_number")) {
            // Oracle's TO_NUMBER(:epoch) keeps the value. With a second, format argument it may drop digits.
            return call.arguments().size() == 1 ? epochIn(call.arguments().get(0), value) : Optional.empty();
        }
        if (term instanceof Term.Call call && call.name().equals("nullif")) {
            // NULLIF(:epoch, x) is safe: it returns either :epoch or NULL, and a comparison with NULL matches no row.
            return call.arguments().size() == 2 ? epochIn(call.arguments().get(0), value) : Optional.empty();
        }
        if (term instanceof Term.Call call && call.name().equals("unnest")) {
            // unnest(:epochs) expands an array parameter in a batch write, giving each row the epoch of its own claim.
            return call.arguments().size() == 1 ? epochIn(call.arguments().get(0), value) : Optional.empty();
        }
        if (term instanceof Term.Call call && call.name().equals("current_setting")) {
            return call.argument(0).equals(Optional.of(new Term.Text(SETTING)))
                    ? Optional.of(new EpochRef("setting", value.list().subList(0, 1)))
                    : Optional.empty();
        }
        return Optional.empty();
    }

    /** Whether an unqualified name is a variable of the enclosing routine that may hold the claim's epoch. */
    public boolean isEpochVariable(String name) {
        return writeScope.variables().epochs().contains(name);
    }

    /**
     * Recognises an array element or record field of a stored routine's parameter or variable, such as Oracle's
     * {@code p_epochs(i)} or {@code p_claim.epoch}.
     */
    Optional<Term.Part> partOfParameter(Term term) {
        if (term instanceof Term.Call call && isEpochVariable(call.name())) {
            return Optional.of(new Term.Part(
                    new Term.Column(List.of(), call.name()), call.arguments().toString()));
        }
        if (term instanceof Term.Column column
                && column.qualifiers().size() == 1
                && isEpochVariable(column.qualifiers().get(0) + "." + column.name())) {
            // The name, such as v_claim.epoch, is a field of a record variable that holds the result of a claim
            // statement.
            return Optional.of(new Term.Part(
                    new Term.Column(List.of(), column.qualifiers().get(0) + "." + column.name()), column.name()));
        }
        return term instanceof Term.Column column
                        && column.qualifiers().size() == 1
                        && isEpochVariable(column.qualifiers().get(0))
                ? Optional.of(new Term.Part(
                        new Term.Column(List.of(), column.qualifiers().get(0)), column.name()))
                : Optional.empty();
    }

    /**
     * Whether a cast to this SQL type leaves an epoch unchanged, as a cast to {@code bigint} or {@code numeric(20, 0)}
     * does.
     */
    public static boolean keepsEpoch(String type) {
        Matcher decimal = DECIMAL.matcher(type);
        return INTEGER.matcher(type).matches()
                || (decimal.matches() && Integer.parseInt(decimal.group(2)) >= DIGITS_OF_A_LONG);
    }

    /**
     * Whether the name is a parameter of the enclosing stored routine, such as {@code p_epoch} or, with the routine's
     * name, {@code save_result.p_epoch}.
     */
    private boolean isRoutineParameter(Term.Column column) {
        if (!isEpochVariable(column.name())) {
            return false;
        }
        // If a routine parameter has the same name as the epoch column, the bare name may mean the column. It counts as
        // the parameter only when qualified by the routine's name, as in save_result.writer_epoch.
        return (column.qualifiers().isEmpty() && !column.name().equals(epoch))
                || (column.qualifiers().size() == 1
                        && routineName().equals(Optional.of(column.qualifiers().get(0))));
    }

    private Optional<String> routineName() {
        return writeScope
                .routine()
                .map(name -> name.substring(name.lastIndexOf('.') + 1))
                .map(name -> name.replaceAll("[\"`\\[\\]]", "").toLowerCase(Locale.ROOT));
    }

    private Optional<EpochRef> parameter(Token token, Tokens value) {
        if (token.value().isEmpty()) {
            String name = value.nameOf(token);
            if (writeScope.variables().others().contains(name)) {
                return Optional.empty();
            }
            // In SET epoch = ? WHERE epoch < ?, both count as one value. The caller checks what is bound to them.
            return Optional.of(new EpochRef("?", List.of(token)));
        }
        if (value.text().text().charAt(token.start()) == '@') {
            String variable = value.nameOf(token);
            return mayHoldEpoch(variable)
                    ? Optional.of(new EpochRef("variable " + variable, List.of(token)))
                    : Optional.empty();
        }
        RoutineVariables variables = writeScope.variables();
        if (variables.others().contains(value.nameOf(token))) {
            return Optional.empty();
        }
        // In dynamic SQL such as EXECUTE '… $1 … $2' USING e, e, two parameters hold the same epoch because the same
        // variable is bound to both. Identify such a parameter by its variable.
        String bound = variables.bound().get(value.nameOf(token));
        String key = bound == null ? "parameter " + token.value() : "bound " + bound;
        return Optional.of(new EpochRef(key, List.of(token)));
    }

    /**
     * Whether a SQL variable such as {@code @epoch} may hold the claim's epoch. In a script, so may any variable that
     * the script does not assign, because the caller must have set it. In a stored routine, only the routine's
     * parameters and copies of them may.
     */
    private boolean mayHoldEpoch(String variable) {
        return isEpochVariable(variable)
                || (writeScope.kind() == WriteScope.Kind.SCRIPT
                        && !writeScope.variables().others().contains(variable));
    }
}
