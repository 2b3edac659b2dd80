package dev.fencing.sql.syntax.procedural;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Range;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the assignments to variables in one pass over procedural code. */
final class VariableParser {

    private final Tokens tokens;
    private final TokenCursor code;
    private final String text;
    private final Set<String> parameters;
    private final boolean bareNames;
    private final Set<String> declared = new HashSet<>();
    private final Map<String, Integer> assigned = new HashMap<>();
    private final Set<String> fromEpoch = new HashSet<>();
    private final List<AssignedValues.Value> values = new ArrayList<>();

    /** The indexes at which a select list begins. In SQL Server, {@code @a = x} is an assignment there. */
    private final Set<Integer> selectLists = new HashSet<>();

    private boolean sets;
    private boolean updates;
    private final SelectInto selected;
    private final RoutineBranches branches;

    private VariableParser(TokenCursor code, Set<String> parameters, boolean bareNames) {
        this.tokens = code.tokens();
        this.code = code;
        this.text = tokens.text().text();
        this.parameters = parameters;
        this.bareNames = bareNames;
        this.selected = new SelectInto(code);
        this.branches = new RoutineBranches(code);
    }

    /**
     * Finds the assignments in a routine body, block or batch.
     *
     * @param parameters the names of the routine's parameters
     * @param bareNames whether names without an {@code @} prefix can be variables
     */
    static VariableParser parse(Tokens code, Set<String> parameters, boolean bareNames) {
        VariableParser parser = new VariableParser(TokenCursor.of(code), parameters, bareNames);
        parser.parse();
        return parser;
    }

    /** Returns all assignments that were found, with their expressions. */
    AssignedValues values() {
        return new AssignedValues(values, branches);
    }

    Set<String> assignedOnce() {
        Map<String, Integer> counts = new HashMap<>(assigned);
        values.stream()
                .filter(value -> value.expression()
                        .filter(each -> each.size() == 1 && each.is(0, "NULL"))
                        .isPresent())
                .forEach(value -> counts.merge(value.name(), -1, Integer::sum));
        counts.values().removeIf(count -> count != 1);
        return counts.keySet();
    }

    /** Classifies the variables and parameters by whether they may hold the epoch that the caller passed in. */
    RoutineVariables variables() {
        Set<String> epochs = new HashSet<>(parameters);
        epochs.removeAll(assigned.keySet());
        Set<String> others = new HashSet<>(declared);
        others.addAll(assigned.keySet());
        for (String name : assigned.keySet()) {
            if (holdsEpoch(name) && !parameters.contains(name)) {
                epochs.add(name);
            }
        }
        others.removeAll(epochs);
        Set<String> overwritten = new HashSet<>(parameters);
        overwritten.retainAll(assigned.keySet());
        Map<String, String> counters = new HashMap<>(ReturnedEpochVariables.in(code));
        counters.keySet().removeIf(name -> parameters.contains(name) || assigned.getOrDefault(name, 1) > 1);
        return new RoutineVariables(epochs, others, overwritten, Map.of(), singleValues(others), counters);
    }

    /** Returns the assigned expression of each variable in {@code names} that is assigned exactly once. */
    private Map<String, Tokens> singleValues(Set<String> names) {
        Map<String, Tokens> only = new HashMap<>();
        for (AssignedValues.Value value : values) {
            boolean once = assigned.getOrDefault(value.name(), 0) == 1 && !parameters.contains(value.name());
            if (once && names.contains(value.name()) && !value.adds()) {
                value.expression().ifPresent(expression -> only.put(value.name(), expression));
            }
        }
        return only;
    }

    private void parse() {
        int statement = 0;
        boolean declaration = false;
        for (int i = 0; i < code.size(); i++) {
            Token token = code.get(i);
            selected.accept(i);
            branches.accept(i);
            if (token.is("SELECT")) {
                selectLists.add(Select.startOfList(code, i));
            }
            if (isVariable(token)) {
                variable(i, declaration);
            } else if (token.is("INTO") && !isInsert(i)) {
                targets(i + 1);
            } else if (bareNames
                    && token.is("FOR")
                    && code.is(i + 2, "IN")
                    && code.get(i + 1).isName()) {
                assign(code.get(i + 1), -1, -1);
            } else if (bareNames && token.is("FOREACH") && i + 1 < code.size()) {
                int in = code.is(i + 2, "SLICE") ? i + 4 : i + 2;
                if (code.is(in, "IN") && code.is(in + 1, "ARRAY")) {
                    elements(code.get(i + 1), in + 2);
                }
            } else if (token.kind() == TokenKind.WORD
                    && (token.is("DECLARE") || token.is("SET") || token.is("SELECT"))) {
                declaration = token.is("DECLARE");
                sets = declaration || (token.is("SET") && !updates) || (sets && isInParentheses(i));
                updates = false;
            } else if (token.is(";")) {
                declaration = false;
                updates = false;
            } else if (ValueBounds.isVerb(code, i)) {
                sets = false;
                updates = token.is("UPDATE");
            }
            if (i == statement && bareNames) {
                statement(i);
            }
            if (ValueBounds.precedesStatement(code, i)) {
                statement = i + 1;
            }
        }
    }

