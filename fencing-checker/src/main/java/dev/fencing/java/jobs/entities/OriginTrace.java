package dev.fencing.java.jobs.entities;

import dev.fencing.java.jobs.entities.ObjectChange.Depth;
import dev.fencing.java.jobs.entities.ObjectChange.Origin;
import dev.fencing.java.jobs.entities.ObjectChange.Source;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.FencedEntities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Follows a changed object backwards through one body. An entity that is not proved new counts as managed. */
final class OriginTrace {

    private record Step(Expression value, ObjectChange change) {}

    private final EntityOrigins analysis;
    private final EntityTypes types;
    private final FencedEntities entities;
    private final ProgramIndex module;
    private final TypedBody body;
    private final BodySyntax syntax;
    private final Deque<Step> pending = new ArrayDeque<>();
    private final IdentityHashMap<Expression, Set<ObjectChange>> visited = new IdentityHashMap<>();
    private final Set<Origin> origins = new LinkedHashSet<>();

    OriginTrace(EntityOrigins analysis, CallGraph graph, FencedEntities entities, TypedBody body) {
        this.analysis = analysis;
        this.types = new EntityTypes(graph, entities);
        this.entities = entities;
        this.module = graph.module();
        this.body = body;
        this.syntax = body.syntax();
    }

    void follow(List<Expression> values, ObjectChange change) {
        values.forEach(value -> follow(value, change));
    }

    void follow(Expression value, ObjectChange change) {
        if (visited.computeIfAbsent(value, key -> new HashSet<>()).add(change)) {
            pending.add(new Step(value, change));
        }
    }

    /** Continues a trace that ended in a callee. */
    void resume(Expression.Call call, Member callee, Origin origin) {
        if (origin.source() == Source.PARAMETER) {
            int position = origin.parameter();
            follow(
                    body.operands(
                            call,
                            position,
                            position >= 0
                                    && callee.method()
                                            .parameters()
                                            .get(position)
                                            .many()),
                    origin.change());
        } else {
            origins.add(origin);
        }
    }

    /** Continues at the object whose field is accessed. */
    void followField(Expression access, KnownField field, ObjectChange change) {
        List<Expression> holders = access instanceof Expression.Call call
                ? body.operands(call, TypedBody.RECEIVER, false)
                : List.of(body.receiver(access));
        Attribute attribute = Attribute.of(module, field);
        boolean isEntity = !entities.of(attribute.owner()).isEmpty();
        if (change.entity().isEmpty()) {
            boolean stored = isEntity
                    ? entities.of(attribute.owner()).stream()
                            .anyMatch(each -> entities.maps(each, attribute)
                                    && !entities.changed(
                                                    each, change.in(attribute).attribute())
                                            .isEmpty())
                    : entities.isPart(attribute.owner());
            if (stored
                    && attribute.isPersistent()
                    && (change.kind() != ObjectChange.Kind.ORDER || attribute.isOrdered())) {
                follow(holders, change.in(attribute).of(isEntity ? attribute.owner() : ""));
            }
        } else if (isEntity || entities.isEmbeddable(attribute.owner())) {
            follow(holders, change.at(Depth.REACHABLE));
        } else if (!(change.depth() == Depth.SELF
                && field.field().isFinal()
                && field.field().initializer().orElse(null) instanceof Expression.New)) {
            origins.add(change.from(Source.MANAGED));
            copy(change);
        }
    }

    /** Bytecode mixes its values, and must not find a copy that the same method's source lacks. */
    private void copy(ObjectChange change) {
        if (analysis.findsCopies() && !body.member().isCompiled()) {
            origins.add(change.from(Source.COPY));
        }
    }

    Set<Origin> origins() {
        while (!pending.isEmpty()) {
            Step step = pending.pop();
            String type = body.type(step.value()).content().name();
            ObjectChange change = step.change();
            if (change.entity().isEmpty()) {
                boolean found = !body.type(step.value()).isContainer()
                        && !entities.of(type).isEmpty();
                if (!found || change.kind() == ObjectChange.Kind.FIELDS) {
                    visit(step.value(), found ? change.of(type) : change);
                }
            } else if ((types.mayHoldEntity(type) && types.mayBeChanged(body.type(step.value()), change))
                    || hasKeys(body.type(step.value()))) {
                boolean narrower = change.depth() != Depth.REACHABLE && module.isSubtype(type, change.entity());
                visit(step.value(), narrower ? change.of(type) : change);
            }
        }
        return origins;
    }

    /** The content of a map is its value, but an entity may also be its key, or that of its entries in a stream. */
    private static boolean hasKeys(StaticType type) {
        return type.arguments().size() > 1 || (type.isContainer() && hasKeys(type.element()));
    }

