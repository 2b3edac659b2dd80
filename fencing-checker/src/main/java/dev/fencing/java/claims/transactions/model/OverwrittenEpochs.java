package dev.fencing.java.claims.transactions.model;

import dev.fencing.java.flow.evaluation.EpochObjects;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.FreshValues;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.scope.ValueSources;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.sql.proof.claim.ClaimOutput;
import dev.fencing.sqlrules.check.StatementTrait;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Finds the reads of a shared field in which the next claim of the same job replaces the epoch.
 *
 * <pre>{@code
 * epochs.put(job.id(), job.epoch());
 * ...                                     // meanwhile, this process claims the job again
 * finish(job.id(), epochs.get(job.id()));
 * }</pre>
 *
 * <p>The user cannot assume that such a value is the epoch of this worker's claim.
 */
record OverwrittenEpochs(TransactionModel model) {

    boolean isReadAt(Mention read, KnownField field) {
        Usages usages = new Usages(model.module());
        String type = model.module().typeOf(field);
        if (EpochTypes.of(model.module()).holdsEpoch(type)) {
            return usages.writes(field).stream()
                    .anyMatch(write -> !write.member().isConstructor());
        } else if (Names.simple(type).startsWith("Atomic")) {
            return usages.aliases(field)
                    .anyMatch(use -> callOn(use)
                            .filter(call -> Containers.keepsArgument(call.name()))
                            .isPresent());
        }
        // Code that visits all entries begins its work with the claim that it finds.
        boolean looksUp =
                callOn(read).filter(call -> Containers.looksUp(call.name(), 0)).isPresent();
        return Containers.isKeyed(type) && looksUp && usages.aliases(field).anyMatch(this::storesByJob);
    }

    /** Whether an epoch only extends a lease. A heartbeat may do that for the process's latest claim. */
    boolean onlyRenews(Mention epoch) {
        Member member = epoch.member();
        TypedBody body = model.graph().body(member);
        List<Member> callees =
                body.syntax().consumer(epoch.at()).map(body::targets).orElse(List.of());
        // In a transaction, the renewal may be the claim check of other writes.
        Collection<Member> code = callees.isEmpty() || model.mayBegin(member) ? List.of(member) : callees;
        return !model.mayBeInTransaction(member)
                && model.links().below(code).stream()
                        .flatMap(each -> model.statementsIn(each).stream())
                        .allMatch(role -> role.has(StatementTrait.RENEWS)
                                || (role.output() == ClaimOutput.FOUND_ROWS && !role.locksClaims()));
    }

    private Optional<Expression.Call> callOn(Mention use) {
        return model.graph().body(use.member()).syntax().calledOn(use.at());
    }

    private boolean storesByJob(Mention map) {
        return callOn(map)
                .filter(call -> Containers.replacesEntry(call.name())
                        && call.arguments().size() > 1)
                .filter(call -> !mayDifferByClaim(
                        new Mention(map.member(), call.arguments().get(0))))
                .isPresent();
    }

    /** Such a key contains the epoch, a random value, or the result of a call, such as the number of a request. */
    private boolean mayDifferByClaim(Mention key) {
        TypedBody body = model.graph().body(key.member());
        for (Expression part : ValueSources.ends(key.at(), each -> parts(body, each))) {
            Optional<KnownField> field =
                    part instanceof Expression.Call call ? body.returnedField(call) : body.field(part);
            boolean isEpoch =
                    field.filter(new EpochObjects(model.module())::isEpoch).isPresent()
                            || model.callee(key.member())
                                    .epochs()
                                    .contains(model.graph().parameter(new Mention(key.member(), part)));
            if (isEpoch
                    || model.types().holdsClaims(body.type(part))
                    || (part instanceof Expression.Call && field.isEmpty())) {
                return true;
            }
        }
        return new FreshValues(model.module()).repeated(key).isEmpty();
    }

    private static List<Expression> parts(TypedBody body, Expression key) {
        if (key instanceof Expression.Concatenation text) {
            return text.parts();
        } else if (key instanceof Expression.New made) {
            return made.arguments();
        } else if (key instanceof Expression.Call call) {
            return FreshValues.converted(body.types(), call).stream().toList();
        }
        return body.syntax().sources().of(key);
    }
}
