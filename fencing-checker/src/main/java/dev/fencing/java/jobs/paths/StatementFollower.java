package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Conventions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows a statement, or the name of one, from where it is written to the calls that execute it. Whatever a library
 * makes from it, such as a statement object or a map, stands for it. Each expression is visited once for each calling
 * site.
 */
final class StatementFollower {

    private record Key(String className, Span at, Class<?> kind) {}

    private sealed interface Visit {}

    private record ValueVisit(Key at, boolean stored, List<Key> frame) implements Visit {}

    private record CallVisit(Key call, Key outermost) implements Visit {}

    private record ClassVisit(String className) implements Visit {}

    /** The call of a helper that the search has entered, and the one that led there. */
    private record Frame(Mention call, @Nullable Frame caller) {
        Mention outermost() {
            return caller == null ? call : caller.outermost();
        }
    }

    /**
     * An expression whose value has the statement.
     *
     * @param part the key or field under which a map or an object has it, if that is known
     * @param stored whether it has been in a field or a bean
     */
    private record Value(
            Mention at,
            String part,
            boolean stored,
            @Nullable Frame frame) {
        Value to(Expression next) {
            return new Value(new Mention(at.member(), next), part, stored, frame);
        }

        Value under(String other) {
            return new Value(at, other, stored, frame);
        }
    }

    /** A value that spreads further is data rather than a statement. Its write stays where it is. */
    private static final int MAX_VISITS = 1_000;

    private final CallGraph graph;
    private final ObjectHolders holders;
    private final StatementCalls effects;
    private final Deque<Value> pending = new ArrayDeque<>();
    private final Set<Visit> seen = new HashSet<>();
    private final List<Mention> calls = new ArrayList<>();

    private final List<Mention> settings = new ArrayList<>();

    /** The calls that may run the statement, although they are not known to. */
    private final List<Mention> unexplained = new ArrayList<>();

    private boolean stored;
    private boolean runsInPlace;
    private boolean complete = true;

    /** {@code elsewhere} is whether the statement is in another file, so that the start has no write of its own. */
    StatementFollower(CallGraph graph, Mention start, boolean elsewhere) {
        this.graph = graph;
        this.holders = ObjectHolders.of(graph);
        this.effects = new StatementCalls(graph);
        Value first = new Value(start, "", elsewhere, null);
        if (start.at() instanceof Expression.Call call && !elsewhere) {
            inLibrary(first, call, 0);
        } else {
            pending.add(first);
        }
        // A statement that runs before it is stored is an ordinary write.
        while (!pending.isEmpty() && (stored || !runsInPlace)) {
            if (seen.size() > MAX_VISITS) {
                calls.clear();
                complete = false;
                break;
            }
            Value next = pending.pop();
            Frame frame = next.frame();
            if (seen.add(new ValueVisit(
                    key(next.at()),
                    next.stored(),
                    frame == null ? List.of() : List.of(key(frame.call()), key(frame.outermost()))))) {
                follow(next);
            }
        }
    }

    /** Returns the calls that execute the statement after it has been stored. */
    List<Mention> calls() {
        return calls;
    }

    /** Whether the statement is kept in a field or a bean, and runs nowhere but in {@link #calls}. */
    boolean areAll() {
        return complete && stored;
    }

    /** Whether the statement goes where the search cannot follow it. */
    boolean isLost() {
        return !complete
                || !unexplained.stream().allMatch(each -> calls.stream().anyMatch(call -> standsFor(call, each)));
    }

    /**
     * Whether a call gets every finding that another would, as {@code execute()} does for a later
     * {@code getResultList()}.
     */
    @SuppressWarnings("ReferenceEquality")
    private boolean standsFor(Mention known, Mention other) {
        BodySyntax syntax = graph.body(other.member()).syntax();
        return known.member().equals(other.member())
                && syntax.function(known.at()).orElse(null)
                        == syntax.function(other.at()).orElse(null)
                && PoolTracer.of(graph).isOfJob(other.member(), other.at())
                        == PoolTracer.of(graph).isOfJob(known.member(), known.at());
    }

    boolean runsOnlyInPlace() {
        return runsInPlace && !stored;
    }

    boolean isStored() {
        return stored;
    }

    /** Whether every pool that the statement's object is given is that of a job. */
    boolean usesJobPool() {
        return settings.stream().noneMatch(PoolTracer.of(graph)::passesOtherPool);
    }

    private static Key key(Mention at) {
        return new Key(at.member().className(), at.at().span(), at.at().getClass());
    }