    private void visit(Expression value, ObjectChange change) {
        List<Expression> same = syntax.sources().operands(value);
        if (Trees.isItself(value)) {
            origins.add(new Origin(change, Source.PARAMETER, TypedBody.RECEIVER));
        } else if (value instanceof Expression.Element element) {
            follow(element.array(), change.inElement());
        } else if (!same.isEmpty()) {
            follow(same, change);
        } else if (value instanceof Expression.Call call) {
            call(call, change);
        } else if (value instanceof Expression.New created) {
            created(value, storable(syntax.asCall(created)), change);
        } else if (value instanceof Expression.Array array) {
            follow(array.elements(), change);
        } else if (Trees.isFunction(value)) {
            follow(syntax.results(value), change);
        } else if (syntax.variable(value).isPresent()) {
            variable(value, syntax.variable(value).get().declaration(), change);
        } else if (body.field(value).isPresent()) {
            followField(value, body.field(value).get(), change);
        } else if (!(value instanceof Expression.Value
                || value instanceof Expression.Concatenation
                || isOfValueType(value)
                || (value instanceof Expression.Operation operation
                        && !operation.operands().isEmpty()))) {
            initialValue(value, change);
        }
    }

    private void variable(Expression name, Object declaration, ObjectChange change) {
        ReachingUses flow = analysis.reachingUses(body, declaration);
        int position = BodySyntax.position(body.member().method().parameters(), declaration);
        if (flow.hasInitialValue(name)) {
            if (position >= 0) {
                origins.add(new Origin(change, Source.PARAMETER, position));
            } else if (!(declaration instanceof Statement.Local)
                    || syntax.initialValue(name).isPresent()) {
                initialValue(name, change);
            }
        }
        for (Expression use : syntax.uses(declaration)) {
            if (syntax.parent(use).orElse(null) instanceof Expression.Assignment assignment) {
                if (flow.reaches(use, name)) {
                    follow(assignment.value(), change);
                }
            } else if (analysis.isSaved(body, use)) {
                if (flow.reaches(use, name)) {
                    origins.add(change.from(Source.SAVED));
                }
            } else if (includesContents(name, change)) {
                stored(use, change, use.span().equals(name.span()));
                if (body.type(name).isContainer()) {
                    syntax.usesOfCopy(use).stream()
                            .filter(each -> syntax.change(each).isEmpty())
                            .forEach(each -> stored(each, change, false));
                }
            }
        }
    }

    private void initialValue(Expression name, ObjectChange change) {
        Optional<Expression> container = body.containerOfInput(name);
        if (container.isPresent()) {
            follow(container.get(), change.inElement());
            // The callback of computeIfAbsent(key, …) or merge(key, value, …) also gets those arguments.
            syntax.inputOf(name).flatMap(syntax::consumer).stream()
                    .flatMap(call -> call.arguments().stream())
                    .filter(each -> !Trees.isFunction(each))
                    .forEach(each -> follow(each, change));
        } else {
            syntax.initialValue(name)
                    .ifPresentOrElse(value -> follow(value, change), () -> origins.add(change.from(Source.MANAGED)));
        }
    }

    /**
     * Follows what this use of a variable may store in the object.
     *
     * @param isTraced whether the change is made through this use. Any other callee may have saved the elements.
     */
    private void stored(Expression use, ObjectChange change, boolean isTraced) {
        Expression operand = use;
        for (Optional<Expression> parent = syntax.parent(use); parent.isPresent(); parent = syntax.parent(operand)) {
            if (parent.get() instanceof Expression.Assignment assignment) {
                if (!Containers.isValue(body.type(assignment.target()).name())) {
                    follow(assignment.value(), change);
                }
            } else if (parent.get() instanceof Expression.Call call) {
                if (syntax.consumer(operand).isPresent()
                        && types.mayFill(body, call, operand)
                        && !(isTraced && keepsElements(operand, change))) {
                    origins.add(change.from(Source.MANAGED));
                } else if ((body.type(operand).isContainer()
                                || syntax.consumer(operand).isPresent())
                        ? Containers.mutates(call.name())
                        : change.depth() == Depth.REACHABLE) {
                    // Only an entity is changed while it is the key of a map.
                    List<Expression> added = change.entity().isEmpty() ? lastArgument(call) : storable(call);
                    follow(call.name().endsWith("All") ? copied(added, change) : added, change);
                }
            }
            operand = parent.get();
        }
        if (includesContents(operand, change)) {
            syntax.initialized(operand)
                    .filter(alias ->
                            body.member().isCompiled() || syntax.parent(use).isEmpty())
                    .ifPresent(alias -> follow(syntax.uses(alias), change));
        }
    }

    /** A callee that only iterates over a collection can still fill the objects and collections in it. */
    private boolean keepsElements(Expression argument, ObjectChange change) {
        return change.depth() == Depth.ELEMENT
                && !body.type(argument).element().isContainer()
                && new CollectionReaders(CallGraph.of(module)).onlyRead(new Mention(body.member(), argument));
    }

    private boolean includesContents(Expression value, ObjectChange change) {
        return change.depth() == Depth.REACHABLE
                || (change.depth() == Depth.ELEMENT && body.type(value).isContainer());
    }

