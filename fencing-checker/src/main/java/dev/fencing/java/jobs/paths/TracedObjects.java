package dev.fencing.java.jobs.paths;

import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.CallGraph.Site;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The classes of the objects whose fields one trace of a pool may have read. DAOs on different pools often share a base
 * class, and each passes its own template to {@code super}. The field in the base class then has the pool of the
 * object's own class, and not that of its siblings.
 */
final class TracedObjects {

    private final CallGraph graph;
    private final Optional<String> exactClass;
    private final Set<String> declaredClasses = new HashSet<>();

    /** @param exactClass the class of the object that runs {@code start}, if that is known */
    TracedObjects(CallGraph graph, Member start, Optional<String> exactClass) {
        this.graph = graph;
        this.exactClass = exactClass;
        if (exactClass.isEmpty()) {
            declaredClasses.add(start.className());
        }
    }

    /** Notes the other object in an expression such as {@code orders.jdbc()}. */
    void addOwnerOf(Mention use) {
        TypedBody body = graph.body(use.member());
        if (use.at() instanceof Expression.Call || use.at() instanceof Expression.Select) {
            Expression owner = body.receiver(use.at());
            if (!Trees.isItself(owner)) {
                declaredClasses.add(body.type(owner).name());
            }
        }
    }

    /** Returns what these objects pass to {@code this(…)} or {@code super(…)} for a constructor's parameter. */
    Stream<Mention> passedByConstructors(Mention use) {
        Map<String, List<Site>> byClass = graph.delegations(use.member());
        if (byClass.isEmpty() || graph.parameter(use) < 0) {
            return Stream.empty();
        }
        Set<String> classes = relatedClasses(use.member().className());
        // If no object is known to extend the constructor's class, it may be any subclass.
        List<Site> calls = (classes.isEmpty() ? byClass.keySet() : classes)
                .stream()
                        .flatMap(each -> byClass.getOrDefault(each, List.of()).stream())
                        .toList();
        return graph.arguments(calls, graph.parameter(use));
    }

    /** Returns the classes whose constructors may run for those of the objects that may extend a base class. */
    private Set<String> relatedClasses(String base) {
        ProgramIndex module = graph.module();
        Set<String> classes = new TreeSet<>();
        exactClass
                .filter(each -> module.isSubtype(each, base))
                .ifPresent(each -> classes.addAll(module.withSupertypes(each)));
        for (String declared : declaredClasses) {
            Stream.concat(Stream.of(declared), graph.subtypes(declared))
                    .filter(each -> module.isSubtype(each, base))
                    .forEach(each -> classes.addAll(module.withSupertypes(each)));
        }
        return classes;
    }
}
