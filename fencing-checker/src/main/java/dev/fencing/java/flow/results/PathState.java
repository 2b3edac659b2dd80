package dev.fencing.java.flow.results;

import dev.fencing.java.flow.results.Rejection.Phase;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.HashMap;
import java.util.Map;

/** The phase and the variables of one path while a node is evaluated. */
final class PathState {

    final Rejection rejection;
    final Map<String, RejectionFact> variables;

    /** Whether this path is the one on which the write is rejected. */
    final boolean rejects;

    /** Whether the node executes only because the write was rejected. */
    final boolean reacting;

    Phase phase;
    boolean ended;

    /** Whether the node is in a {@code finally} block. */
    boolean cleansUp;

    PathState(
            Rejection rejection, Phase phase, Map<String, RejectionFact> variables, boolean rejects, boolean reacting) {
        this.rejection = rejection;
        this.phase = phase;
        this.variables = new HashMap<>(variables);
        this.rejects = rejects;
        this.reacting = reacting;
    }

    RejectionFact get(String name) {
        return variables.getOrDefault(name, RejectionFact.UNRELATED);
    }

    void set(String name, RejectionFact value) {
        variables.put(name, value);
    }

    /** Records that the value is tested, or handed to code that may test it. */
    void use(RejectionFact value) {
        if (value.isResult()) {
            rejection.usedOnSomePath = true;
            advance(Phase.EXCUSED);
        }
    }

    /** Records a use of the result that is no test, and returns its value. */
    RejectionFact mistaken(Mistake mistake) {
        rejection.mistakes.add(mistake);
        return RejectionFact.UNRELATED;
    }

    boolean mentionsResult(Object code) {
        return Trees.find(code, Expression.Name.class)
                .anyMatch(name -> get(name.name()).carriesResult());
    }

    /** Whether the code uses the result, or a variable that shows which branch the result selected. */
    boolean mentionsOutcome(Object code) {
        return Trees.find(code, Expression.Name.class)
                .anyMatch(name -> get(name.name()).dependence() != RejectionFact.Dependence.NONE);
    }

    void advance(Phase next) {
        if (next.compareTo(phase) > 0) {
            phase = next;
        }
    }

    /** Returns the name of the variable, field or array that an expression denotes; empty for anything else. */
    static String nameOf(Expression expression) {
        return expression instanceof Expression.Element element ? nameOf(element.array()) : Trees.nameOf(expression);
    }
}
