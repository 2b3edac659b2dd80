package dev.fencing.java.claims.methods;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.claims.steps.ClaimSteps;
import dev.fencing.java.claims.steps.GeneratedQuery;
import dev.fencing.java.flow.evaluation.EpochObjects;
import dev.fencing.java.flow.models.orm.PersistenceContextCalls;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.execution.DeclaredTransactions;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.proof.claim.EpochQuery;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the calls in and below a claim method whose rows have the epoch from before the claim. Those are the earlier
 * queries, and the later ones that JPA answers with an entity which it already has: no update refreshes that.
 */
public final class OldRows {

    /** One call of a method, below the claim method. */
    record Run(MethodState body, @Nullable Run caller, Expression.@Nullable Call call) {

        List<Span> pathTo(Expression code) {
            return Stream.concat(
                            caller == null || call == null ? Stream.empty() : caller.pathTo(call).stream(),
                            Stream.of(code.span()))
                    .toList();
        }

        private boolean isWithin(MethodState other) {
            return body.types().member().equals(other.types().member()) || (caller != null && caller.isWithin(other));
        }
    }

    /** Why a row is old. */
    enum Cause {
        READ_BEFORE,
        CACHED
    }

    private final ClaimSteps steps;
    private final MethodSummaries summaries;
    private final Map<List<Span>, Cause> old = new HashMap<>();
    private boolean hasClaimed;
    private boolean hasOldEntity;
    private boolean isRenewed;

    OldRows(Run method, ClaimSteps steps, MethodSummaries summaries) {
        this.steps = steps;
        this.summaries = summaries;
        visit(method, false);
    }

    /** Whether the code refreshes an object, or assigns its epoch. Where it was read then says nothing. */
    boolean mayBeRenewed() {
        return isRenewed;
    }

    Optional<Cause> at(Run run, Expression call) {
        return Optional.ofNullable(old.get(run.pathTo(call)));
    }

    Stream<Run> callees(Run run, Expression.Call call) {
        return ClaimSteps.callee(run.body(), call).stream()
                .flatMap(callee -> summaries.bodies(callee).stream())
                .filter(body -> !run.isWithin(body))
                .map(body -> new Run(body, run, call));
    }

    private void visit(Run run, boolean hasOuterTransaction) {
        MethodState body = run.body();
        CallGraph graph = CallGraph.of(body.module());
        TypedBody typed = body.typed();
        boolean hasTransaction = hasOuterTransaction
                || new DeclaredTransactions(graph).written(typed.member()).isPresent();
        if (typed.syntax().expressions().stream().anyMatch(each -> storesEpoch(body.module(), typed, each))) {
            // The code may bring an old object up to date, as with job.setEpoch(next).
            isRenewed = true;
        }
        ClaimSteps.Steps here = steps.of(body);
        for (Expression.Call call : typed.syntax().calls().stream()
                .sorted(Comparator.comparingInt(each -> each.span().end()))
                .toList()) {
            Budget.spend(50);
            boolean claims =
                    here.claims().stream().anyMatch(each -> each.call().span().equals(call.span()));
            Optional<ClaimSteps.Read> read = here.reads().stream()
                    .filter(each -> each.call().span().equals(call.span()))
                    .findFirst();
            boolean hasRow = Stream.concat(call.receiver().stream(), call.arguments().stream())
                    .anyMatch(each -> isRow(body, typed.type(each)));
            if (typed.targetsWithBody(call).isEmpty() || !body.executedBy(call).isEmpty()) {
                // MyBatis can store a generated value in the argument.
                boolean mayFillArgument = claims && hasRow;
                if (mayFillArgument || isRefresh(typed, call)) {
                    isRenewed = true;
                }
                if (claims) {
                    hasClaimed = true;
                }
                if (claims || read.filter(OldRows::returnsStoredEpoch).isPresent()) {
                    // A ticket finds its row in any transaction. Any other query needs that of the claim.
                    load(
                            run,
                            call,
                            hasTransaction
                                    || read.filter(each -> each.tickets().isEmpty())
                                            .isPresent());
                }
                if (PersistenceContextCalls.isClearedBy(typed, call)) {
                    // The next query loads its entity from the database again.
                    hasOldEntity = false;
                }
            } else if ((claims || read.isPresent() || hasRow || hasOldEntity)
                    && !call.name().equals(BodySyntax.CONSTRUCTOR)) {
                callees(run, call).forEach(callee -> visit(callee, hasTransaction));
            }
        }
    }

    private static boolean isRefresh(TypedBody body, Expression.Call call) {
        return ManagedEntities.isSession(body.owner(call)) && call.name().equals("refresh");
    }

    /** A query, or its row mapper, may compute the epoch that the claim will store. */
    private static boolean returnsStoredEpoch(ClaimSteps.Read read) {
        return (read.query().kind() == EpochQuery.Kind.ROW
                        || !read.query().labels().isEmpty())
                && read.call().arguments().stream()
                        .filter(Trees::isFunction)
                        .flatMap(mapper -> Trees.find(mapper, Expression.Concatenation.class))
                        .findAny()
                        .isEmpty();
    }

    private void load(Run run, Expression.Call call, boolean sharesContext) {
        boolean isManaged = GeneratedQuery.rowType(run.body(), call)
                .flatMap(Entities.of(run.body().module())::of)
                .filter(Entities.Entity::tracked)
                .isPresent();
        if (!hasClaimed) {
            old.put(run.pathTo(call), Cause.READ_BEFORE);
            if (isManaged) {
                hasOldEntity = true;
            }
        } else if (isManaged && hasOldEntity && sharesContext) {
            old.put(run.pathTo(call), Cause.CACHED);
        }
    }

    static boolean isRow(MethodState body, StaticType type) {
        EpochObjects objects = new EpochObjects(body.module());
        return objects.carries(type)
                || objects.fields(type.content().name())
                        .anyMatch(each -> EpochTypes.of(body.module()).isEpochColumn(each.field()));
    }

    static boolean isEpoch(ProgramIndex module, KnownField field) {
        return EpochTypes.of(module).isEpochColumn(field.field()) || new EpochObjects(module).isEpoch(field);
    }

    private static boolean storesEpoch(ProgramIndex module, TypedBody body, Expression code) {
        boolean maySet =
                code instanceof Expression.Call setter && setter.arguments().size() == 1;
        return Trees.changedBy(code)
                .or(() -> maySet ? Optional.of(code) : Optional.empty())
                .flatMap(body::field)
                .filter(field -> isEpoch(module, field))
                .isPresent();
    }

    /**
     * Returns the step without which JPA reads a job with its old epoch. It is empty if the program has no managed
     * entity.
     */
    public static String clearing(ProgramIndex module) {
        return Entities.of(module).all().stream().anyMatch(Entities.Entity::tracked)
                ? " With JPA, the update needs @Modifying(flushAutomatically = true, clearAutomatically = true)."
                : "";
    }
}
