package dev.fencing.proof;

import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.procedural.Variables;
import dev.fencing.write.WriteScope;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognises the values that may be the claim's epoch: bind parameters of any style, parameters of the enclosing
 * routine, and the session setting {@code fencing.epoch}.
 */
public record EpochNames(WriteScope surroundings, ProofRules rules, String epoch) {

    /** The session setting that holds the claim's epoch. */
    private static final String SETTING = "fencing.epoch";

    /**
     * The integer types and their arrays. A cast to a type that is too narrow fails instead of truncating the epoch.
     */
    private static final Pattern INTEGER = Pattern.compile(
            "(pg_catalog\\.)?(bigint|int8|integer|int|int4|long|signed( integer)?|unsigned( integer)?|number|numeric)"
                    + "(\\[\\])?");

    private static final Pattern DECIMAL = Pattern.compile("(decimal|numeric|number) ?\\( ?(\\d{1,3}) ?(, ?0 ?)?\\)");
    private static final int DIGITS_OF_A_LONG = 18;

    /**
     * Returns the claim epoch that a term refers to, if any.
     *
     * @param value the term's tokens
     */
    public Optional<EpochRef> token(Term term, Tokens value) {
        if (term instanceof Term.Parameter parameter) {
            return parameter(parameter.token(), value);
        }
        if (term instanceof Term.Cast cast) {
            return keepsEpoch(cast.type()) ? token(cast.value(), value) : Optional.empty();
        }
        if (term instanceof Term.Column column) {
            return isRoutineParameter(column)
                    ? Optional.of(
                            new EpochRef("name " + column.name(), value.list().subList(0, 1)))
                    : Optional.empty();
        }
        if (term instanceof Term.Call call && call.name().equals("to_number")) {
            // Oracle's conversion of a string parameter. With a format argument it may drop digits.
            return call.arguments().size() == 1 ? token(call.arguments().get(0), value) : Optional.empty();
        }
        if (term instanceof Term.Call call && call.name().equals("nullif")) {
            // NULLIF returns its first argument or NULL, and a comparison with NULL matches no row.
            return call.arguments().size() == 2 ? token(call.arguments().get(0), value) : Optional.empty();
        }
        if (term instanceof Term.Call call && call.name().equals("unnest")) {
            // Each row gets the epoch of its own claim.
            return call.arguments().size() == 1 ? token(call.arguments().get(0), value) : Optional.empty();
        }
        if (term instanceof Term.Call call && call.name().equals("current_setting")) {
            return call.argument(0).equals(Optional.of(new Term.Text(SETTING)))
                    ? Optional.of(new EpochRef("setting", value.list().subList(0, 1)))
                    : Optional.empty();
        }
        return Optional.empty();
    }

    /** Whether an unqualified name is a variable of the enclosing routine that may hold the claim's epoch. */
    public boolean names(String name) {
        return surroundings.variables().tokens().contains(name);
    }

    /**
     * Recognises an element or field of a routine parameter, such as Oracle's {@code p_epochs(i)} or
     * {@code p_claim.epoch}.
     */
    Optional<Term.Part> partOfParameter(Term term) {
        if (term instanceof Term.Call call && names(call.name())) {
            return Optional.of(new Term.Part(
                    new Term.Column(List.of(), call.name()), call.arguments().toString()));
        }
        if (term instanceof Term.Column column
                && column.qualifiers().size() == 1
                && names(column.qualifiers().get(0) + "." + column.name())) {
            // A field of the record that a claim statement returned.
            return Optional.of(new Term.Part(
                    new Term.Column(List.of(), column.qualifiers().get(0) + "." + column.name()), column.name()));
        }
        return term instanceof Term.Column column
                        && column.qualifiers().size() == 1
                        && names(column.qualifiers().get(0))
                ? Optional.of(new Term.Part(
                        new Term.Column(List.of(), column.qualifiers().get(0)), column.name()))
                : Optional.empty();
    }

    /** Whether a cast to this type preserves the epoch. */
    public static boolean keepsEpoch(String type) {
        Matcher decimal = DECIMAL.matcher(type);
        return INTEGER.matcher(type).matches()
                || (decimal.matches() && Integer.parseInt(decimal.group(2)) >= DIGITS_OF_A_LONG);
    }

    /** Whether the name is a routine parameter, either unqualified or qualified by the routine's name. */
    private boolean isRoutineParameter(Term.Column column) {
        if (!names(column.name())) {
            return false;
        }
        // A parameter with the same name as the epoch column must be qualified by the routine's name.
        return (column.qualifiers().isEmpty() && !column.name().equals(epoch))
                || (column.qualifiers().size() == 1
                        && routineName().equals(Optional.of(column.qualifiers().get(0))));
    }

    private Optional<String> routineName() {
        return surroundings
                .routine()
                .map(name -> name.substring(name.lastIndexOf('.') + 1))
                .map(name -> name.replaceAll("[\"`\\[\\]]", "").toLowerCase(Locale.ROOT));
    }

    private Optional<EpochRef> parameter(Token token, Tokens value) {
        if (token.value().isEmpty()) {
            String name = value.nameOf(token);
            if (surroundings.variables().others().contains(name)) {
                return Optional.empty();
            }
            String key = rules.placeholdersAreOneToken() ? "?" : name;
            return Optional.of(new EpochRef(key, List.of(token)));
        }
        if (value.text().chars().charAt(token.start()) == '@') {
            String variable = value.nameOf(token);
            return isToken(variable)
                    ? Optional.of(new EpochRef("variable " + variable, List.of(token)))
                    : Optional.empty();
        }
        Variables variables = surroundings.variables();
        if (variables.others().contains(value.nameOf(token))) {
            return Optional.empty();
        }
        // Two parameters of dynamic SQL are the same epoch if the caller binds the same variable to both.
        String bound = variables.bound().get(value.nameOf(token));
        String key = bound == null ? "parameter " + token.value() : "bound " + bound;
        return Optional.of(new EpochRef(key, List.of(token)));
    }

    /**
     * Whether an {@code @variable} may be the epoch. In a script, any unassigned one is an input; a routine sees only
     * its own.
     */
    private boolean isToken(String variable) {
        return names(variable)
                || (surroundings.kind() == WriteScope.Kind.SCRIPT
                        && !surroundings.variables().others().contains(variable));
    }
}
