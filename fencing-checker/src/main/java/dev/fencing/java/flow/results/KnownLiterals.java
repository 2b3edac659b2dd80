package dev.fencing.java.flow.results;

import dev.fencing.java.program.types.Constants;
import dev.fencing.java.syntax.cfg.Edge;
import dev.fencing.java.syntax.cfg.Instruction;
import dev.fencing.java.syntax.cfg.Node;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.scope.PassedTest;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The local variables and the call that are known to be {@code null}, {@code true}, {@code false} or a count of 0 at a
 * point of a method. They decide the test with which a caller stops after a helper has given up its job.
 *
 * @param values the literals, by the position of the call or of the variable's declaration
 */
record KnownLiterals(BodySyntax syntax, Map<Span, String> values) {

    static KnownLiterals none(BodySyntax syntax) {
        return new KnownLiterals(syntax, Map.of());
    }

    /** Returns what the {@code if} statements around a call say about variables that never change. */
    static KnownLiterals around(BodySyntax syntax, Statement code, Expression call) {
        KnownLiterals known = none(syntax);
        for (PassedTest each : PassedTest.around(syntax, call.span())
                .filter(test -> code.span().contains(test.branch().span()))
                .toList()) {
            known = each.nullOperand().isPresent()
                    ? known.withUnchanging(each.nullOperand().get(), "null")
                    : known.withUnchanging(each.test(), String.valueOf(each.holds()));
        }
        return known;
    }

    private KnownLiterals withUnchanging(Expression name, String literal) {
        return variable(name)
                .filter(any -> !syntax.isReassigned(name))
                .map(variable -> with(variable.span(), literal))
                .orElse(this);
    }

    KnownLiterals withResult(Expression call, String literal) {
        return with(call.span(), literal);
    }

    /** Returns what is known after a node. Another iteration declares its variables and runs the call again. */
    KnownLiterals after(Node node) {
        if (node.instruction() instanceof Instruction.LoopEnd) {
            return none(syntax);
        }
        return node.instruction()
                .code()
                .map(code -> keptBy(code).assignedBy(code))
                .orElse(this);
    }

    /** Code that passes a null on, or calls its method, may throw before it reaches the test. */
    private KnownLiterals keptBy(Statement code) {
        Map<Span, String> kept = new HashMap<>(values);
        Trees.find(code, Expression.Name.class)
                .filter(use -> syntax.change(use).isPresent()
                        || (syntax.parent(use).isPresent() && of(use).equals(Optional.of("null"))))
                .flatMap(use -> variable(use).stream())
                .forEach(variable -> kept.remove(variable.span()));
        return new KnownLiterals(syntax, kept);
    }

    private KnownLiterals assignedBy(Statement code) {
        if (code instanceof Statement.Local local && local.initializer().isPresent()) {
            return assigned(syntax.declaredBy(local), local.initializer().get());
        }
        return code instanceof Statement.Run run
                        && run.expression() instanceof Expression.Assignment assignment
                        && assignment.operator().equals("=")
                ? variable(assignment.target())
                        .map(target -> assigned(target, assignment.value()))
                        .orElse(this)
                : this;
    }

    private KnownLiterals assigned(LocalVariable variable, Expression value) {
        return of(value)
                .filter(any -> changesOnlyInPlace(variable))
                .map(literal -> with(variable.span(), literal))
                .orElse(this);
    }

    /** A Kotlin lambda may assign an outer variable whenever it runs. */
    private boolean changesOnlyInPlace(LocalVariable variable) {
        return syntax.uses(variable.declaration()).stream()
                .filter(use -> syntax.change(use).isPresent())
                .flatMap(use -> syntax.enclosingClosure(use).stream())
                .allMatch(closure -> closure.span().contains(variable.span()));
    }

    /** Returns what is known on both ways to a node. */
    KnownLiterals join(KnownLiterals other) {
        Map<Span, String> common = new HashMap<>(values);
        common.entrySet().retainAll(other.values.entrySet());
        return new KnownLiterals(syntax, common);
    }

    boolean allows(Edge edge) {
        return edge.kind() == Edge.Kind.EXCEPTION
                || !(edge.from().instruction() instanceof Instruction.Branch branch)
                || of(branch.condition())
                        .filter((edge.kind() == Edge.Kind.TRUE ? "false" : "true")::equals)
                        .isEmpty();
    }

    Optional<String> of(Expression value) {
        if (value instanceof Expression.Operation not && not.operator().equals("!")) {
            return of(not.operands().get(0))
                    .filter(each -> !each.equals("null"))
                    .map(each -> String.valueOf(each.equals("false")));
        }
        if (value instanceof Expression.Operation test
                && test.operands().size() == 2
                && test.operands().stream().anyMatch(this::isZero)) {
            return ofCount(test);
        }
        if (value instanceof Expression.Operation test && isComparison(test)) {
            return of(test.operands().get(0))
                    .flatMap(left -> of(test.operands().get(1)).map(left::equals))
                    .map(isEqual -> String.valueOf(isEqual == test.operator().equals("==")));
        }
        return Stream.of("null", "true", "false")
                .filter(literal -> Trees.isLiteral(value, literal))
                .findFirst()
                .or(() -> value instanceof Expression.Call
                        ? Optional.ofNullable(values.get(value.span()))
                        : variable(value).map(each -> values.get(each.span())));
    }

    private boolean isZero(Expression count) {
        return !(count instanceof Expression.Operation) && of(count).equals(Optional.of("0"));
    }

    /** Evaluates the comparison of a count of 0 with the literal 0 or 1. */
    private Optional<String> ofCount(Expression.Operation test) {
        String sides = test.operands().stream()
                .map(each -> isZero(each) || Trees.isLiteral(each, "0") ? "0" : Trees.isLiteral(each, "1") ? "1" : "?")
                .collect(Collectors.joining());
        int order = Character.compare(sides.charAt(0), sides.charAt(1));
        return sides.contains("?")
                ? Optional.empty()
                : Constants.compare(order, test.operator()).map(String::valueOf);
    }

    private static boolean isComparison(Expression.Operation test) {
        return test.operator().matches("[=!]=") && test.operands().size() == 2;
    }

    private Optional<LocalVariable> variable(Expression name) {
        return syntax.variable(name).filter(each -> !(each.declaration() instanceof Field));
    }

    private KnownLiterals with(Span at, String literal) {
        Map<Span, String> more = new HashMap<>(values);
        more.put(at, literal);
        return new KnownLiterals(syntax, more);
    }
}
