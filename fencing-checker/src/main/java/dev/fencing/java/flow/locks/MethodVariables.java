package dev.fencing.java.flow.locks;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FieldStores;
import dev.fencing.java.program.calls.StatefulMethods;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Resolves the variables of a method that have a single definition. */
final class MethodVariables {

    /** The types of epochs, keys and leases. Changing a {@code Timestamp} between two bindings affects only a lease. */
    private static final Set<String> IMMUTABLE = Set.of(
            "long",
            "int",
            "Long",
            "Integer",
            "String",
            "UUID",
            "Instant",
            "LocalDateTime",
            "OffsetDateTime",
            "Timestamp");

    private final BodySyntax scopes;
    private final Map<String, Boolean> assigned = new HashMap<>();
    private final IdentityHashMap<Object, List<Expression>> changes = new IdentityHashMap<>();

    private final CallGraph graph;
    private final TypedBody body;

    MethodVariables(CallGraph graph, Member member) {
        this.graph = graph;
        this.body = graph.body(member);
        TypeDeclaration type = member.in().type();
        Method method = member.method();
        scopes = new BodySyntax(Stream.of(
                        type.fields().stream(),
                        Stream.of(method),
                        type.methods().stream()
                                .filter(each -> isGetter(each) && !each.span().equals(method.span())))
                .flatMap(each -> each)
                .toList());
    }

    private static boolean isGetter(Method method) {
        return method.parameters().isEmpty()
                && Trees.onlyResult(method)
                        .filter(each -> !Trees.nameOf(each).isEmpty())
                        .isPresent();
    }

    private List<Expression> changes(LocalVariable variable) {
        return changes.computeIfAbsent(variable.declaration(), this::findChanges);
    }

    private List<Expression> findChanges(Object declaration) {
        return scopes.uses(declaration).stream()
                .flatMap(use -> scopes.change(use).or(() -> addition(use)).stream())
                .toList();
    }

    private Optional<? extends Expression> addition(Expression list) {
        Optional<Expression.Call> call = scopes.calledOn(list).filter(MethodVariables::mayAddElement);
        return call.isEmpty() && isExtendedElsewhere(list) ? Optional.of(list) : call;
    }

    /** Whether a list may get an element through a copy of its variable, or in a method to which it is passed. */
    private boolean isExtendedElsewhere(Expression list) {
        if (!body.member().method().span().contains(list.span())
                || !body.type(list).isContainer()) {
            return false;
        }
        Worklist<Mention> uses = Worklist.byIdentity(new Mention(body.member(), list), Mention::at);
        for (Mention use : uses) {
            TypedBody in = graph.body(use.member());
            Optional<Expression.Call> consumer = in.syntax().consumer(use.at());
            if (in.syntax()
                    .calledOn(use.at())
                    .or(() -> consumer.filter(in.types()::isStatic))
                    .filter(MethodVariables::mayAddElement)
                    .isPresent()) {
                return true;
            }
            Stream.concat(in.syntax().withUses(use.at()), in.syntax().usesOfCopy(use.at()).stream())
                    .forEach(copy -> uses.add(new Mention(use.member(), copy)));
            for (Member callee : consumer.map(in::targetsWithBody).orElse(List.of())) {
                callee.method().parameters().stream()
                        .skip(Math.max(
                                0, BodySyntax.position(consumer.orElseThrow().arguments(), use.at())))
                        .limit(1)
                        .flatMap(parameter -> graph.body(callee).syntax().uses(parameter).stream())
                        .forEach(each -> uses.add(new Mention(callee, each)));
            }
        }
        return false;
    }

    /** Returns {@code getId} for {@code rows.map(Mail::getId)}, if that is a method of each row. */
    Optional<String> accessorOf(Expression.Call step) {
        if (!step.name().equals("map")
                || step.arguments().size() != 1
                || !(step.arguments().get(0) instanceof Expression.Reference getter)) {
            return Optional.empty();
        }
        String row = body.type(body.receiver(step)).content().name();
        return body.types().named(getter.target()).filter(row::equals).map(type -> getter.name());
    }

    private static boolean mayAddElement(Expression.Call call) {
        // These are the methods by which a list of the JDK gets an element.
        return call.name().matches("add(All|First|Last)?|set|replaceAll");
    }

    Stream<Expression.Call> calls() {
        return scopes.nodes(Expression.Call.class);
    }

    Optional<LocalVariable> variable(Expression name) {
        return scopes.variable(name);
    }

    BodySyntax syntax() {
        return scopes;
    }

    /** Whether a variable is never assigned again, and no element is added to it. */
    boolean isUnchanged(LocalVariable variable) {
        return changes(variable).isEmpty();
    }

    /** Whether the method changes the property of any object that a mapper would fill from this column. */
    boolean mayAssign(String column) {
        return assigned.computeIfAbsent(column, key -> isNamedByStore(column) || isAssignedInCallee(column));
    }

