package dev.fencing.java.claims.methods;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.claims.transactions.model.KeyFields;
import dev.fencing.java.flow.evaluation.EpochObjects;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.summaries.ExternalReads;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.ExternalEffects;
import dev.fencing.java.libraries.JavaTime;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.ClaimImplementations;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An implementation of a claim method that runs no claim statement, together with the helpers that it calls.
 *
 * <pre>{@code
 * return Tasks.none();                      // no job
 * return epochs.merge(id, 1L, Long::sum);   // in memory
 * return System.currentTimeMillis();        // a clock
 * }</pre>
 *
 * <p>Only a call with one possible body is followed. Any other may keep jobs in memory.
 */
final class ClaimSubstitute {

    /** A part of the result. It is shared if a variable or field holds it, through which other code may fill it. */
    private record Part(Member member, Expression at, boolean isShared) {}

    private final CallGraph graph;
    private final Member root;
    private final Set<Member> helpers = new HashSet<>();
    private final Set<Span> ownParts = new HashSet<>();

    private boolean hasJob;
    private boolean hasOnlyNumbers = true;
    private boolean readsClock;
    private boolean drawsUuid;
    private boolean runsQuery;
    private boolean hasState;

    ClaimSubstitute(MethodState body, ClaimImplementations.Implementation found, MethodSummaries summaries) {
        this.graph = CallGraph.of(body.module());
        this.root = body.types().member();
        Worklist<MethodState> bodies = Worklist.byIdentity(body, each -> each);
        for (MethodState next : bodies) {
            Member member = next.types().member();
            visit(next, member.equals(root) ? found.code() : member.method().span(), summaries)
                    .forEach(helper -> summaries
                            .body(graph.module().methods().callee(helper))
                            .ifPresent(bodies::add));
        }
        Worklist<Part> parts = Worklist.of(found.results().stream()
                .map(each -> new Part(root, each, false))
                .toList());
        for (Part part : parts) {
            Budget.spend(10);
            if (part.member().equals(root)
                    || (part.member().method().isPrivate() && part.member().in().isSame(root.in()))) {
                ownParts.add(part.at().span());
            }
            sources(part).forEach(parts::add);
        }
    }

    /** An implementation may be switched off, and hand out no job. */
    boolean returnsNoJob() {
        return !hasJob;
    }

    /** A random UUID is no epoch, but it is what a ticket should be. */
    boolean returnsClock(boolean hasTickets) {
        return readsClock || (drawsUuid && !hasTickets);
    }

    boolean mayKeepJobsInMemory(boolean hasTickets) {
        return hasState && !runsQuery && !hasOnlyNumbers && !returnsClock(hasTickets);
    }

    /** Whether the implementation returns a value of its own code, or of a private helper. */
    boolean returns(Span value) {
        return ownParts.contains(value);
    }

    /** Notes the state and the queries that some code uses, and returns its helpers. */
    private List<Member> visit(MethodState state, Span code, MethodSummaries summaries) {
        TypedBody body = state.typed();
        hasState |= body.syntax().expressions().stream()
                .anyMatch(each -> code.contains(each.span()) && isState(body, each, code));
        List<Member> called = new ArrayList<>();
        for (Expression each : state.callsInOrder()) {
            if (!code.contains(each.span())) {
                continue;
            }
            Expression.Call call = body.syntax().asCall(each);
            Optional<Member> helper = helper(body, call);
            if (helper.isPresent()) {
                called.add(helper.get());
            } else if (body.targetsWithBody(call).size() > 1) {
                hasState = true;
            } else {
                runsQuery |= new ExternalReads(graph.module(), summaries).isOne(state, each);
                hasState |= each instanceof Expression.Call && isUnseen(body, call);
            }
        }
        helpers.addAll(called);
        return called;
    }

    /** Whether a call goes to a static method whose source is not in view, and that is not the JDK's. */
    private static boolean isUnseen(TypedBody body, Expression.Call call) {
        String owner = body.owner(call);
        return body.types().isStatic(call)
                && !(owner.startsWith("java.") || Containers.isContainer(owner) || Containers.isValue(owner));
    }

    /** A field of the implementation, a static one, or a variable that its lambda captures. */
    private boolean isState(TypedBody body, Expression name, Span code) {
        boolean isOwn = graph.module().areRelated(body.member().className(), root.className());
        boolean isCaptured = body.syntax().variable(name).stream().anyMatch(each -> !code.contains(each.span()));
        return body.types().field(name).filter(KnownField::isStatic).isPresent()
                || (isOwn && (isCaptured || body.types().ownField(name).isPresent()));
    }

    private static Optional<Member> helper(TypedBody body, Expression.Call call) {
        List<Member> bodies = body.targetsWithBody(call);
        return bodies.size() == 1 && !bodies.get(0).isCompiled() ? Optional.of(bodies.get(0)) : Optional.empty();
    }

