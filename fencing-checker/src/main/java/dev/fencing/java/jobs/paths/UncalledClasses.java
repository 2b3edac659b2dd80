package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.Links.Link;
import dev.fencing.java.jobs.execution.PathReceivers;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.TypeIndex;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the writes of classes whose methods have callers, but only with objects of other classes. */
final class UncalledClasses {
    private final CallGraph graph;
    private final Map<Map.Entry<Member, String>, Boolean> known = new HashMap<>();
    private final Map<Member, TypeIndex> byReceiver = new HashMap<>();

    UncalledClasses(CallGraph graph) {
        this.graph = graph;
    }

    /**
     * Whether each caller has an object of another class than the one that makes a write, and nothing else calls that
     * class, not even a framework. A class in use may implement more of a generic service than its callers need.
     */
    boolean makes(PathStep step) {
        Member member = step.member();
        String type = step.reach().receiver().isEmpty()
                ? member.className()
                : step.reach().receiver();
        return known.computeIfAbsent(Map.entry(member, type), key -> isUncalled(member, type));
    }

    private boolean isUncalled(Member member, String type) {
        if (Links.of(graph).origins(member).isEmpty() || isCalledOn(member, type, link -> true)) {
            return false;
        }
        List<Member> methods = graph.applicationTypes(type)
                .flatMap(Known::methods)
                .filter(each -> each.hasBody() && !each.isConstructor())
                .toList();
        Predicate<Link> isFromOutside =
                link -> !graph.module().isSubtype(type, link.caller().className());
        return methods.stream().noneMatch(each -> isCalledOn(each, type, isFromOutside))
                && methods.stream().noneMatch(EntryPoints.of(graph)::isCalledByFramework)
                && !graph.module().isCalledElsewhere(member);
    }

    private boolean isCalledOn(Member method, String type, Predicate<Link> counts) {
        Predicate<Link> wanted =
                counts.and(link -> new PathReceivers(graph).narrow(link, type).isPresent());
        if (method.className().equals(type)) {
            return Links.of(graph).anyCandidateTo(method, wanted);
        }
        // Each subclass asks about the method that it inherits, and most of the calls are on its siblings.
        TypeIndex index = byReceiver.computeIfAbsent(method, this::index);
        BitSet related = new BitSet();
        graph.withSubtypes(type).forEach(each -> related.or(index.related(each)));
        return TypeIndex.select(Links.of(graph).to(method), related).stream().anyMatch(wanted);
    }

    private TypeIndex index(Member method) {
        TypeIndex index = new TypeIndex(graph.module());
        List<Link> links = Links.of(graph).to(method);
        for (int i = 0; i < links.size(); i++) {
            Optional<String> bound = new PathReceivers(graph).bound(links.get(i));
            if (bound.isPresent()) {
                index.add(i, bound.get());
            } else {
                index.addUnknown(i);
            }
        }
        return index;
    }
}
