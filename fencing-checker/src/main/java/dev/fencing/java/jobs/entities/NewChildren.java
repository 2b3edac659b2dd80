package dev.fencing.java.jobs.entities;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.FencedEntities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.FencedTable;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a cascade of {@code PERSIST} has anything to insert. It has not if the entity was loaded, because
 * adding a child to a managed entity is reported as a change, or if it is new and no code has given it a child.
 */
public final class NewChildren {
    private enum State {
        LOADED,
        /** Created, with no unsaved entity in the associations. */
        NEW,
        UNKNOWN
    }

    /** An expression, and the names of the associations that matter. */
    private record Question(Member member, Expression value, Set<String> associations) {
        Question about(Member other, Expression otherValue) {
            return new Question(other, otherValue, associations);
        }

        Question about(Expression other) {
            return about(member, other);
        }

        /** Nodes are compared by identity, because a tree is slow to hash and bytecode has no positions. */
        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(@Nullable Object other) {
            return other instanceof Question that && value == that.value && associations.equals(that.associations);
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(value);
        }
    }

    private static final Set<State> UNKNOWN = Set.of(State.UNKNOWN);

    private final CallGraph graph;
    private final FencedEntities entities;
    private final EntityTypes types;
    private final Fixpoint<Question, State> states = new Fixpoint<>(this::find);

    NewChildren(CallGraph graph, FencedEntities entities) {
        this.graph = graph;
        this.entities = entities;
        this.types = new EntityTypes(graph, entities);
    }

    /** Whether an object of an entity class may hold an unsaved entity from which a cascade reaches a table. */
    public boolean mayHave(Member member, Expression value, String entity, FencedTable table) {
        Set<String> associations = entities.of(entity).stream()
                .flatMap(each -> entities.cascading(each, table).stream())
                .map(Attribute::name)
                .collect(Collectors.toSet());
        Set<State> found = states.get(new Question(member, value, associations));
        return found.isEmpty() || found.contains(State.UNKNOWN);
    }

    /** Whether a change may put an unsaved entity into an association. */
    boolean mayAdd(Member member, EntityChanges.Site site) {
        TypedBody body = graph.body(member);
        Optional<String> attribute = site.origin().change().attribute().map(Attribute::name);
        if (site.at() instanceof Expression.Call call && Containers.isContainer(body.owner(call))) {
            // The receiver is a library's collection, whose method names are fixed.
            return !(call.name().startsWith("remove") || call.name().equals("clear"))
                    && !(call.name().equals("add")
                            && call.arguments().size() == 1
                            && isLoaded(new Question(member, call.arguments().get(0), Set.of())));
        }
        return attribute
                .flatMap(name -> assigned(body, site.at(), name))
                .filter(value -> isLoaded(new Question(member, value, Set.of())))
                .isEmpty();
    }

    /** Returns the value that an assignment or a plain setter stores in an attribute. */
    private Optional<Expression> assigned(TypedBody body, Expression change, String attribute) {
        if (change instanceof Expression.Assignment assignment) {
            return Trees.nameOf(assignment.target()).equals(attribute)
                    ? Optional.of(assignment.value())
                    : Optional.empty();
        }
        return change instanceof Expression.Call call
                        && call.arguments().size() == 1
                        && Names.property(call.name()).equals(attribute)
                        && body.targets(call).stream()
                                .allMatch(each ->
                                        graph.body(each).syntax().calls().isEmpty())
                ? Optional.of(call.arguments().get(0))
                : Optional.empty();
    }

    private boolean isLoaded(Question question) {
        return states.get(question).stream().allMatch(State.LOADED::equals);
    }

    private Set<State> find(Question question) {
        TypedBody body = graph.body(question.member());
        Expression value = question.value();
        List<Expression> same = body.syntax().sources().operands(value);
        if (Trees.isLiteral(value, "null")) {
            return Set.of(State.LOADED);
        } else if (value instanceof Expression.Element element) {
            return elements(question.about(element.array()));
        } else if (!same.isEmpty()) {
            return union(same.stream().map(question::about));
        } else if (Trees.isFunction(value)) {
            return union(body.syntax().results(value).stream().map(question::about));
        } else if (value instanceof Expression.New || value instanceof Expression.Call) {
            return result(question, body, body.syntax().asCall(value));
        }
        return body.syntax()
                .variable(value)
                .map(variable -> variable(question, body, variable))
                .orElseGet(() -> input(question, body));
    }

