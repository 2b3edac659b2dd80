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
 * Which values can be the claim's token where a statement stands: parameters of any style, the routine's own, and the
 * session's {@code fencing.epoch}.
 */
public record EpochNames(WriteScope surroundings, ProofRules rules, String epoch) {

    /** The setting by which a session presents the epoch of its claim. */
    private static final String SETTING = "fencing.epoch";

    /** Integer types that hold every epoch, and arrays of them; a narrower one fails rather than cut it. */
    private static final Pattern INTEGER = Pattern.compile(
            "(pg_catalog\\.)?(bigint|int8|integer|int|int4|long|signed( integer)?|unsigned( integer)?|number|numeric)"
                    + "(\\[\\])?");

    private static final Pattern DECIMAL = Pattern.compile("(decimal|numeric|number) ?\\( ?(\\d{1,3}) ?(, ?0 ?)?\\)");
    private static final int DIGITS_OF_A_LONG = 18;

    /**
     * The token that a value is, if it is one.
     *
     * @param value where it stands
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
            // Oracle's cast of a parameter that is bound as text; with a format it may leave digits out.
            return call.arguments().size() == 1 ? token(call.arguments().get(0), value) : Optional.empty();
        }
        if (term instanceof Term.Call call && call.name().equals("nullif")) {
            // The value itself, or NULL, which no row's epoch is less than.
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

    /** Whether a name without qualifier is a parameter of the routine that holds the statement. */
    public boolean names(String name) {
        return surroundings.variables().tokens().contains(name);
    }

    /** Oracle's element {@code p_epochs(i)} and the field {@code p_claim.epoch} of a routine's parameter. */
    Optional<Term.Part> partOfParameter(Term term) {
        if (term instanceof Term.Call call && names(call.name())) {
            return Optional.of(new Term.Part(
                    new Term.Column(List.of(), call.name()), call.arguments().toString()));
        }
        if (term instanceof Term.Column column
                && column.qualifiers().size() == 1
                && names(column.qualifiers().get(0) + "." + column.name())) {
            // The row that a claim has returned.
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

    /** Whether a value of this type is the epoch that was converted. */
    public static boolean keepsEpoch(String type) {
        Matcher decimal = DECIMAL.matcher(type);
        return INTEGER.matcher(type).matches()
                || (decimal.matches() && Integer.parseInt(decimal.group(2)) >= DIGITS_OF_A_LONG);
    }

    /** A parameter of the routine, by its name alone or behind the routine's. */
    private boolean isRoutineParameter(Term.Column column) {
        if (!names(column.name())) {
            return false;
        }
        // A parameter that is called like the column is meant only behind the routine's name.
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
        // Two parameters are the same token if the code that runs the text binds the same one to them.
        String bound = variables.bound().get(value.nameOf(token));
        String key = bound == null ? "parameter " + token.value() : "bound " + bound;
        return Optional.of(new EpochRef(key, List.of(token)));
    }

    /** In a script, a variable that it does not assign is a placeholder; a routine sees only its own. */
    private boolean isToken(String variable) {
        return names(variable)
                || (surroundings.kind() == WriteScope.Kind.SCRIPT
                        && !surroundings.variables().others().contains(variable));
    }
}
