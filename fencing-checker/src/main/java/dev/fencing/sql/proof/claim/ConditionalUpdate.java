package dev.fencing.sql.proof.claim;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.syntax.clauses.CaseExpression;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.writes.Assignment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Splits an update such as {@code SET epoch = IF(lease_until < NOW(), epoch + 1, epoch)} into one {@link Transition}
 * for each outcome of its {@code IF} or {@code CASE} conditions. MySQL's {@code ON DUPLICATE KEY UPDATE} has no WHERE
 * clause, so it can be made conditional only in this way.
 *
 * @param inOrder whether {@code SET a = 1, b = a} may give {@code b} the new value of {@code a}, as in MySQL
 * @param splitsAll whether to split even an update that is correct as a whole
 */
record ConditionalUpdate(ClaimTable table, Scope scope, ClaimSetting setting, boolean inOrder, boolean splitsAll) {

    /**
     * The maximum number of distinct IF or CASE conditions whose outcomes are enumerated. An assigned value that
     * depends on a further condition counts as unknown.
     */
    private static final int MAX_CONDITIONS = 4;

    /**
     * Functions and operators whose result may differ each time they are evaluated. Two identical conditions that use
     * one of them may disagree within a single row.
     */
    private static final Set<String> VOLATILE = Set.of("clock_timestamp", "sysdate", "rand", "random", "nextval", ":=");

    /**
     * Returns one transition for each combination of true and false IF or CASE conditions that changes the row. An
     * update that has no such conditions, or is correct without splitting, gives a single transition.
     */
    List<Transition> transitions(List<Assignment> assignments, List<Tokens> where) {
        for (Assignment status : assignments) {
            if (status.column().equals(table.statusColumn())) {
                // The program may bind one of several statuses, and the update is then one of several too.
                return setting.choices(status.value(), table).stream()
                        .map(value -> new Assignment(status.qualifier(), status.column(), value, status.added()))
                        .map(chosen -> assignments.stream()
                                .map(each -> each.equals(status) ? chosen : each)
                                .toList())
                        .flatMap(each -> split(each, where).stream())
                        .toList();
            }
        }
        return split(assignments, where);
    }

    private List<Transition> split(List<Assignment> assignments, List<Tokens> where) {
        Map<List<String>, Tokens> distinct = new LinkedHashMap<>();
        assignments.stream()
                .flatMap(each -> branches(each.value()).stream())
                .flatMap(branch -> branch.condition().stream())
                .filter(test -> Collections.disjoint(Equality.key(test), VOLATILE))
                .forEach(test -> distinct.putIfAbsent(Equality.key(test), test));
        List<Tokens> tests = distinct.values().stream().limit(MAX_CONDITIONS).toList();
        Transition whole = new Transition(new RowChange(table, scope, assignments), where, List.of(), setting);
        if (tests.isEmpty() || (!splitsAll && whole.verdict() instanceof ClaimVerdict.Sound)) {
            return List.of(whole);
        }
        List<Transition> transitions = new ArrayList<>();
        for (int outcome = 0; outcome < 1 << tests.size(); outcome++) {
            List<Tokens> passed = new ArrayList<>(where);
            List<Tokens> failed = new ArrayList<>();
            Map<List<String>, Boolean> truths = new HashMap<>();
            for (int i = 0; i < tests.size(); i++) {
                boolean truth = (outcome & (1 << i)) != 0;
                (truth ? passed : failed).add(tests.get(i));
                truths.put(Equality.key(tests.get(i)), truth);
            }
            List<Assignment> changes = resolve(assignments, truths);
            if (!changes.isEmpty()) {
                transitions.add(new Transition(new RowChange(table, scope, changes), passed, failed, setting));
            }
        }
        return transitions;
    }

    private List<Assignment> resolve(List<Assignment> assignments, Map<List<String>, Boolean> truths) {
        List<Assignment> changes = new ArrayList<>();
        for (Assignment each : assignments) {
            Assignment chosen =
                    new Assignment(each.qualifier(), each.column(), choose(each.value(), truths), each.added());
            if (!RowChange.keeps(chosen, scope)) {
                changes.add(chosen);
                if (inOrder) {
                    truths.keySet().removeIf(test -> test.contains(each.column()));
                }
            }
        }
        return changes;
    }

    private static Tokens choose(Tokens value, Map<List<String>, Boolean> truths) {
        for (CaseExpression.Branch branch : branches(value)) {
            Optional<Boolean> truth = branch.condition().isEmpty()
                    ? Optional.of(true)
                    : branch.condition().map(test -> truths.get(Equality.key(test)));
            if (truth.orElse(true)) {
                return truth.isPresent() ? branch.value() : value;
            }
        }
        return value;
    }

    private static List<CaseExpression.Branch> branches(Tokens value) {
        return CaseExpression.exhaustiveBranches(TermParser.withoutParentheses(value))
                .orElse(List.of());
    }
}
