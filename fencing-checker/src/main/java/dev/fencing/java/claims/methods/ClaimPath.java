package dev.fencing.java.claims.methods;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.claims.methods.ValueOnPath.Candidate;
import dev.fencing.java.claims.methods.ValueOnPath.Plain;
import dev.fencing.java.claims.steps.ClaimSteps;
import dev.fencing.java.syntax.tree.Span;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The state of one path through a claim method.
 *
 * @param claim the last claim that the path has tried
 * @param value that of the expression that was evaluated last
 */
record ClaimPath(Optional<Span> claim, Outcome outcome, Map<String, ValueOnPath> variables, ValueOnPath value) {

    /** Which of its rows the last claim has changed. */
    enum Outcome {
        NONE,
        SOME,
        ALL
    }

    static final ClaimPath START = new ClaimPath(Optional.empty(), Outcome.NONE, Map.of(), Plain.UNKNOWN);

    boolean hasWon() {
        return outcome == Outcome.ALL;
    }

    /** Returns the claims of the call that the path has tried last. One call may run several statements. */
    Stream<ClaimSteps.Claim> lastOf(List<ClaimSteps.Claim> claims) {
        return claim.stream()
                .flatMap(call ->
                        claims.stream().filter(each -> each.call().span().equals(call)));
    }

    ClaimPath after(Span call, Outcome result) {
        return new ClaimPath(Optional.of(call), result, variables, value);
    }

    /** Returns the path without the evidence of its last claim, which was for another job or has failed. */
    ClaimPath unclaimed() {
        return new ClaimPath(claim, Outcome.NONE, variables, value);
    }

    /** Notes that the claims of other elements may have been lost. */
    ClaimPath partly() {
        return new ClaimPath(claim, hasWon() ? Outcome.SOME : outcome, variables, value);
    }

    ClaimPath giving(ValueOnPath result) {
        return new ClaimPath(claim, outcome, variables, result);
    }

    /** Returns the value, which is proved if it is the one candidate that the path has just won. */
    ValueOnPath settled() {
        return hasWon() && (value.is(Candidate.ONE) || value.is(Candidate.LAST)) ? Plain.WON : value;
    }

    ValueOnPath get(String variable) {
        return variables.getOrDefault(variable, Plain.UNKNOWN);
    }

    ClaimPath set(String variable, ValueOnPath content) {
        Map<String, ValueOnPath> changed = new HashMap<>(variables);
        changed.put(variable, content);
        changed.remove(variable, Plain.UNKNOWN);
        return new ClaimPath(claim, outcome, changed, value);
    }

    /** Replaces the unproved values among some variables. */
    ClaimPath proving(Stream<String> names, ValueOnPath content) {
        ClaimPath path = this;
        for (String name : names.toList()) {
            path = get(name) instanceof Candidate ? path.set(name, content) : path;
        }
        return path;
    }

    /** Ends an iteration, after which a claim no longer answers for what that iteration has collected. */
    ClaimPath nextElement() {
        return proving(
                variables.keySet().stream().filter(name -> get(name).is(Candidate.LAST)),
                hasWon() ? Plain.WON : Candidate.MANY);
    }

    /** Continues each of some paths. */
    static List<ClaimPath> then(List<ClaimPath> paths, Function<ClaimPath, List<ClaimPath>> next) {
        Budget.spend(30L * paths.size());
        return paths.stream()
                .flatMap(path -> next.apply(path).stream())
                .distinct()
                .toList();
    }

    static List<ClaimPath> map(List<ClaimPath> paths, UnaryOperator<ClaimPath> next) {
        return then(paths, path -> List.of(next.apply(path)));
    }
}