    private Set<State> result(Question question, TypedBody body, Expression.Call call) {
        List<Member> callees = body.targetsWithBody(call);
        String owner = body.owner(call);
        if (call.name().equals(BodySyntax.CONSTRUCTOR)) {
            boolean empty = !entities.of(owner).isEmpty()
                    && isLeftEmpty(owner, BodySyntax.CONSTRUCTOR, question.associations())
                    && call.arguments().stream()
                            .allMatch(
                                    each -> !types.mayHoldEntity(body.type(each).name())
                                            || each instanceof Expression.Value
                                            || isLoaded(question.about(each)));
            return empty ? Set.of(State.NEW) : UNKNOWN;
        } else if (!callees.isEmpty()) {
            return union(callees.stream()
                    .flatMap(callee -> graph.body(callee).syntax().results(callee.method()).stream()
                            .map(each -> question.about(callee, each))));
        } else if (loads(body, call)) {
            return Set.of(State.LOADED);
        } else if (!Containers.isContainer(owner)
                || body.types().isStatic(call)
                || Callbacks.flow(call.name()) == Callbacks.Flow.MAP) {
            return UNKNOWN;
        }
        Set<State> found = new HashSet<>(elements(question.about(body.receiver(call))));
        if (Containers.hasFallback(call.name()) || call.name().equals("or")) {
            found.addAll(union(call.arguments().stream().map(question::about)));
        }
        return found;
    }

    /** Whether a library's method returns managed entities. What {@code save()} returns is managed too. */
    private boolean loads(TypedBody body, Expression.Call call) {
        StaticType receiver = body.type(body.receiver(call));
        return ManagedEntities.isSession(body.owner(call))
                || ManagedEntities.isLockedLoad(body.owner(call))
                || body.stored(receiver).isPresent()
                || new Repositories(graph.module())
                        .found(body.types().callees().calledOn(call), call.name())
                        .isPresent();
    }

    /** New objects in a container can be changed through other references. */
    private Set<State> elements(Question container) {
        return isLoaded(container) ? states.get(container) : UNKNOWN;
    }

    private Set<State> input(Question question, TypedBody body) {
        return body.containerOfInput(question.value())
                .map(receiver -> elements(question.about(receiver)))
                .orElse(UNKNOWN);
    }

    private Set<State> variable(Question question, TypedBody body, LocalVariable variable) {
        BodySyntax syntax = body.syntax();
        Member member = question.member();
        List<Expression> uses = syntax.uses(variable.declaration());
        int position = member.positionOf(variable);
        Set<State> found =
                new HashSet<>(union(syntax.sources().assigned(variable).stream().map(question::about)));
        if (position >= 0) {
            found.addAll(passed(question, position));
        } else if (!(variable.declaration() instanceof Statement.Local)
                && variable.initialValue().isEmpty()) {
            found.addAll(input(question, body));
        }
        boolean isContainer = body.types().type(variable).isContainer();
        if ((found.contains(State.NEW) || isContainer)
                && !uses.stream().allMatch(use -> addsNothing(question, body, use))) {
            found.add(State.UNKNOWN);
        }
        return found;
    }

    private Set<State> passed(Question question, int position) {
        Member member = question.member();
        if (member.isCompiled()
                || graph.callers(member).isEmpty()
                || EntryPoints.of(graph).isCalledByFramework(member)) {
            return UNKNOWN;
        }
        boolean many = member.method().parameters().get(position).many();
        return union(graph.callers(member).stream()
                .flatMap(site -> graph.body(site.caller()).operands(site.call(), position, many).stream()
                        .map(each -> question.about(site.caller(), each))));
    }

