package dev.fencing.java.jobs.spring;

import dev.fencing.java.jobs.execution.TransactionalAnnotation;
import dev.fencing.java.libraries.Propagation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.Exceptions;
import dev.fencing.java.program.types.ThrownType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings of a {@code @Transactional} on which a proof may rely.
 *
 * <pre>{@code
 * invoices.insert(job);
 * if (jobs.complete(job) == 0) throw new LostClaim();   // fenced only if this rolls back
 * }</pre>
 *
 * <p>An exception counts as a rollback only if a rule certainly covers it and no rule may commit on it. Every other one
 * is followed as a commit, which can only add findings.
 *
 * @param manager its name as in the annotation, unless that cannot be read
 */
public record TransactionRules(
        ProgramIndex module,
        Propagation propagation,
        Optional<String> manager,
        List<String> rollbackFor,
        List<String> rollbackForNames,
        List<String> commitFor) {

    static TransactionRules of(CallGraph graph, Member method, TransactionalAnnotation declared) {
        ProgramIndex module = graph.module();
        Optional<String> manager = declared.manager(module, method.in());
        Stream<String> byDefault =
                DefaultRollback.of(graph).coversAll() ? Stream.of(Exceptions.EXCEPTION) : Stream.empty();
        return new TransactionRules(
                module,
                declared.mayBeReadOnly() ? declared.propagation().withoutOwnTransaction() : declared.propagation(),
                manager,
                Stream.concat(declared.rollbackFor(module, method.in()), byDefault)
                        .toList(),
                declared.rollbackForNames(module, method.in()),
                declared.mayCommitFor(module, method.in()));
    }

    /** Returns rules under which no exception is known to roll back. */
    static TransactionRules unreliable(ProgramIndex module, Propagation propagation) {
        return new TransactionRules(
                module, propagation, Optional.of(""), List.of(), List.of(), List.of(Exceptions.THROWABLE));
    }

    /** Whether an exception is certain to roll back. */
    public boolean rollsBack(ThrownType thrown) {
        // Spring takes the nearest rule, and any that commits may be it.
        if (commitFor.stream().anyMatch(type -> thrown.mayBe(module, type))) {
            return false;
        }
        return thrown.isUnchecked(module)
                || rollbackFor.stream().anyMatch(type -> thrown.is(module, type))
                || rollbackForNames.stream().anyMatch(name -> isNamed(thrown, name));
    }

    private boolean isNamed(ThrownType thrown, String name) {
        return thrown.supertypes(module).stream()
                .anyMatch(type -> binaryName(type).contains(name));
    }

    /** Spring matches a part of {@link Class#getName}, in which a dollar sign precedes the name of a nested class. */
    private String binaryName(String type) {
        String outer = Names.parent(type);
        return !outer.isEmpty() && module.signature(outer).isPresent()
                ? binaryName(outer) + "$" + Names.simple(type)
                : type;
    }
}
