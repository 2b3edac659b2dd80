package dev.fencing.java.checks.sql;

import dev.fencing.finding.Bindings;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Notation;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.sqlrules.classify.SqlShapes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rules out the declared tables for the computed table names of one member, by evaluating it again at a greater cost.
 * That evaluation can only remove a finding. Baselines identify a statement by its text, so the text of a finding that
 * remains must not depend on how much is known about its holes.
 */
public final class ComputedNames {

    private record Use(MethodState body, SqlUse sql) {}

    private final Supplier<List<MethodState>> evaluation;
    private final BoundStatementCheck check;
    private final TemplateSites templates;
    private final Map<Span, Boolean> answers = new HashMap<>();

    /** At the member's own expense, this work could make it too complex to analyse, which is a finding. */
    private final Budget budget = new Budget();

    private @Nullable List<MethodState> bodies;

    public ComputedNames(Supplier<List<MethodState>> evaluation, BoundStatementCheck check, TemplateSites templates) {
        this.evaluation = evaluation;
        this.check = check;
        this.templates = templates;
    }

    /** Whether no value of the SQL at the position of a use can write a declared table. */
    public boolean areOtherTables(SqlUse reported) {
        return answers.computeIfAbsent(
                reported.at(), at -> budget.run(() -> isHarmless(at)).orElse(false));
    }

    private boolean isHarmless(Span at) {
        if (bodies == null) {
            bodies = evaluation.get();
        }
        List<Use> here = bodies.stream().flatMap(body -> usesAt(body, at)).toList();
        return here.stream().anyMatch(use -> use.sql().at().equals(at))
                && here.stream()
                        .allMatch(use -> Expansion.all(use.sql().text()).alternatives().stream()
                                .allMatch(text -> isHarmless(use, text)));
    }

    /** Includes the uses around the position, because a call may change the name in a string that it is given. */
    private Stream<Use> usesAt(MethodState body, Span at) {
        Stream<SqlUse> ofCallees = body.evaluatedCalls().stream()
                .filter(call -> call.call().equals(at) && !call.arguments().isEmpty())
                .flatMap(call -> body.module().methods().declaration(call.callee()).stream()
                        .flatMap(callee -> templates.seekingNames(call, callee).stream()));
        return Stream.concat(body.uses().stream().filter(use -> use.at().contains(at)), ofCallees)
                .map(sql -> new Use(body, sql));
    }

    /**
     * Checks a string as if it were executed. Otherwise the rules would pass over one whose holes have swallowed too
     * much to look like SQL, such as an UPDATE without its SET.
     */
    private boolean isHarmless(Use use, Alternative text) {
        SqlUse sql = use.sql();
        SqlUse executed = new SqlUse(sql.text(), sql.at(), true, sql.library(), sql.language());
        CheckResult found = check.check(use.body(), executed, text.atUse(), Notation.SQL, Bindings.unknown());
        return SqlShapes.hasTarget(text.atUse().text())
                && found.findings().isEmpty()
                && found.sites().isEmpty();
    }
}
