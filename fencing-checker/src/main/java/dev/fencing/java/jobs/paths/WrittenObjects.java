package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.entities.EntityChanges;
import dev.fencing.java.jobs.entities.ObjectChange;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.resolve.TypeScope;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeParameter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out what the code at a write knows about the class of the object that it writes. */
public record WrittenObjects(CallGraph graph) {

    /**
     * Describes the object of a call such as {@code save(row)}, or of a repository method without a body.
     *
     * @param writers the entities for which it writes the table
     */
    public OpenType saved(Member member, Expression at, List<Entity> writers) {
        TypedBody body = graph.body(member);
        Optional<StaticType> type = Optional.empty();
        OptionalInt parameter = OptionalInt.empty();
        if (!member.hasBody()) {
            type = body.stored(new TypeScope(graph.module(), member.in()).self());
        } else if (at instanceof Expression.Call call) {
            Optional<StaticType> stored = body.stored(body.type(body.receiver(call)));
            Optional<Expression> object = body.savedObject(call);
            type = stored.or(() -> object.map(each -> body.type(each).content()));
            // A repository also takes ids and conditions, whose class says nothing about the table.
            parameter = object.filter(
                            each -> stored.isEmpty() || isRow(body.type(each).content(), stored.get()))
                    .map(each -> parameter(body, each))
                    .orElse(parameter);
        }
        return new OpenType(names(writers), variable(member, type), parameter, false, false);
    }

    /** Describes the object of a change, unless it is known to be one of the {@code writers}. */
    public Optional<OpenType> changed(Member member, EntityChanges.Site site, List<Entity> writers) {
        ObjectChange change = site.origin().change();
        if (change.entity().isEmpty() || isOneOf(change.entity(), names(writers))) {
            return Optional.empty();
        }
        TypedBody body = graph.body(member);
        Expression first = Trees.changedBy(site.at()).orElse(site.at());
        // The change has been traced without its expressions, so any operand of a fitting type may be the object.
        Set<String> variables = Stream.concat(
                        Stream.iterate(first, each -> !Trees.isThis(each), body::receiver),
                        first instanceof Expression.Call call ? call.arguments().stream() : Stream.empty())
                .map(each -> body.type(each).content())
                .filter(type ->
                        writers.stream().anyMatch(each -> graph.module().isSubtype(each.className(), type.name())))
                .map(type -> ownVariable(member, type))
                .collect(Collectors.toSet());
        boolean isOperand = variables.size() == 1 && change.depth() != ObjectChange.Depth.REACHABLE;
        return Optional.of(new OpenType(
                names(writers), isOperand ? variables.iterator().next() : "", OptionalInt.empty(), false, false));
    }

    /** Whether every object of a type is one of some entities, or the type is one of them or extends one. */
    boolean isOneOf(String type, List<String> entities) {
        List<Entity> below = Entities.of(graph.module()).below(type);
        return graph.module().hasSupertype(type, entities::contains)
                || (graph.isApplication(type) && !below.isEmpty() && entities.containsAll(names(below)));
    }

    /** Returns the parameter of the member whose value, or one of whose elements, an expression is. */
    OptionalInt parameter(TypedBody body, Expression value) {
        BodySyntax syntax = body.syntax();
        Optional<Expression> next = Optional.of(value);
        // The fields of a local class can be defined by each other.
        for (int steps = 2 * syntax.expressions().size(); next.isPresent() && steps >= 0; steps--) {
            Expression each = next.get();
            Optional<LocalVariable> variable = syntax.variable(each);
            if (variable.filter(found -> syntax.isReassigned(found.declaration()) || mayGainElements(body, found))
                    .isPresent()) {
                break;
            }
            int position = variable.map(body.member()::positionOf).orElse(-1);
            if (position >= 0) {
                return OptionalInt.of(position);
            }
            next = source(body, each);
        }
        return OptionalInt.empty();
    }

    /** Returns the expression that has the same value or the same elements, or of which this is an element. */
    private static Optional<Expression> source(TypedBody body, Expression value) {
        BodySyntax syntax = body.syntax();
        if (value instanceof Expression.Cast cast) {
            return Optional.of(cast.value());
        } else if (value instanceof Expression.Element element) {
            return Optional.of(element.array());
        } else if (value instanceof Expression.Call call) {
            Callbacks.Flow flow = Callbacks.flow(call.name());
            return call.receiver()
                    .filter(receiver -> body.type(receiver).isContainer()
                            && (call.arguments().isEmpty()
                                    || call.name().equals("get")
                                    || flow == Callbacks.Flow.FILTER));
        }
        return syntax.initialValue(value)
                .or(() -> syntax.inputOf(value)
                        .flatMap(syntax::consumer)
                        .filter(call -> call.arguments().size() == 1)
                        .flatMap(Expression.Call::receiver)
                        .filter(receiver -> body.type(receiver).isContainer()));
    }

    private boolean mayGainElements(TypedBody body, LocalVariable variable) {
        BodySyntax syntax = body.syntax();
        return body.types().type(variable).isContainer()
                && syntax.uses(variable.declaration()).stream()
                        .flatMap(use -> syntax.parent(use).stream())
                        .anyMatch(parent -> syntax.change(parent).isPresent()
                                || (parent instanceof Expression.Call call && Containers.mutates(call.name())));
    }

    private boolean isRow(StaticType type, StaticType stored) {
        return (!type.variable().isEmpty() && type.variable().equals(stored.variable()))
                || (graph.isApplication(type.name())
                        && !Entities.of(graph.module()).below(type.name()).isEmpty());
    }

    /** Bytecode has lost the types of its expressions, so there the variable is the first one of the class. */
    private String variable(Member member, Optional<StaticType> type) {
        String variable = type.map(each -> ownVariable(member, each)).orElse("");
        List<TypeParameter> declared = member.in().type().parameters();
        return variable.isEmpty() && member.isCompiled() && !declared.isEmpty()
                ? member.className() + "#" + declared.get(0).name()
                : variable;
    }

    /** Returns the variable that a type is, unless it is one of a callee that could not be inferred. */
    static String ownVariable(Member member, StaticType type) {
        boolean isOwn = type.variable().startsWith(member.className() + "#")
                || member.method().variables().stream()
                        .anyMatch(each -> type.variable().equals("#" + each.name()));
        return isOwn ? type.variable() : "";
    }

    private static List<String> names(List<Entity> entities) {
        return entities.stream().map(Entity::className).toList();
    }
}
