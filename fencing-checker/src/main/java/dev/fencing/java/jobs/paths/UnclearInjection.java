package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.execution.BeanSelection;
import dev.fencing.java.jobs.execution.BeanSelection.Selected;
import dev.fencing.java.jobs.execution.Beans;
import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.libraries.UncertainMatch;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Names;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An injection that may give a write another pool than a job's, although it does not name a bean on that pool.
 *
 * @param type the simple name of the injected type
 * @param other the bean that may be on another pool, or the qualifier that fits no bean of the sources
 * @param ofJob the name of a bean of that type that is on the job's pool, if there is one
 */
public record UnclearInjection(Cause cause, String type, String other, Optional<String> ofJob) {

    /** Why the injection may lead to the other bean. */
    public enum Cause {
        /** It is among the beans that Spring may select. */
        CANDIDATE,
        /** Boot builds the injected bean on it. */
        BELOW_BOOTS,
        UNDECLARED,
        /** XML has a second pool, and may declare the injected bean. */
        XML
    }

    /** Returns the one that is nearest to the write of a chain. */
    public static Optional<UnclearInjection> on(CallGraph graph, List<PathStep> chain) {
        return chain.stream()
                .filter(step -> !(step.next() instanceof PathStep.Call call)
                        || !call.callee().hasBody())
                .flatMap(step -> PoolTracer.of(graph).injections(step.member(), step.at()).stream())
                .flatMap(each -> of(graph, each).stream())
                .findFirst();
    }

    private static Optional<UnclearInjection> of(CallGraph graph, Selected selected) {
        BeanSources sources = BeanSources.of(graph);
        String type = Names.simple(selected.type());
        if (selected.isUndeclared()) {
            String name = selected.qualifier().orElseThrow();
            Cause cause = name.equals(Selected.IN_XML) ? Cause.XML : Cause.UNDECLARED;
            return Optional.of(new UnclearInjection(cause, type, name, Optional.empty()));
        } else if (selected.qualifier().isPresent() && selected.beans().size() == 1) {
            return Optional.empty();
        }
        boolean isOfBoot = selected.beans().isEmpty();
        Cause cause = isOfBoot ? Cause.BELOW_BOOTS : Cause.CANDIDATE;
        return (isOfBoot ? sources.belowBoots(selected) : selected.beans())
                .stream()
                        .filter(each -> sources.leadsElsewhere(List.of(each)))
                        .flatMap(each -> each.names().stream())
                        .findFirst()
                        .map(other -> new UnclearInjection(cause, type, other, ofJob(graph, selected)));
    }

    private static Optional<String> ofJob(CallGraph graph, Selected selected) {
        BeanSelection selection = BeanSelection.of(graph);
        BeanSources sources = BeanSources.of(graph);
        Stream<String> declared = selection.any(selected.in(), selected.type()).beans().stream()
                // A qualifier that names a conditional bean would stop the deployments that lack it.
                .filter(each -> !each.isConditional())
                .filter(each -> each.isAutowireCandidate()
                        && Beans.of(graph).hasType(each, selected.type()) == UncertainMatch.ALWAYS)
                .flatMap(each -> each.names().stream());
        Stream<String> ofBoot = Stream.of(selected.type())
                .filter(type -> selection.isLeftToBoot(selected.in(), type))
                .flatMap(type -> DataSources.defaultBean(type).stream());
        return Stream.concat(declared, ofBoot)
                .filter(name -> !sources.leadsElsewhere(selection.named(selected.in(), name)))
                .findFirst();
    }
}
