package dev.fencing.java.jobs.entities;

import dev.fencing.java.jobs.entities.ObjectChange.Origin;
import dev.fencing.java.jobs.entities.ObjectChange.Source;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Converters;
import dev.fencing.java.program.mapping.FencedEntities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Tells from types and signatures whether a value may hold an entity, and whether a call creates or fills one. */
public final class EntityTypes {

    private static final Pattern VALUE_TYPE = Pattern.compile(
            "[a-z]+|Boolean|Double|java\\.(?:lang\\.(?!Object|Comparable|Iterable)|math\\.|time\\.|util\\.UUID).*");

    private final CallGraph graph;
    private final FencedEntities entities;

    public EntityTypes(CallGraph graph, FencedEntities entities) {
        this.graph = graph;
        this.entities = entities;
    }

    /** Whether a call returns a new object: a constructor, a generated builder or a converter. */
    public boolean creates(TypedBody body, Expression.Call call) {
        if (call.name().equals(BodySyntax.CONSTRUCTOR) || ManagedEntities.isConverter(Names.simple(body.owner(call)))) {
            return true;
        }
        List<Member> targets = body.targets(call);
        if (call.name().equals("build") || call.name().equals("clone")) {
            return targets.stream().allMatch(Member::isCompiled) && !Containers.isContainer(body.owner(call));
        }
        return !targets.isEmpty()
                && targets.stream()
                        .allMatch(each -> !each.hasBody()
                                && mappingTargets(each).isEmpty()
                                && Converters.isConverter(graph.module(), each.in()));
    }

    static List<Origin> mappingTargets(Member member) {
        List<Parameter> parameters = member.method().parameters();
        return IntStream.range(0, parameters.size())
                .filter(i -> Trees.hasAnnotation(parameters.get(i).annotations(), ManagedEntities.MAPPING_TARGET))
                .mapToObj(i -> new Origin(ObjectChange.ANY, Source.PARAMETER, i))
                .toList();
    }

    /** Whether a callee may store entities in an argument. */
    boolean mayFill(TypedBody body, Expression.Call call, Expression argument) {
        return mayHoldEntity(body.type(argument).content().name())
                && body.targets(call).stream()
                        .filter(callee -> !isMapped(callee.className()))
                        .anyMatch(callee -> {
                            TypedBody code = graph.body(callee);
                            return code.syntax().calls().stream()
                                    .anyMatch(inner -> (Containers.mutates(inner.name())
                                                    || !code.targets(inner).isEmpty())
                                            && inner.arguments().stream()
                                                    .anyMatch(each -> isMapped(code.type(each)
                                                            .content()
                                                            .name())));
                        });
    }

    /** Whether an expression of a type may be, or hold, the changed entity, if that is one of a fenced table. */
    boolean mayBeChanged(StaticType type, ObjectChange change) {
        StaticType content = type.content();
        boolean isObject = change.depth() == ObjectChange.Depth.SELF
                || (change.depth() == ObjectChange.Depth.ELEMENT
                        && isMapped(content.name())
                        && !graph.module().hasSupertype(content.name(), Containers::isContainer));
        if (!isObject || content.guessed()) {
            return true;
        }
        List<String> fenced = entities.writing(change.entity());
        return fenced.isEmpty() || fenced.stream().anyMatch(entity -> graph.mayBe(content.name(), entity));
    }

    /** Whether changing an operand can change an entity. Most calls have no such operand, and need no summary. */
    boolean mayBeStored(String content, boolean inContainer) {
        return graph.isApplication(content)
                ? isMapped(content) || entities.isPart(content)
                : inContainer || mayHoldEntity(content);
    }

    /** Whether a value of a type may be a collection, array or date, which changes without an assignment to a field. */
    boolean mayHaveContents(StaticType type) {
        return type.isVariable()
                || type.isAny()
                || graph.module().withSupertypes(type.name()).stream()
                        .anyMatch(each -> Containers.isContainer(each) || Containers.isMutableValue(each));
    }

    boolean mayHoldEntity(String type) {
        return !VALUE_TYPE.matcher(type).matches()
                && !Containers.isValue(type)
                && graph.module().type(type).filter(Known::isEnum).isEmpty();
    }

    boolean isMapped(String type) {
        return !entities.of(type).isEmpty() || entities.isEmbeddable(type);
    }
}
