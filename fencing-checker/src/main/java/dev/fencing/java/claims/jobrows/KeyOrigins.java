package dev.fencing.java.claims.jobrows;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.MethodLookup;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.FreshValues;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows the value of a key column up through variables, getters and callers. Two keys that share an origin can be the
 * same value.
 */
final class KeyOrigins {

    private static final int DEEPEST = 4;

    /** The properties of a value, as in {@code task.job().id()}. */
    private record Access(Mention object, List<String> path) {}

    private final CallGraph graph;
    private final String column;
    private final Worklist<Access> pending = Worklist.of(List.of());
    private final Set<String> names = new HashSet<>();

    KeyOrigins(CallGraph graph, String column) {
        this.graph = graph;
        this.column = column;
    }

    void follow(Mention value, List<String> path) {
        if (path.size() <= DEEPEST) {
            pending.add(new Access(value, path));
        }
    }

    void add(String origin) {
        names.add(column + "=" + origin);
    }

    /** Returns the names of the origins. A generated key has none, because it is the mere result of a call. */
    Set<String> names() {
        for (Access next : pending) {
            Budget.spend(50);
            TypedBody body = graph.body(next.object().member());
            body.syntax().sources().ends(next.object().at()).forEach(end -> visit(body, end, next.path()));
        }
        return names;
    }

    private void visit(TypedBody body, Expression value, List<String> path) {
        Member member = body.member();
        Optional<LocalVariable> variable = body.syntax().variable(value);
        Optional<KnownField> field = body.field(value)
                .or(() -> value instanceof Expression.Call call ? body.returnedField(call) : Optional.empty());
        int position = graph.parameter(new Mention(member, value));
        if (position >= 0 && !graph.callers(member).isEmpty()) {
            graph.arguments(member, position).forEach(argument -> follow(argument, path));
        } else if (variable.isPresent()) {
            add(member, variable.get().span(), path);
        } else if (field.filter(each -> each.isStatic() || Trees.isItself(body.receiver(value)))
                .isPresent()) {
            add(field.get().qualifiedName() + path);
        } else if (field.isPresent()) {
            follow(
                    new Mention(member, body.receiver(value)),
                    Stream.concat(Stream.of(field.get().field().name()), path.stream())
                            .toList());
        } else if (value instanceof Expression.Call call) {
            result(body, call, path);
        } else if (value instanceof Expression.New made) {
            List<String> components = graph.module()
                    .type(body.type(made).name())
                    .map(in ->
                            MethodLookup.components(in.type(), made.arguments().size()))
                    .orElse(List.of());
            int index = path.isEmpty() ? -1 : components.indexOf(path.get(0));
            if (index >= 0) {
                follow(new Mention(member, made.arguments().get(index)), path.subList(1, path.size()));
            }
        } else if (value instanceof Expression.Concatenation text) {
            // The key is made from its last variable part, and equals only one with the same other parts.
            String fixed = text.parts().stream()
                    .filter(KeyOrigins::isLiteral)
                    .map(each -> member.in().file().written(each.span()))
                    .collect(Collectors.joining("+", "+", ""));
            text.parts().stream()
                    .filter(each -> !isLiteral(each))
                    .reduce((first, last) -> last)
                    .ifPresent(part -> follow(new Mention(member, part), List.of(fixed)));
        } else if (isLiteral(value) && !Trees.isLiteral(value, "null")) {
            add(member.in().file().written(value.span()) + path);
        } else if (value instanceof Expression.Name) {
            // The input of a method reference.
            add(member, value.span(), path);
        }
    }

    private void result(TypedBody body, Expression.Call call, List<String> path) {
        Member member = body.member();
        Optional<Expression> same = FreshValues.converted(body.types(), call)
                .or(() -> call.receiver()
                        .filter(each -> body.type(each).name().equals("java.util.Optional")
                                && Callbacks.flow(call.name()) == Callbacks.Flow.KEEP));
        List<Member> helpers = body.targetsWithBody(call).stream()
                .filter(each -> !graph.module().methods().callee(each).claims())
                .toList();
        if (same.isPresent()) {
            follow(new Mention(member, same.get()), path);
        } else if (!helpers.isEmpty()) {
            helpers.stream().flatMap(graph::results).forEach(result -> follow(result, path));
        } else if (!path.isEmpty()
                && !path.get(0).startsWith("+")
                && !call.name().equals("build")) {
            add(member, call.span(), path);
            // An entity has the key by which it was loaded.
            if (path.size() == 1
                    && Entities.of(graph.module())
                            .column(body.type(call).content().name(), path.get(0))
                            .equals(column)) {
                Trees.chain(call).stream()
                        .flatMap(step -> step.arguments().stream())
                        .filter(each -> !isLiteral(each))
                        .forEach(key -> follow(new Mention(member, key), List.of()));
            }
        }
    }

    private void add(Member member, Span at, List<String> path) {
        add(member.in().file().path() + ":" + at + path);
    }

    private static boolean isLiteral(Expression value) {
        return value instanceof Expression.Text || value instanceof Expression.Value;
    }
}
