package dev.fencing.code.checks.claims;

import dev.fencing.code.cfg.Edge;
import dev.fencing.code.cfg.Instruction;
import dev.fencing.code.cfg.Node;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.scope.LocalVariable;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The local variables and the call that are known to be {@code null}, {@code true} or {@code false} at a point of a
 * method. They decide the test with which a caller stops after a helper has given up its job.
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
        for (Statement.If test : Trees.find(code, Statement.If.class).toList()) {
            if (test.then().span().contains(call.span())) {
                known = known.assuming(test.condition(), true);
            } else if (test.otherwise()
                    .filter(branch -> branch.span().contains(call.span()))
                    .isPresent()) {
                known = known.assuming(test.condition(), false);
            }
        }
        return known;
    }

    private KnownLiterals assuming(Expression condition, boolean holds) {
        if (condition instanceof Expression.Operation test) {
            if (test.operator().equals("!")) {
                return assuming(test.operands().get(0), !holds);
            }
            return comparedWithNull(test)
                    .filter(any -> test.operator().equals("==") == holds)
                    .map(name -> withUnchanging(name, "null"))
                    .orElse(this);
        }
        return withUnchanging(condition, String.valueOf(holds));
    }

    private KnownLiterals withUnchanging(Expression name, String literal) {
        return variable(name)
                .filter(any -> !syntax.isReassigned(name))
                .map(variable -> with(variable.span(), literal))
                .orElse(this);
    }

    /** Returns what is known once a node has run a call that gives a literal. */
    KnownLiterals afterCall(Node node, Expression call, String result) {
        KnownLiterals known = with(call.span(), result);
        Statement code = node.instruction().code().orElseThrow();
        Optional<LocalVariable> target = Optional.empty();
        if (code instanceof Statement.Local local
                && local.initializer().map(Expression::span).equals(Optional.of(call.span()))) {
            target = Optional.of(syntax.declaredBy(local));
        } else if (code instanceof Statement.Run run
                && run.expression() instanceof Expression.Assignment assignment
                && assignment.operator().equals("=")
                && assignment.value().span().equals(call.span())) {
            target = variable(assignment.target());
        }
        return target.filter(this::changesOnlyInPlace)
                .map(variable -> known.with(variable.span(), result))
                .orElse(known);
    }

    /** A Kotlin lambda may assign an outer variable whenever it runs. */
    private boolean changesOnlyInPlace(LocalVariable variable) {
        return syntax.uses(variable.declaration()).stream()
                .filter(use -> syntax.change(use).isPresent())
                .flatMap(use -> syntax.enclosingClosure(use).stream())
                .allMatch(closure -> closure.span().contains(variable.span()));
    }

    /** Returns what a node leaves unchanged. Another iteration declares its variables and runs the call again. */
    KnownLiterals keptBy(Node node) {
        if (values.isEmpty() || node.instruction() instanceof Instruction.LoopEnd) {
            return none(syntax);
        }
        Map<Span, String> kept = new HashMap<>(values);
        node.instruction().code().stream()
                .flatMap(code -> Trees.find(code, Expression.class))
                .flatMap(each -> Trees.changedBy(each).flatMap(this::variable).stream())
                .forEach(variable -> kept.remove(variable.span()));
        return new KnownLiterals(syntax, kept);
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
        if (value instanceof Expression.Operation test) {
            return comparedWithNull(test)
                    .flatMap(this::of)
                    .map(each -> String.valueOf(
                            each.equals("null") == test.operator().equals("==")));
        }
        return Stream.of("null", "true", "false")
                .filter(literal -> Trees.isLiteral(value, literal))
                .findFirst()
                .or(() -> value instanceof Expression.Call
                        ? Optional.ofNullable(values.get(value.span()))
                        : variable(value).map(each -> values.get(each.span())));
    }

    private static Optional<Expression> comparedWithNull(Expression.Operation test) {
        if (!test.operator().matches("[=!]=") || test.operands().size() != 2) {
            return Optional.empty();
        }
        Expression left = test.operands().get(0);
        Expression right = test.operands().get(1);
        return Trees.isLiteral(right, "null")
                ? Optional.of(left)
                : Optional.of(right).filter(any -> Trees.isLiteral(left, "null"));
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
