package dev.fencing.java.claims.transactions.model;

import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Frameworks;
import dev.fencing.java.libraries.PlainCalls;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the fields in which a job can leave values for a later one: those of a bean, and static ones, that a worker's
 * code fills. A rollback does not empty them, so what is read from one may belong to a job that was lost.
 *
 * <pre>{@code
 * pending.add(job.line());
 * if (jobs.complete(job) == 0) return;   // the line stays in the field
 * invoices.insertAll(pending);           // and commits with the next job
 * }</pre>
 *
 * <p>A value from such a field gets a claim that no check can cover, so each write of it is reported.
 */
public final class FieldsBetweenJobs {

    private final TransactionModel model;
    private final CallGraph graph;
    private final Map<String, Boolean> fields = new HashMap<>();
    private final Map<String, Boolean> caches = new HashMap<>();
    private final Map<Member, Boolean> workers = new HashMap<>();
    private final Fixpoint<Member, Boolean> keeping = new Fixpoint<>(method -> Set.of(keepsValue(method)));

    FieldsBetweenJobs(TransactionModel model) {
        this.model = model;
        this.graph = model.graph();
    }

    /**
     * Whether an expression may read what another job has stored. A lookup in a cache gets what its own key selects.
     */
    public boolean isRead(TypedBody body, Expression name) {
        return body.syntax().variable(name).isEmpty()
                && body.types().field(name).filter(this::isBuffer).isPresent()
                && !isOnlyWritten(body.syntax(), name)
                && body.syntax()
                        .calledOn(name)
                        .filter(call -> PlainCalls.looksUpKey(body.owner(call), call.name()))
                        .flatMap(call -> body.types().field(name))
                        .filter(this::isCache)
                        .isEmpty();
    }

    /** Whether a method may return such a value. */
    public boolean areReadBy(Member method) {
        TypedBody body = graph.body(method);
        return graph.module().hierarchy(method.in()).stream()
                        .flatMap(Known::fields)
                        .anyMatch(this::isBuffer)
                && body.syntax().expressions().stream()
                        .anyMatch(each -> !Trees.nameOf(each).isEmpty() && isRead(body, each));
    }

    private static boolean isOnlyWritten(BodySyntax syntax, Expression name) {
        return syntax.change(name)
                .or(() -> syntax.parent(name)
                        .filter(each -> syntax.consumer(name).isEmpty()
                                && (PlainCalls.stores(Trees.methodOf(each))
                                        || PlainCalls.addsUp(Trees.methodOf(each)))))
                .filter(each -> !syntax.isUsed(each))
                .isPresent();
    }

    /** A map that combines a new value with the old one, or whose values are filled in place, is no cache. */
    private boolean isCache(KnownField map) {
        return caches.computeIfAbsent(
                map.qualifiedName(),
                key -> new Usages(graph.module()).aliases(map).noneMatch(use -> {
                    TypedBody body = graph.body(use.member());
                    return body.syntax()
                            .parent(use.at())
                            .filter(call -> PlainCalls.combinesValues(Trees.methodOf(call)) || isChanged(body, call))
                            .isPresent();
                }));
    }

    private boolean isBuffer(KnownField known) {
        return fields.computeIfAbsent(
                known.qualifiedName(),
                key -> outlivesJob(known)
                        && new Usages(graph.module())
                                .aliases(known)
                                .anyMatch(use -> isFilledBy(use) && isRunByWorker(use.member())));
    }

    private boolean outlivesJob(KnownField known) {
        String owner = known.in().type().qualifiedName();
        if (graph.module().type(owner).isEmpty()
                || (known.field().isFinal() && Containers.isValue(known.field().type()))) {
            return false;
        }
        return known.isStatic()
                || Components.of(graph).contains(owner)
                || graph.module().hierarchy(known.in()).stream()
                        .flatMap(in -> in.type().fields().stream())
                        .anyMatch(each -> Names.hasAnnotation(each.annotations(), Frameworks::injects));
    }

    private boolean isFilledBy(Mention use) {
        TypedBody body = graph.body(use.member());
        BodySyntax syntax = body.syntax();
        StaticType type = body.type(use.at());
        // A claim is judged by where it was fetched.
        if (use.member().isConstructor() || model.types().holdsClaims(type)) {
            return false;
        }
        boolean isData = type.isContainer() || PlainCalls.accumulates(type.name()) || isPlainObject(type.name());
        return syntax.change(use.at())
                        .filter(change -> mayStoreJob(body, change))
                        .isPresent()
                || (isData
                        && Stream.concat(Stream.of(use.at()), syntax.usesOfCopy(use.at()).stream())
                                .anyMatch(each -> isStoredIn(body, each)));
    }

