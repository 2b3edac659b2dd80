package dev.fencing.java.jobs.entities;

import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Recognises generated code that copies a key by its name: a mapper, a copier of properties or {@code toBuilder()}. */
record CopiedKeys(CallGraph graph, Set<String> names) {

    /** @param made a call without source that makes or fills the saved object */
    boolean isCopiedBy(Mention made) {
        TypedBody body = graph.body(made.member());
        Expression.Call call = body.syntax().asCall(made.at());
        List<Expression.Call> steps = Trees.chain(call);
        if (steps.size() > 1 && call.name().equals("build")) {
            // A step that sets the key is judged by its value.
            return steps.stream().anyMatch(step -> step.name().equals("toBuilder"))
                    && steps.stream().noneMatch(step -> names.contains(step.name()));
        }
        int target = ManagedEntities.copiesInto(body.owner(call), call.name()).orElse(-1);
        return !leavesOut(body, call)
                && IntStream.range(0, call.arguments().size())
                        .anyMatch(i -> i != target
                                && hasKey(body.type(call.arguments().get(i))
                                        .content()
                                        .name()));
    }

    /** A copier is given the names that it must ignore, and a mapper has them in an annotation. */
    private boolean leavesOut(TypedBody body, Expression.Call call) {
        return call.arguments().stream()
                        .anyMatch(each -> each instanceof Expression.Text name
                                && names.contains(name.text().text()))
                || body.targets(call).stream()
                        .anyMatch(mapper -> mapper.method().annotations().stream()
                                .anyMatch(each -> graph.module().strings(each, "target", mapper.in()).stream()
                                                .anyMatch(names::contains)
                                        && each.value("ignore").isPresent()));
    }

    private boolean hasKey(String type) {
        return graph.module().withSupertypes(type).stream()
                .anyMatch(owner -> names.stream()
                        .anyMatch(name -> graph.module().field(owner, name).isPresent()));
    }
}