    /**
     * Parses the statement at {@code from} if it assigns a variable without an {@code @} prefix, as in {@code v_epoch
     * := 1} or {@code SET v_epoch = 1}. Such an assignment is recognised only at the start of a statement.
     */
    private void statement(int from) {
        int i = code.isAny(from, "SET", "GET") ? from + 1 : from;
        boolean set = i > from;
        if (!code.isName(i) || (!set && ValueBounds.isVerb(code, i))) {
            return;
        }
        boolean diagnostics = code.is(from, "GET");
        int name = diagnostics ? i + 1 : i;
        int end = code.enclosing(from) < 0 ? code.size() : code.groupEnd(code.enclosing(from));
        for (int j = name; j < end && !ValueBounds.precedesStatement(code, j); j = code.next(j)) {
            if (name >= 0 && isAssignment(code.get(j), j == name + 1)) {
                assign(code.get(name), diagnostics ? -1 : j + 1, ValueBounds.end(code, j + 1), true);
                name = -1;
            } else if (set && code.is(j, ",")) {
                name = j + 1 < code.size() ? j + 1 : -1;
            } else if (j == name + 2 && ValueBounds.isVerb(code, j)) {
                // This keyword starts the next statement, which needs no semicolon before it in SQL Server: SET NOCOUNT
                // ON UPDATE ...
                return;
            }
        }
    }

    private boolean isInParentheses(int i) {
        return code.is(code.enclosing(i), "(");
    }

    private static boolean isAssignment(Token token, boolean afterName) {
        return token.is(":=") || token.is("DEFAULT") || (afterName && token.is("="));
    }

    private void variable(int i, boolean declaration) {
        Token token = code.get(i);
        if (declaration && !isInParentheses(i) && (code.is(i - 1, "DECLARE") || code.is(i - 1, ","))) {
            declared.add(name(token));
            int value = declaredValue(i + 1);
            if (value > 0) {
                assign(token, value, ValueBounds.end(code, value));
            }
        } else if (code.is(i + 1, ":=")) {
            assign(token, i + 2, ValueBounds.end(code, i + 2));
        } else if (code.is(i + 1, "=") && isAssignmentTarget(i)) {
            assign(token, i + 2, ValueBounds.end(code, i + 2));
        } else if (i + 1 < code.size() && isCompound(code.get(i + 1))) {
            assigned.merge(name(token), 1, Integer::sum);
            addValue(token, value(code.is(i + 1, "+=") ? i + 2 : -1, ValueBounds.end(code, i + 2)), true, sets);
        } else if ((code.is(i + 1, "OUTPUT") && !isOutputClause(i + 1)) || code.is(i + 1, "OUT")) {
            assign(token, -1, -1);
        }
    }

    /**
     * Returns whether OUTPUT starts a clause, as in {@code OUTPUT deleted.quantity}, instead of marking an output
     * argument, as in {@code EXEC p @x OUTPUT}.
     */
    private boolean isOutputClause(int output) {
        return output + 1 < code.size() && code.get(output + 1).isName() && code.is(output + 2, ".");
    }

    /**
     * Records the values of the loop variable of PostgreSQL's {@code FOREACH x IN ARRAY … LOOP}. If the array is
     * written out, as {@code ARRAY[a, b]} is, each element is a possible value.
     */
    private void elements(Token variable, int from) {
        if (!code.is(from, "ARRAY") || !code.is(from + 1, "[")) {
            int to = code.tokens().find(from, "LOOP", ";", "FOREACH");
            if (isEpoch(from, to)) {
                fromEpoch.add(name(variable));
            }
            assign(variable, -1, -1);
            return;
        }
        // Count two assignments, so that the loop variable is never taken for a variable that is assigned only once.
        assigned.merge(name(variable), 2, Integer::sum);
        List<Range> elements = code.ranges(from + 2, code.closing(from + 1));
        if (elements.isEmpty()) {
            addValue(variable, Optional.empty(), false, true);
        }
        for (Range element : elements) {
            values.add(new AssignedValues.Value(
                    name(variable),
                    code.get(element.from()).start(),
                    value(element.from(), element.to()),
                    false,
                    true));
        }
    }