    /** Judges a part of the result, and returns those from which it is made. */
    private Stream<Part> sources(Part part) {
        TypedBody body = graph.body(part.member());
        Expression value = part.at();
        List<Mention> same = sameValues(body, value).toList();
        if (!same.isEmpty()) {
            boolean isShared = part.isShared()
                    || !body.syntax().isOnlyUse(value)
                    || body.types().field(value).isPresent();
            return same.stream().map(each -> new Part(each.member(), each.at(), isShared));
        }
        if (isEmpty(body, part)) {
            // Code that chooses between a job and none depends on its state.
            hasOnlyNumbers = false;
            return Stream.empty();
        }
        String method = Trees.methodOf(value);
        drawsUuid |= method.equals("randomUUID");
        readsClock |= JavaTime.readsClock(method)
                || (ExternalEffects.isNondeterministic(method) && !method.equals("randomUUID"))
                || (value instanceof Expression.New made
                        && made.arguments().isEmpty()
                        && JavaTime.isTimeType(made.type()));
        List<Expression> contents = contents(body, value);
        hasJob |= contents.isEmpty() || !isPlainWrapper(body, value);
        hasOnlyNumbers &= !contents.isEmpty() || (value instanceof Expression.Value && !Trees.isLiteral(value, "true"));
        return contents.stream().map(each -> new Part(part.member(), each, part.isShared()));
    }

    /** Steps through a variable and its elements, a constant, a helper or a helper's parameter. */
    private Stream<Mention> sameValues(TypedBody body, Expression value) {
        Member member = body.member();
        int position = graph.parameter(new Mention(member, value));
        Optional<Member> helper = value instanceof Expression.Call call ? helper(body, call) : Optional.empty();
        Optional<KnownField> constant = body.types()
                .field(value)
                .filter(each -> each.isStatic() && each.field().isFinal());
        if (helper.isPresent()) {
            return graph.results(helper.get());
        } else if (position >= 0 && !member.equals(root) && !body.syntax().isReassigned(value)) {
            return graph.arguments(member, position)
                    .filter(each -> each.member().equals(root) || helpers.contains(each.member()));
        } else if (constant.isPresent()) {
            return constant.get().field().initializer().stream()
                    .flatMap(at -> graph.positions(constant.get().in().file()).innermost(at.span()).stream()
                            .map(in -> new Mention(in, at)));
        }
        List<Expression> assigned = body.syntax().sources().of(value);
        Stream<Expression> added = body.syntax()
                .usesOf(value)
                .flatMap(use -> body.syntax().calledOn(use).stream())
                .filter(call -> !assigned.isEmpty() && call.name().equals("add"))
                .flatMap(call -> call.arguments().stream());
        return Stream.concat(assigned.stream(), added).map(each -> new Mention(member, each));
    }

    private static boolean isEmpty(TypedBody body, Part part) {
        if (part.at() instanceof Expression.Call call) {
            return call.arguments().isEmpty()
                    && call.name().matches("of|empty.*")
                    && body.targets(call).isEmpty();
        } else if (part.at() instanceof Expression.New made) {
            return made.arguments().isEmpty() && Containers.isContainer(made.type()) && !part.isShared();
        }
        String written = SourceText.compact(part.member().in().file(), part.at().span());
        return Set.of("null", "false", "0", "0L", "-1", "-1L").contains(written);
    }

    /** Returns the operands that may give a value its epoch. A time beside the epoch is the lease's expiry. */
    private List<Expression> contents(TypedBody body, Expression value) {
        if (value instanceof Expression.New made) {
            String type = body.type(made).name();
            List<String> epochs = new EpochObjects(graph.module()).epochFields(type);
            return KeyFields.filledBy(graph, body, body.syntax().asCall(made), type).entrySet().stream()
                    .filter(each -> epochs.contains(each.getValue().field().name())
                            || !Containers.isValue(graph.module().typeOf(each.getValue())))
                    .map(each -> made.arguments().get(each.getKey()))
                    .toList();
        } else if (value instanceof Expression.Call call) {
            Stream<Expression> mapped = call.arguments().stream()
                    .filter(each -> Trees.isFunction(each) && Callbacks.flow(call.name()) == Callbacks.Flow.MAP)
                    .flatMap(each -> body.syntax().results(each).stream());
            return body.types().isStatic(call)
                    ? call.arguments()
                    : Stream.concat(call.receiver().stream(), mapped).toList();
        } else if (value instanceof Expression.Operation operation
                && operation.operator().matches("[-*/]")) {
            return operation.operands();
        }
        return value instanceof Expression.Concatenation sum ? sum.parts() : List.of();
    }

    /** Whether an object has no job unless its contents have one, as {@code new Tasks(List.of())}. */
    private boolean isPlainWrapper(TypedBody body, Expression value) {
        if (!(value instanceof Expression.New made)) {
            return false;
        }
        String type = body.type(made).name();
        Collection<KnownField> filled = KeyFields.filledBy(
                        graph, body, body.syntax().asCall(made), type)
                .values();
        return new EpochObjects(graph.module()).epochFields(type).isEmpty()
                && contents(body, made).size() == made.arguments().size()
                && graph.module().instanceFields(type).stream()
                        .allMatch(each -> filled.contains(each)
                                && (each.field().isFinal() || each.in().isRecord()));
    }
}