    private void follow(Value value) {
        Member member = value.at().member();
        Expression at = value.at().at();
        BodySyntax syntax = graph.body(member).syntax();
        if (!(at instanceof Expression.Text)
                && isData(graph.body(member).type(at).name())) {
            return;
        }
        Object parent = syntax.container(at).orElse(at);
        if (parent instanceof Expression.Call call) {
            inCall(value, call, BodySyntax.position(call.arguments(), at));
        } else if (parent instanceof Statement.Local local && local.name().isEmpty()) {
            member.in().type().fields().stream()
                    .filter(field -> field.span().contains(at.span()))
                    .forEach(field -> store(value, holders.reads(new KnownField(member.in(), field))));
        } else if (parent instanceof Statement.Local || parent instanceof Field) {
            uses(value, parent);
        } else if (parent instanceof Statement.Loop loop) {
            loop.before().forEach(variable -> uses(value, variable));
        } else if (parent instanceof Expression.Assignment assignment) {
            assign(value, assignment.target());
            pending.add(value.to(assignment));
        } else if (parent instanceof Statement.Return) {
            returned(value, syntax.function(parent).orElse(parent));
        } else if (parent instanceof Statement.Yield) {
            syntax.nodes(Expression.Switch.class)
                    .filter(each -> each.span().contains(at.span()))
                    .forEach(each -> pending.add(value.to(each)));
        } else if (parent instanceof Annotation) {
            annotated(value, syntax.container(parent).orElse(parent));
        } else if (parent instanceof Expression outer && !(outer instanceof Expression.Operation)) {
            pending.add(value.to(outer));
        }
    }

    private boolean isData(String type) {
        return (Containers.isValue(type) && !Names.isTextType(type))
                || Entities.of(graph.module()).of(type).isPresent();
    }

    /** A framework injects what the annotation names, or runs it for a method without a body. */
    private void annotated(Value value, Object declaration) {
        Member member = value.at().member();
        if (declaration instanceof Parameter) {
            uses(value, declaration);
        } else if (member.field().isPresent()) {
            store(
                    value,
                    holders.reads(new KnownField(member.in(), member.field().get())));
        } else if (!member.hasBody()) {
            run(value, value.at().at());
        } else {
            member.method().parameters().forEach(each -> uses(value, each));
        }
    }

    private void returned(Value value, Object function) {
        Member member = value.at().member();
        Frame frame = value.frame();
        if (function instanceof Expression lambda) {
            pending.add(value.to(lambda));
        } else if (frame != null) {
            pending.add(new Value(frame.call(), value.part(), value.stored(), frame.caller()));
        } else if (Components.declaresBean(graph, member)) {
            // The framework may call the methods of a bean that has the statement in a field.
            complete &= value.part().isEmpty()
                    || !graph.isApplication(
                            graph.body(member).type(value.at().at()).name());
            store(value, holders.ofBean(member));
        } else {
            complete &= value.stored() || !graph.callers(member).isEmpty();
            graph.callers(member)
                    .forEach(site -> pending.add(
                            new Value(new Mention(site.caller(), site.call()), value.part(), value.stored(), null)));
        }
    }

    private void inCall(Value value, Expression.Call call, int position) {
        Member member = value.at().member();
        List<Member> callees = graph.body(member).targets(call).stream()
                .filter(Member::hasSourceBody)
                .toList();
        if (position >= 0 && effects.escapes(value.at(), call, position, callees)) {
            complete = false;
        }
        if (callees.isEmpty()) {
            inLibrary(value, call, position);
        }
        for (Member callee : callees) {
            TypedBody body = graph.body(callee);
            List<Parameter> parameters = callee.method().parameters();
            Value inside = new Value(
                    new Mention(callee, call),
                    value.part(),
                    value.stored(),
                    new Frame(new Mention(member, call), value.frame()));
            if (position < 0 || parameters.isEmpty()) {
                inObject(inside, body);
                continue;
            }
            Parameter parameter = parameters.get(Math.min(position, parameters.size() - 1));
            // The other objects of a class that is no bean, such as an enum, have other statements.
            if (call.name().equals(BodySyntax.CONSTRUCTOR)
                    && !Components.of(graph).contains(callee.className())) {
                pending.add(value.to(call)
                        .under(body.syntax().uses(parameter).stream()
                                .flatMap(use -> body.syntax().store(use).stream())
                                .map(each -> Trees.nameOf(each.target()))
                                .findFirst()
                                .orElse("")));
            } else {
                uses(inside, parameter);
            }
        }
    }

