package dev.fencing.java.jobs.execution;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.HandlerNames;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Annotation;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the methods that a framework calls only to handle a request. A path from there may write a table with
 * {@code requestsMayWrite}, so a mistake here would hide a job. {@link Start#REQUEST} is wider, because it accepts no
 * write by itself.
 */
public final class HandlerMethods {

    private static final Set<Start> MAY_HANDLE = Set.of(Start.REQUEST, Start.NON_JOB, Start.UNKNOWN);

    private final CallGraph graph;
    private final Map<Member, Boolean> known = new HashMap<>();

    private HandlerMethods(CallGraph graph) {
        this.graph = graph;
    }

    public static HandlerMethods of(CallGraph graph) {
        return graph.module().shared(HandlerMethods.class, "", () -> new HandlerMethods(graph));
    }

    public boolean contains(Member member) {
        return known.computeIfAbsent(member, this::isHandler);
    }

    private boolean isHandler(Member member) {
        EntryPoints entries = EntryPoints.of(graph);
        if (!member.hasBody() || entries.of(member).filter(MAY_HANDLE::contains).isEmpty()) {
            return false;
        }
        Set<String> annotations = withMetaAnnotations(graph.withOverridden(member)
                .flatMap(each -> names(each.in(), each.method().annotations()))
                .toList());
        // A timer or a listener may have a mapping too.
        if (annotations.stream().map(Names::simple).anyMatch(BackgroundWork::isTrigger)
                || NamedMethods.of(graph).isInvoked(member)) {
            return false;
        }
        // A library calls this override. Only a request shows that it does not do so for a job, as for run().
        if (entries.isCallback(member)) {
            return graph.module().methods().callee(member).parameterTypes().stream()
                    .flatMap(graph.module().names(member.in().file())::possible)
                    .anyMatch(HandlerNames::isRequest);
        }
        // The fallback of an HTTP client inherits the mappings of its interface, but is no controller.
        return annotations.stream().anyMatch(HandlerNames::handlesInAnyClass)
                || (annotations.stream().anyMatch(HandlerNames::handlesInController)
                        && isController(member.className()));
    }

    /** A controller may inherit its annotation, or its handlers. */
    private boolean isController(String className) {
        List<String> annotations = graph.withSubtypes(className)
                .flatMap(graph::applicationTypes)
                .flatMap(in -> names(in, in.type().annotations()))
                .toList();
        return withMetaAnnotations(annotations).stream().anyMatch(HandlerNames::isController);
    }

    private Set<String> withMetaAnnotations(Collection<String> annotations) {
        return Worklist.closure(
                annotations,
                name -> graph.module().signature(name).stream()
                        .flatMap(in -> names(in, in.type().annotations())));
    }

    private Stream<String> names(Known in, List<Annotation> annotations) {
        return annotations.stream()
                .map(each -> graph.module().qualified(each.type(), in))
                .flatMap(graph.module().names(in.file())::possible);
    }
}