    /** Whether a class of the application is no bean. The fields of a bean are judged themselves. */
    private boolean isPlainObject(String type) {
        return graph.module().type(type).isPresent()
                && !Components.of(graph).contains(type)
                && model.spring().proxies().isCreatedByHand(type);
    }

    /** Whether the code, or a method to which it passes an object, stores something in it. */
    private boolean isStoredIn(TypedBody body, Expression object) {
        BodySyntax syntax = body.syntax();
        Optional<Expression.Call> consumer = syntax.consumer(object);
        if (consumer.isPresent()) {
            int position = BodySyntax.position(consumer.get().arguments(), object);
            return body.targets(consumer.get()).stream()
                    .filter(each -> position >= 0
                            && position < each.method().parameters().size())
                    .anyMatch(each -> graph
                            .body(each)
                            .syntax()
                            .uses(each.method().parameters().get(position))
                            .stream()
                            .anyMatch(use -> isChanged(graph.body(each), use)));
        }
        return isChanged(body, object);
    }

    /** Follows a chain such as {@code lines.get().add(line)} outwards. */
    private boolean isChanged(TypedBody body, Expression object) {
        BodySyntax syntax = body.syntax();
        Optional<Expression> step = syntax.consumer(object).isEmpty() ? syntax.parent(object) : Optional.empty();
        while (step.isPresent()) {
            Expression each = step.get();
            String method = Trees.methodOf(each);
            List<Member> bodies = each instanceof Expression.Call call ? body.targetsWithBody(call) : List.of();
            boolean changes = bodies.isEmpty()
                    ? PlainCalls.stores(method)
                            || PlainCalls.addsUp(method)
                            || syntax.change(each).isPresent()
                    : bodies.stream().anyMatch(target -> keeping.get(target).contains(true));
            if (changes
                    && (each instanceof Expression.Reference
                            || mayStoreJob(body, syntax.change(each).orElse(each)))) {
                return true;
            }
            step = syntax.consumer(each).isEmpty() ? syntax.parent(each) : Optional.empty();
        }
        return false;
    }

    /** Whether a method may leave a value of a job in a field of its own object. */
    private boolean keepsValue(Member method) {
        TypedBody body = graph.body(method);
        for (Expression each : body.syntax().expressions()) {
            boolean keeps = each instanceof Expression.Call call
                    ? Trees.isItself(body.receiver(call))
                            && body.targetsWithBody(call).stream()
                                    .anyMatch(target -> keeping.get(target).contains(true))
                    : body.types().ownField(each).isPresent() && isFilledBy(new Mention(method, each));
            if (keeps) {
                return true;
            }
        }
        return false;
    }

    /** A flag, a counter, a time or a cached setting holds nothing of a job. A parameter may. */
    private boolean mayStoreJob(TypedBody body, Expression change) {
        return body.syntax()
                .ingredients(change)
                .anyMatch(each -> model.types().holdsClaims(body.type(each))
                        || leadsToClaim(body, each)
                        || isUntraced(body, each));
    }

    private boolean leadsToClaim(TypedBody body, Expression value) {
        return value instanceof Expression.Call call
                && body.targets(call).stream().anyMatch(model.claimMethods()::areReachedFrom);
    }

    /** Whether a variable may hold more than its initial value. */
    private static boolean isUntraced(TypedBody body, Expression name) {
        BodySyntax syntax = body.syntax();
        return syntax.variable(name)
                .filter(variable -> variable.initialValue().isEmpty()
                        || syntax.isReassigned(name)
                        || !Containers.isValue(body.type(name).name())
                        || syntax.container(variable.declaration()).orElse(null) instanceof Statement.Loop)
                .isPresent();
    }

    private boolean isRunByWorker(Member member) {
        return workers.computeIfAbsent(
                member,
                key -> model.links().above(Stream.of(member)).stream()
                        .anyMatch(each -> JobCode.of(graph.module()).hasClaim(each)
                                || model.callees(each).anyMatch(model::claims)));
    }
}