    /** Enters a method of an object that has the statement. */
    private void inObject(Value value, TypedBody body) {
        for (Expression each : body.syntax().expressions()) {
            if (Trees.isThis(each)
                    ? !(body.syntax().parent(each).orElse(null) instanceof Expression.Select)
                    : body.types()
                            .ownField(each)
                            .map(KnownField::field)
                            .filter(field -> value.part().isEmpty()
                                    ? field.initializer().isEmpty() && Names.isTextType(field.type())
                                    : field.name().equals(value.part()))
                            .isPresent()) {
                pending.add(Trees.isThis(each) ? value.to(each) : value.to(each).under(""));
            } else if (each instanceof Expression.Call own
                    && own.receiver().isEmpty()
                    && value.frame() != null
                    && seen.add(new CallVisit(
                            key(value.to(own).at()), key(value.frame().outermost())))) {
                inCall(value, own, -1);
            } else if (value.part().isEmpty()
                    && body.types()
                            .ownField(each)
                            .filter(known -> known.field().initializer().isEmpty())
                            .isPresent()) {
                // Unread code, such as a generated builder, may have put the statement in this field.
                complete &= isData(body.type(each).name());
            }
        }
    }

    private void inLibrary(Value value, Expression.Call call, int position) {
        Member member = value.at().member();
        TypedBody body = graph.body(member);
        String owner = body.owner(call);
        if (effects.ignores(body, call, position, value.part())) {
            return;
        } else if (effects.executes(body, call)) {
            run(value, call);
            return;
        }
        settings.add(new Mention(member, call));
        Value next = owner.endsWith("Map") && position > 0
                ? value.under(StatementCalls.mapKey(call.arguments().get(position - 1)))
                : value;
        pending.add(next.to(call));
        if (position < 0) {
            if (effects.mayExecute(body, call)) {
                unexplained.add(new Mention(member, call));
            }
            for (Expression callback : call.arguments()) {
                if (callback instanceof Expression.Lambda lambda) {
                    lambda.parameters().forEach(each -> uses(value, each));
                } else if (callback instanceof Expression.Reference reference) {
                    Expression.Call applied = body.syntax().asCall(reference);
                    inCall(value, applied, body.types().isStatic(applied) ? -1 : 0);
                }
            }
            return;
        }
        if (!(Trees.root(call) instanceof Expression.New)
                && !body.syntax().isUsed(body.syntax().lastOfChain(call))
                && Conventions.keepsArgument(call.name())) {
            assign(next, body.receiver(Trees.chain(call).get(0)));
        } else {
            complete &= body.syntax().isUsed(call);
        }
    }

    private void assign(Value value, Expression target) {
        Member member = value.at().member();
        TypedBody body = graph.body(member);
        Optional<LocalVariable> variable = body.syntax().variable(target);
        Optional<KnownField> field = body.types().field(target);
        if (!body.type(target).isContainer()
                && !Names.isTextType(body.type(target).name())) {
            new Usages(graph.module()).definitions(new Mention(member, target)).forEach(settings::add);
        }
        if (variable.isPresent()) {
            complete &= !(variable.get().declaration() instanceof Parameter);
            uses(value, variable.get().declaration());
        } else if (field.isPresent()) {
            store(value, holders.reads(field.get()));
        } else if (Trees.isItself(target)
                && body.syntax().enclosingClosure(value.at().at()).isEmpty()) {
            // The class extends a library's statement.
            store(value, holders.ofClass(member.className()));
            for (Member own :
                    seen.add(new ClassVisit(member.className())) ? Member.of(member.in()) : List.<Member>of()) {
                TypedBody code = graph.body(own);
                code.syntax().calls().stream()
                        .filter(call -> Trees.isItself(code.receiver(call))
                                && code.targets(call).isEmpty())
                        .forEach(call -> inLibrary(new Value(new Mention(own, call), "", true, null), call, -1));
            }
        } else {
            complete = false;
        }
    }

    private void uses(Value value, Object declaration) {
        BodySyntax syntax = graph.body(value.at().member()).syntax();
        syntax.uses(declaration).stream()
                .filter(use -> syntax.change(use).isEmpty())
                .forEach(use -> pending.add(value.to(use)));
    }

    private void store(Value value, Stream<Mention> reads) {
        stored = true;
        reads.forEach(read -> pending.add(new Value(read, value.part(), true, null)));
    }

    /** A helper runs other statements for its other callers, so the call of the helper is the write. */
    private void run(Value value, Expression call) {
        Frame frame = value.frame();
        Mention at = new Mention(value.at().member(), call);
        runsInPlace |= !value.stored();
        complete &= value.stored();
        if (value.stored()) {
            // The callers of a helper that changes the thread cannot fence the statement.
            for (; frame != null && !PoolTracer.of(graph).leavesThread(at.member(), at.at()); frame = frame.caller()) {
                at = frame.call();
            }
            calls.add(at);
        }
    }
}
