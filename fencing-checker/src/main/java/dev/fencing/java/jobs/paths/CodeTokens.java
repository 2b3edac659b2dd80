package dev.fencing.java.jobs.paths;

import dev.fencing.java.libraries.KotlinHint;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.syntax.StatementDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Hashes code by its calls, operators and literals. A variable, a constant or a method of the same class stands for its
 * definition, so renaming it changes nothing, and using another one does.
 *
 * <p>It reads only the syntax of one file. javac and the plugin resolve types differently, and must get the same hash.
 * Baselines store it, so a change to the computation needs a new baseline version.
 */
public final class CodeTokens {

    private record Node(Member member, Object tree) {}

    private final CallGraph graph;
    private final List<PathStep> callers;
    private final boolean isSql;
    private final StringBuilder tokens = new StringBuilder();
    private final Deque<Node> pending = new ArrayDeque<>();
    private final Set<Object> expanded = Collections.newSetFromMap(new IdentityHashMap<>());

    private CodeTokens(CallGraph graph, List<PathStep> callers, boolean isSql) {
        this.callers = callers;
        this.graph = graph;
        this.isSql = isSql;
    }

    /** Hashes some nodes of a member. Its variables count as values, like the bound parameters of a statement. */
    public static String of(CallGraph graph, Member member, List<?> nodes) {
        return new CodeTokens(graph, List.of(), false).hash(member, nodes);
    }

    /**
     * Hashes an expression whose value becomes a part of a statement, so that it matters where its text comes from.
     *
     * @param callers the calls that lead to the member, whose arguments stand for its parameters
     */
    static String ofSql(CallGraph graph, Member member, Expression part, List<PathStep> callers) {
        return new CodeTokens(graph, callers, true).hash(member, List.of(part));
    }

    private String hash(Member member, List<?> nodes) {
        push(member, nodes);
        while (!pending.isEmpty()) {
            Node next = pending.pop();
            visit(next.member(), next.tree());
        }
        // Tokens have no separator, because javac joins adjacent literals and the other parser does not.
        return StatementDigest.of(Stream.of(tokens.toString().replaceAll("\\s", "")))
                .hash();
    }

    private void visit(Member member, Object node) {
        BodySyntax syntax = graph.body(member).syntax();
        if (node instanceof Expression name && !Trees.nameOf(name).isEmpty() && !isProperty(name, syntax)) {
            syntax.variable(name)
                    .ifPresentOrElse(local -> local(member, name, local), () -> field(member, name, syntax));
            return;
        } else if (node instanceof Expression.Call call
                && member.in().file().isKotlin()
                && KotlinHint.FIRST_OR_NULL.isAt(
                        member.in().file().text(), call.span().end())) {
            List<Expression.Call> steps = Trees.chain(call);
            push(member, List.of("get", steps.get(steps.size() - 3).receiver().orElseThrow(), "0"));
            return;
        } else if (node instanceof String token) {
            tokens.append(token);
            return;
        } else if (node instanceof Expression.Call call
                && call.receiver().stream().allMatch(Trees::isThis)) {
            List<Member> helpers = member.in().type().methods().stream()
                    .filter(each ->
                            each.name().equals(call.name()) && each.body().isPresent() && !each.isVoid())
                    .map(each -> new Member(member.in(), each))
                    .toList();
            helpers.stream()
                    .filter(each -> expanded.add(each.method()))
                    .forEach(each -> push(each, graph.body(each).syntax().results(each.method())));
            tokens.append(helpers.isEmpty() ? call.name() : "");
        } else {
            tokens.append(token(node));
        }
        push(member, Trees.children(node));
    }

    /** Whether an expression reads a field of another object or class, and does not just qualify another name. */
    private static boolean isProperty(Expression name, BodySyntax syntax) {
        return name instanceof Expression.Select select && !Trees.isThis(select.target()) && !isReceiver(name, syntax);
    }

    private static boolean isReceiver(Expression name, BodySyntax syntax) {
        Object parent = syntax.container(name).orElse(null);
        return parent instanceof Expression.Select
                || parent instanceof Expression.Reference
                || (parent instanceof Expression.Call call && BodySyntax.position(call.arguments(), name) < 0);
    }

    private static String token(Object node) {
        if (node instanceof Expression.Text text) {
            return text.text().text();
        } else if (node instanceof Expression.Value value) {
            return value.asWritten();
        } else if (node instanceof Expression.Operation operation) {
            return operation.operator();
        } else if (node instanceof Expression.Select select) {
            return select.name();
        } else if (node instanceof Annotation annotation) {
            return Names.simple(annotation.type()) + annotation.values().keySet();
        }
        return node instanceof Expression.Call || node instanceof Expression.Reference
                ? Trees.methodOf((Expression) node)
                : "";
    }

    private void local(Member member, Expression use, LocalVariable variable) {
        BodySyntax syntax = graph.body(member).syntax();
        String type = Names.simple(variable.type().name());
        boolean matters = (isSql && (variable.isInferred() || Names.isTextType(type)))
                || (isOfLibrary(member, type) && !isReceiver(use, syntax));
        if (!matters || !expanded.add(variable.declaration())) {
            return;
        }
        int position = member.positionOf(variable);
        Optional<PathStep> caller = callers.stream()
                .filter(step -> step.next() instanceof PathStep.Call call
                        && call.callee().equals(member))
                .findFirst();
        if (position >= 0 && caller.isPresent() && caller.get().at() instanceof Expression.Call call) {
            push(caller.get().member(), graph.body(caller.get().member()).operands(call, position, false));
        } else if (position >= 0 && isSql) {
            tokens.append(position);
        }
        List<Expression> values = new ArrayList<>();
        variable.initialValue().ifPresent(values::add);
        // Each part of a long statement is hashed on its own, so a scan of all uses for each would be quadratic.
        if (syntax.isReassigned(variable.declaration())) {
            syntax.uses(variable.declaration())
                    .forEach(each -> syntax.change(each).ifPresent(values::add));
        }
        push(member, values);
    }

    /** An object of a library's class, such as a {@code Specification}, may hold the condition of a write. */
    private static boolean isOfLibrary(Member member, String type) {
        // The application's own packages share their first word, or their first two if they begin with a domain.
        String root = member.in().file().packageName().replaceFirst("^((?:\\w{1,3}\\.)?\\w*).*", "$1") + ".";
        return member.in().file().imports().stream()
                .anyMatch(each -> each.name().endsWith("." + type)
                        && !each.name().startsWith("java.")
                        && !each.name().startsWith(root));
    }

    private void field(Member member, Expression use, BodySyntax syntax) {
        String name = Trees.nameOf(use);
        if (isReceiver(use, syntax)) {
            // A receiver is a class or a bean, and what is called on it says more than its name.
            return;
        }
        Optional<Field> field = member.in().type().fields().stream()
                .filter(each -> each.name().equals(name) && syntax.change(use).isEmpty())
                .findFirst();
        if (field.isPresent()
                && field.get().isFinal()
                && field.get().initializer().isPresent()) {
            if (expanded.add(field.get())) {
                push(
                        Member.of(new KnownField(member.in(), field.get())),
                        List.of(field.get().initializer().get()));
            }
        } else if (field.isEmpty() || isSql) {
            tokens.append(name);
        }
    }

    private void push(Member member, List<?> nodes) {
        for (int i = nodes.size() - 1; i >= 0; i--) {
            pending.push(new Node(member, nodes.get(i)));
        }
    }
}
