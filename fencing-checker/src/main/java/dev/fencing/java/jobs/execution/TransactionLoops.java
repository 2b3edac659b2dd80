package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Propagation;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.libraries.TransactionApis;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the loops that commit a transaction in each iteration, unless a transaction around them merges these. */
public final class TransactionLoops {

    /**
     * A transaction that a member commits if it is called outside one.
     *
     * @param opener the {@code @Transactional} method, or the member that runs the template
     * @param loop the member whose loop repeats the transaction, if any does
     */
    public record Commit(Member opener, Kind kind, Optional<Member> loop) {}

    /** What commits. */
    public enum Kind {
        METHOD,
        TEMPLATE
    }

    private static final Comparator<Member> BY_NAME = Comparator.comparing(Member::className)
            .thenComparing(each -> each.method().name());
    private static final Comparator<Commit> REPEATED_FIRST = Comparator.comparing(
                    (Commit each) -> each.loop().isEmpty())
            .thenComparing(each -> each.loop().orElse(each.opener()), BY_NAME)
            .thenComparing(Commit::opener, BY_NAME)
            .thenComparing(Commit::kind);

    private final CallGraph graph;
    private final Placements placements;
    private final DeclaredTransactions declared;
    private final TemplateSettings templates;

    /** One example for each member is enough, and keeps the summaries small. */
    private final Fixpoint<Member, Commit> commits = new Fixpoint<>(this::example);

    public TransactionLoops(CallGraph graph) {
        this.graph = graph;
        this.placements = Placements.of(graph);
        this.declared = new DeclaredTransactions(graph);
        this.templates = TemplateSettings.of(graph);
    }

    /** Returns a transaction that a method or one of its callees commits in a loop. */
    public Optional<Commit> in(Member member) {
        return commits.get(member).stream()
                .min(REPEATED_FIRST)
                .filter(each -> each.loop().isPresent());
    }

    private Set<Commit> example(Member member) {
        TypedBody body = graph.body(member);
        return body.syntax().calls().stream()
                .filter(call -> placements.runsDuringCall(member, call) && !isInTransaction(body, call))
                .flatMap(call -> by(body, call)
                        .map(each -> each.loop().isEmpty() && isRepeated(body, call)
                                ? new Commit(each.opener(), each.kind(), Optional.of(member))
                                : each))
                .min(REPEATED_FIRST)
                .map(Set::of)
                .orElse(Set.of());
    }

    private Stream<Commit> by(TypedBody body, Expression.Call call) {
        if (TransactionApis.bindsToThread(body.owner(call), call.name())) {
            return templates.joinsOrCommits(body.member(), body.receiver(call))
                    ? Stream.of(new Commit(body.member(), Kind.TEMPLATE, Optional.empty()))
                    : Stream.empty();
        }
        boolean proxied = !Trees.isItself(body.receiver(call));
        return FrameworkCalls.of(graph).inPlace(body, call).stream()
                .filter(callee ->
                        !new FencedJobMethods(graph).isJob(callee) && !(proxied && placements.isAsynchronous(callee)))
                .flatMap(callee -> {
                    Optional<TransactionalAnnotation> transaction =
                            declared.of(callee).filter(any -> proxied);
                    if (transaction.isEmpty() || transaction.get().names(Propagation.SUPPORTS)) {
                        return commits.get(callee).stream();
                    }
                    return transaction.get().joinsOrCommits() && !isQuery(callee)
                            ? Stream.of(new Commit(callee, Kind.METHOD, Optional.empty()))
                            : Stream.empty();
                });
    }

    /** An annotation on the class also covers the methods that only read, whose transactions nobody relies on. */
    private boolean isQuery(Member method) {
        return !declared.isOnMethod(method)
                && !method.method().isVoid()
                && QueryResults.isQuery(method.method().name());
    }

    /** Whether code is in the callback of a template, or of a method that runs the callback in a transaction. */
    private boolean isInTransaction(TypedBody body, Expression code) {
        return body.syntax()
                .enclosingClosures(code)
                .anyMatch(closure -> body.syntax()
                        .consumer(closure)
                        .filter(call -> TransactionApis.bindsToThread(body.owner(call), call.name())
                                || body.targets(call).stream()
                                        .anyMatch(callee -> (!Trees.isItself(body.receiver(call))
                                                        && declared.of(callee).isPresent())
                                                || uses(callee, call, closure)
                                                        .anyMatch(use -> isTemplated(callee, use))))
                        .isPresent());
    }

    private boolean isTemplated(Member member, Expression use) {
        TypedBody body = graph.body(member);
        return Stream.concat(Stream.of(use), body.syntax().enclosingClosures(use))
                .flatMap(each -> body.syntax().consumer(each).stream())
                .anyMatch(call -> TransactionApis.bindsToThread(body.owner(call), call.name()));
    }

    /** Whether code is in a loop, or in a callback that a method of the application calls in one. */
    private boolean isRepeated(TypedBody body, Expression code) {
        return isInLoop(body, code)
                || body.syntax()
                        .enclosingClosures(code)
                        .anyMatch(closure -> body.syntax().consumer(closure).stream()
                                .anyMatch(call -> body.targets(call).stream()
                                        .anyMatch(callee -> uses(callee, call, closure)
                                                .anyMatch(use -> isRunInLoop(callee, use)))));
    }

    private boolean isRunInLoop(Member member, Expression callback) {
        TypedBody body = graph.body(member);
        return isInLoop(body, callback) || isIterated(body, callback);
    }

    private static boolean isInLoop(TypedBody body, Expression code) {
        Object inner = code;
        for (Optional<Object> outer = body.syntax().container(inner);
                outer.isPresent();
                outer = body.syntax().container(inner)) {
            // The initializers and the iterable of a loop are evaluated once.
            if (outer.get() instanceof Statement.Loop loop
                    && BodySyntax.position(loop.before(), inner) < 0
                    && BodySyntax.position(loop.over().stream().toList(), inner) < 0) {
                return true;
            }
            inner = outer.get();
        }
        return body.syntax().enclosingClosures(code).anyMatch(closure -> isIterated(body, closure));
    }

    private static boolean isIterated(TypedBody body, Expression callback) {
        return body.syntax()
                .consumer(callback)
                .filter(call -> Callbacks.iterates(
                        call.name(),
                        body.syntax().chain(call).map(Trees::methodOf).collect(Collectors.toSet())))
                .isPresent();
    }

    /** Returns the uses of the parameter that receives an argument. */
    private Stream<Expression> uses(Member callee, Expression.Call call, Expression argument) {
        List<Parameter> parameters = callee.method().parameters();
        int position = BodySyntax.position(call.arguments(), argument);
        return position < parameters.size()
                ? graph.body(callee).syntax().uses(parameters.get(position)).stream()
                : Stream.empty();
    }
}