    private static boolean isCompound(Token token) {
        return token.is("+=") || token.is("-=") || token.is("*=") || token.is("/=") || token.is("%=");
    }

    private boolean isAssignmentTarget(int i) {
        return selectLists.contains(i) || code.isAny(i - 1, "SET", ",", "=");
    }

    /**
     * Returns the index of the initial value in a declaration such as {@code @x bigint = value}; 0 if there is none.
     */
    private int declaredValue(int from) {
        for (int i = from; i < code.size() && i < from + 8; i = code.next(i)) {
            Token token = code.get(i);
            if (token.is("=")) {
                return i + 1;
            }
            if (token.is(",") || token.is(";") || isVariable(token)) {
                return 0;
            }
        }
        return 0;
    }

    private boolean isInsert(int into) {
        return code.isAny(into - 1, "INSERT", "MERGE", "REPLACE", "IGNORE");
    }

    /**
     * Records an assignment to each variable of {@code INTO a, b}. Where the selected expression is known, such as a
     * string literal, it is recorded as the variable's value.
     */
    private void targets(int from) {
        int i = code.is(from, "STRICT") ? from + 1 : from;
        SelectInto.Row row = selected.rowAt(from - 1);
        for (int target = 0; i < code.size() && (code.get(i).isName() || isVariable(code.get(i))); target++) {
            Token variable = code.get(i);
            if (bareNames || isVariable(variable)) {
                assigned.merge(name(variable), 1, Integer::sum);
                Optional<Tokens> value = row.value(target);
                if (value.isPresent()
                        && RoutineVariables.singleToken(value.get())
                                .filter(this::isEpoch)
                                .isPresent()) {
                    fromEpoch.add(name(variable));
                }
                // If the query finds no row, a MySQL user variable keeps its old value.
                addValue(variable, row.value(target), false, row.isCertain() || !isVariable(variable));
            }
            if (!code.is(i + 1, ",")) {
                return;
            }
            i += 2;
        }
    }

    private void assign(Token variable, int from, int to) {
        assign(variable, from, to, sets);
    }

    private void assign(Token variable, int from, int to, boolean certain) {
        String name = name(variable);
        assigned.merge(name, 1, Integer::sum);
        if (from >= 0 && from < to && isEpoch(from, to)) {
            fromEpoch.add(name);
        }
        int rest = startOfAppended(name, from, to);
        boolean call = rest > from && code.is(from, "CONCAT");
        addValue(variable, value(rest, call ? to - 1 : to), rest > from, certain);
    }

    /**
     * If the assigned expression appends to the variable itself, as in {@code x := x || 'a'} or {@code SET x =
     * CONCAT(x, 'a')}, returns the index of the appended part. Otherwise returns {@code from}.
     */
    private int startOfAppended(String name, int from, int to) {
        if (from < 0 || to - from < 3) {
            return from;
        }
        boolean call =
                code.is(from, "CONCAT") && code.is(from + 1, "(") && code.is(from + 3, ",") && code.is(to - 1, ")");
        int own = call ? from + 2 : from;
        boolean itself = name(code.get(own)).equals(name);
        return itself && (call || code.is(own + 1, "||") || code.is(own + 1, "+")) ? own + 2 : from;
    }

    private Optional<Tokens> value(int from, int to) {
        return from >= 0 && from < to ? Optional.of(tokens.part(from, to)) : Optional.empty();
    }

    private void addValue(Token variable, Optional<Tokens> value, boolean adds, boolean certain) {
        values.add(new AssignedValues.Value(name(variable), variable.start(), value, adds, certain));
    }

    private boolean isEpoch(int from, int to) {
        return RoutineVariables.singleToken(code.part(from, to))
                .filter(this::isEpoch)
                .isPresent();
    }

    private boolean isEpoch(Token only) {
        String name = name(only);
        if (only.kind() == TokenKind.STRING) {
            return true;
        }
        if (only.kind() == TokenKind.PARAMETER) {
            boolean known = declared.contains(name) || assigned.containsKey(name);
            return !isVariable(only) || !known || holdsEpoch(name);
        }
        return only.isName() && ((parameters.contains(name) && !assigned.containsKey(name)) || holdsEpoch(name));
    }

    private boolean holdsEpoch(String name) {
        return fromEpoch.contains(name) && assigned.getOrDefault(name, 0) == 1;
    }

    private boolean isVariable(Token token) {
        return token.kind() == TokenKind.PARAMETER && text.charAt(token.start()) == '@';
    }

    private String name(Token token) {
        return tokens.nameOf(token);
    }
}