    /** Whether a use of a new entity, or of a container, leaves the associations or the elements as they are. */
    @SuppressWarnings("ReferenceEquality")
    private boolean addsNothing(Question question, TypedBody body, Expression use) {
        BodySyntax syntax = body.syntax();
        Object context = syntax.container(use).orElse(use);
        if (use == question.value()
                || syntax.change(use).isPresent()
                || context instanceof Statement.Return
                || context instanceof Statement.Loop
                || context instanceof Expression.Operation) {
            return true;
        } else if (context instanceof Expression.Select field) {
            return !question.associations().contains(field.name())
                    || syntax.change(field)
                            .filter(each -> storesLoaded(question, body, each))
                            .isPresent();
        }
        return context instanceof Expression.Call call && addsNothing(question, body, use, call);
    }

    private boolean addsNothing(Question question, TypedBody body, Expression use, Expression.Call call) {
        BodySyntax syntax = body.syntax();
        if (SavingCalls.saves(body, call)) {
            return true;
        } else if (syntax.consumer(use).isPresent()) {
            return false;
        } else if (body.type(use).isContainer()) {
            return !Containers.mutates(call.name());
        }
        boolean isPlain = body.field(call).isPresent() || !body.targets(call).isEmpty();
        return storesLoaded(question, body, call)
                || (isPlain
                        && !question.associations().contains(Names.property(call.name()))
                        && !(syntax.isUsed(call)
                                && entities.of(body.type(call).name())
                                        .equals(entities.of(body.type(use).name())))
                        && isLeftEmpty(body.type(use).name(), call.name(), question.associations()));
    }

    private boolean storesLoaded(Question question, TypedBody body, Expression change) {
        return question.associations().stream()
                .flatMap(name -> assigned(body, change, name).stream())
                .anyMatch(value -> isLoaded(question.about(value)));
    }

    /**
     * Whether the methods of a name, and those that they call on the same object, put nothing into the associations.
     */
    private boolean isLeftEmpty(String type, String method, Set<String> associations) {
        List<String> hierarchy = graph.module().withSupertypes(type);
        Worklist<String> pending = Worklist.of(List.of(method));
        for (String name : pending) {
            for (Member member :
                    hierarchy.stream().flatMap(each -> code(each, name)).toList()) {
                TypedBody body = graph.body(member);
                if (member.field()
                        .filter(field -> associations.contains(field.name()))
                        .flatMap(Field::initializer)
                        .filter(value -> !isEmpty(body, value))
                        .isPresent()) {
                    return false;
                }
                for (Expression each : body.syntax().expressions()) {
                    if (each instanceof Expression.Call call && Trees.isItself(body.receiver(call))) {
                        pending.add(call.name());
                    }
                    boolean names = associations.contains(
                                    each instanceof Expression.Call call
                                            ? Names.property(call.name())
                                            : Trees.nameOf(each))
                            && body.syntax().variable(each).isEmpty();
                    boolean escapes =
                            Trees.isThis(each) && body.syntax().consumer(each).isPresent();
                    if (escapes
                            || (names
                                    && !(body.syntax().change(each).orElse(null)
                                                    instanceof Expression.Assignment assignment
                                            && isEmpty(body, assignment.value())))) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    /** Returns the methods of a name that a class declares. The initializers count as constructors. */
    private Stream<Member> code(String type, String name) {
        return graph.module()
                .type(type)
                .map(in -> graph.members(in.file()).stream()
                        .filter(each -> each.className().equals(type)
                                && each.method().name().equals(name)))
                .orElseGet(() -> graph.declared(type, name).stream());
    }

    private static boolean isEmpty(TypedBody body, Expression value) {
        return Trees.isLiteral(value, "null")
                || (value instanceof Expression.New created
                        && body.type(value).isContainer()
                        && created.arguments().stream().allMatch(Expression.Value.class::isInstance));
    }

    private Set<State> union(Stream<Question> questions) {
        return questions.flatMap(each -> states.get(each).stream()).collect(Collectors.toSet());
    }
}