    private boolean isAssignedInCallee(String column) {
        return body.syntax().variables().stream()
                .map(each -> body.types().type(each).content().name())
                .distinct()
                .flatMap(graph.module()::hierarchyOf)
                .flatMap(Known::fields)
                .filter(each -> each.field().name().equalsIgnoreCase(column.replace("_", "")))
                .map(each -> FieldStores.of(graph, each))
                .anyMatch(stores -> body.syntax().expressions().stream()
                        .anyMatch(each -> !stores.at(body, each).isEmpty()));
    }

    /** This also finds the setters of a class that is not among the sources. */
    boolean isNamedByStore(String column) {
        return Stream.concat(
                        calls().filter(call -> call.name().startsWith("set")
                                        && call.arguments().size() == 1)
                                .map(call -> call.name().substring(3)),
                        scopes.nodes(Expression.Assignment.class)
                                .map(Expression.Assignment::target)
                                .filter(Expression.Select.class::isInstance)
                                .map(Trees::nameOf))
                .anyMatch(column.replace("_", "")::equalsIgnoreCase);
    }

    /** Returns the only value that is added to a list which starts empty. */
    Optional<Expression> onlyElement(LocalVariable list) {
        List<Expression> changed = changes(list);
        return list.initialValue().orElse(null) instanceof Expression.New created
                        && created.arguments().stream().allMatch(Expression.Value.class::isInstance)
                        && changed.size() == 1
                        && changed.get(0) instanceof Expression.Call add
                        && add.name().equals("add")
                        && add.arguments().size() == 1
                ? Optional.of(add.arguments().get(0))
                : Optional.empty();
    }

    /** Whether a variable may keep its value from an earlier execution of the expression. */
    boolean outlives(LocalVariable variable, Expression repeated) {
        return scopes.nodes(Statement.Loop.class)
                .filter(loop -> loop.over()
                        .filter(once -> once.span().contains(repeated.span()))
                        .isEmpty())
                .map(Statement::span)
                .anyMatch(loop -> loop.contains(repeated.span()) && !loop.contains(variable.span()));
    }

    /** Returns a name that two expressions share only if they have the same value. A parameter's is its own. */
    String identity(Expression value, SourceFile file) {
        Expression stable = value;
        for (Optional<Expression> next = Optional.of(value); next.isPresent(); next = step(next.get())) {
            stable = isStable(next.get()) ? next.get() : stable;
        }
        if (!isStable(stable)) {
            return "@" + value.span();
        }
        LocalVariable variable = scopes.variable(Trees.root(stable)).orElseThrow();
        boolean ofMethod = variable.declaration() instanceof Parameter
                && scopes.inputOf(Trees.root(stable)).isEmpty();
        return SourceText.compact(file, stable.span())
                + (ofMethod ? "" : "@" + variable.span().start());
    }

    /** Follows local variables to the expression that gives them their value, or over which they iterate. */
    Expression source(Expression value) {
        Expression current = value;
        for (Optional<Expression> next = step(current); next.isPresent(); next = step(current)) {
            current = next.get();
        }
        return current;
    }

    private Optional<Expression> step(Expression value) {
        List<Expression> same = scopes.sources().operands(value);
        if (same.size() == 1) {
            return Optional.of(same.get(0));
        }
        return scopes.variable(value)
                .filter(variable -> variable.declaration() instanceof Statement.Local)
                .flatMap(this::onlyValue)
                .filter(only -> only.span().end() <= value.span().start());
    }

    private Optional<Expression> onlyValue(LocalVariable variable) {
        List<Expression> changed = changes(variable);
        if (changed.isEmpty()) {
            // A loop variable is traced to the rows that it iterates over.
            return scopes.container(variable.declaration()).orElse(null) instanceof Statement.Loop loop
                    ? loop.over().or(variable::initialValue)
                    : variable.initialValue();
        }
        boolean blank = variable.initialValue()
                .map(each -> Trees.isLiteral(each, "null"))
                .orElse(true);
        // Declared outside a loop, it may keep the value of an earlier iteration.
        return blank
                        && changed.size() == 1
                        && changed.get(0) instanceof Expression.Assignment assignment
                        && assignment.operator().equals("=")
                        && !outlives(variable, assignment)
                ? Optional.of(assignment.value())
                : Optional.empty();
    }

    /**
     * Whether the expression is a variable of an immutable type that is never reassigned, or an accessor of such an
     * object.
     */
    boolean isStable(Expression value) {
        boolean accessor = value instanceof Expression.Call call
                && call.arguments().isEmpty()
                && !call.name().equals("toArray")
                && !new StatefulMethods(graph).mayVary(body, call);
        return (accessor ? ((Expression.Call) value).receiver() : Optional.of(value))
                .flatMap(scopes::variable)
                .filter(variable -> !(variable.declaration() instanceof Field)
                        && changes(variable).isEmpty())
                .filter(variable ->
                        accessor || IMMUTABLE.contains(variable.type().name()))
                .isPresent();
    }
}