    private void created(Expression value, List<Expression> parts, ObjectChange change) {
        if (analysis.findsCopies() && !body.type(value).isContainer()) {
            copy(change);
        }
        if (includesContents(value, change)) {
            follow(Containers.copiesElements(body.type(value).name()) ? copied(parts, change) : parts, change);
        }
    }

    /** Changing a copy of a collection of entities does not change the original. */
    private List<Expression> copied(List<Expression> originals, ObjectChange change) {
        return originals.stream()
                .filter(each -> change.kind() == ObjectChange.Kind.FIELDS
                        || !body.type(each).isContainer()
                        || entities.of(body.type(each).element().name()).isEmpty())
                .toList();
    }

    private void call(Expression.Call call, ObjectChange change) {
        List<Expression> receiver = body.operands(call, TypedBody.RECEIVER, false);
        List<Member> callees = body.targetsWithBody(call);
        if (types.creates(body, call)) {
            syntax.chain(call)
                    .forEach(step -> created(
                            call,
                            step instanceof Expression.Call part
                                    ? storable(part)
                                    : body.types().named(step).isPresent() ? List.of() : List.of(step),
                            change));
        } else if (!callees.isEmpty()) {
            callees.forEach(
                    callee -> analysis.returned(callee, change).forEach(origin -> resume(call, callee, origin)));
        } else if (body.field(call).isPresent()) {
            if (!body.types().passesValue(call)) {
                followField(call, body.field(call).get(), change);
            } else {
                // A chained setter returns its receiver, and so does a wither if the value is unchanged.
                follow(receiver, change);
                created(call, storable(call), change);
            }
        } else if (ManagedEntities.isLockedLoad(body.owner(call)) && change.depth() != Depth.REACHABLE) {
            origins.add(change.from(Source.LOCKED));
        } else if (change.depth() != Depth.REACHABLE && new LockingLoads(module).areTakenBy(body, call)) {
            origins.add(change.from(Source.ROW_LOCKED));
        } else if (Containers.returnsArgument(call.name())
                && !body.types().callees().hasSource(call)) {
            follow(call.arguments(), change);
        } else if (SavingCalls.saves(body, call)) {
            origins.add(change.from(Source.SAVED));
            follow(call.arguments(), change);
        } else if (Containers.isContainer(body.owner(call))) {
            container(call, receiver, change);
        } else if (!isOfValueType(call)) {
            origins.add(change.from(Source.MANAGED));
        }
    }

    private void container(Expression.Call call, List<Expression> receiver, ObjectChange change) {
        if (receiver.isEmpty() && !body.type(call).isContainer()) {
            follow(call.arguments(), change.inElement());
        } else if (Containers.returnsElement(call.name(), call.arguments().size())
                || call.name().equals("getKey")) {
            follow(receiver, change.inElement());
            follow(Containers.hasFallback(call.name()) ? lastArgument(call) : List.of(), change);
        } else if (change.depth() != Depth.SELF || Containers.returnsView(call.name())) {
            Callbacks.Flow flow = Callbacks.flow(call.name());
            follow(
                    flow == Callbacks.Flow.MAP
                            ? List.of()
                            : Containers.returnsView(call.name()) ? receiver : copied(receiver, change),
                    change);
            follow(flow == Callbacks.Flow.FILTER || flow == Callbacks.Flow.PEEK ? List.of() : call.arguments(), change);
        }
    }

    /** Returns the arguments whose parameters can hold an entity. Their own types may be unknown. */
    private List<Expression> storable(Expression.Call call) {
        if (body.field(call)
                .filter(field -> Containers.isValue(module.typeOf(field)))
                .isPresent()) {
            return List.of();
        }
        List<Member> targets = body.targets(call);
        return IntStream.range(0, call.arguments().size())
                .filter(i -> targets.isEmpty()
                        || syntax.isReference(call)
                        || targets.stream().anyMatch(callee -> {
                            List<String> types = module.methods().callee(callee).parameterTypes();
                            return i >= types.size() || !Containers.isValue(types.get(i));
                        }))
                .mapToObj(call.arguments()::get)
                .toList();
    }

    /** Whether a field or call, as in {@code Instant.now().plus(grace)}, is derived from a number, time or string. */
    private boolean isOfValueType(Expression value) {
        Expression step = value;
        while (step instanceof Expression.Select
                || (step instanceof Expression.Call call
                        && call.receiver().isPresent()
                        && call.arguments().stream().noneMatch(Trees::isFunction))) {
            step = body.receiver(step);
            String type = body.types().ofReceiver(step).orElse("");
            if (Containers.isValue(type)) {
                return true;
            }
        }
        return false;
    }

    private static List<Expression> lastArgument(Expression.Call call) {
        return call.arguments()
                .subList(
                        Math.max(0, call.arguments().size() - 1),
                        call.arguments().size());
    }
}
