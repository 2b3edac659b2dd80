package dev.fencing.java.reporting.file;

import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.evaluation.EpochObjects;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells a claim's ticket from its epoch by its Java type, so that a ticket is never taken for an ordered epoch. */
public record BoundTickets(ProgramIndex module, ProgramIndex.Known in, Optional<Method> method) {

    /** Returns the origin of a bound value. */
    public Provenance origin(SqlUse.Bound bound) {
        return bound.source() instanceof Provenance.Claim
                        && EpochTypes.of(module).hasTickets()
                        && method.filter(each -> isTicket(each, bound.at())).isPresent()
                ? Provenance.Other.TICKET
                : bound.source();
    }

    /** Where the bound expression is not in view, it is a ticket if the method is given one and no epoch. */
    private boolean isTicket(Method declared, Span at) {
        EpochTypes epochs = EpochTypes.of(module);
        BodyTypes types = BodyTypes.in(module, in, method);
        Optional<String> bound = types.syntax().expressions().stream()
                .filter(each -> at.contains(each.span()) && each.span().end() >= at.end() - 1)
                .flatMap(each -> types.of(each).filter(epochs::holdsEpoch).stream())
                .findFirst()
                .filter(any -> declared.body().isPresent());
        if (bound.isPresent()) {
            return epochs.isTicket(bound.get());
        }
        Callee callee = module.methods().callee(in, declared);
        List<String> given = IntStream.range(0, callee.parameterTypes().size())
                .boxed()
                .flatMap(i -> callee.epochs().contains(i)
                        ? Stream.of(callee.parameterTypes().get(i))
                        : new EpochObjects(module)
                                .epochTypes(callee.parameterTypes().get(i)))
                .toList();
        return !callee.takesToken() && !given.isEmpty() && given.stream().allMatch(epochs::isTicket);
    }
}
