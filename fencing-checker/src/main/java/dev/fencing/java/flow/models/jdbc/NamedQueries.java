package dev.fencing.java.flow.models.jdbc;

import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.SqlAnnotations;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The named queries that the annotations of a module declare, and the names that its code looks up. */
public final class NamedQueries {

    record Query(String text, Operation.Language language) {}

    private final Map<String, Query> declared = new HashMap<>();
    private final Set<String> used = new HashSet<>();

    private NamedQueries(ProgramIndex module) {
        module.allTypes().filter(in -> in.file().text().contains("Named")).forEach(in -> {
            for (Annotation annotation : in.type().annotations()) {
                declare(module, in, annotation);
                Trees.find(annotation, Expression.Annotated.class)
                        .forEach(inner -> declare(module, in, inner.annotation()));
            }
            in.type().methods().stream()
                    .flatMap(method -> Trees.find(method, Expression.Call.class))
                    .filter(call -> !call.arguments().isEmpty()
                            && !(call.arguments().get(0) instanceof Expression.Call)
                            && Libraries.ALL
                                    .operations("jakarta.persistence.EntityManager", call.name())
                                    .contains(new Operation.PreparesNamed()))
                    .forEach(call -> used.addAll(module.strings(call.arguments().get(0), in)));
        });
    }

    public static NamedQueries of(ProgramIndex module) {
        return module.shared(NamedQueries.class, "", () -> new NamedQueries(module));
    }

    /** Whether the module prepares the query, so that its bindings are checked there. */
    public boolean isUsed(String name) {
        return used.contains(name) && declared.containsKey(name);
    }

    Optional<Query> find(String name) {
        return Optional.ofNullable(declared.get(name));
    }

    private void declare(ProgramIndex module, Known in, Annotation annotation) {
        SqlAnnotations.holding(module.qualified(annotation.type(), in), false)
                .filter(each -> each.runner() == SqlAnnotations.Runner.NAME)
                .ifPresent(each -> declared.put(
                        module.string(annotation, "name", in),
                        new Query(module.string(annotation, "query", in), each.language())));
    }
}
