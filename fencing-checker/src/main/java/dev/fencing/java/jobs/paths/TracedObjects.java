package dev.fencing.java.jobs.paths;

import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The classes of the objects whose fields one trace of a pool has read. DAOs on different pools often share a base
 * class, and each passes its own template to {@code super}. The field in the base class then has the pool of the
 * object's own class, and not that of its siblings.
 *
 * <p>Code in the base class itself does not show the object's class, so nothing is known about its subclasses.
 */
final class TracedObjects {

    private final CallGraph graph;

    /** The classes of the objects through which the trace has read something inherited. */
    private final Set<String> heirs = new TreeSet<>();

    /** The types of the objects that the trace has met. Each object may also be of a subtype. */
    private final Set<String> candidates = new HashSet<>();

    /** The classes whose constructors the trace has passed. */
    private final Set<String> constructed = new HashSet<>();

    private boolean isOutdated;

    TracedObjects(CallGraph graph, Member start) {
        this.graph = graph;
        addAnyObjectOf(start);
    }

    /** Notes the objects in one step of the trace, from an expression such as {@code orders.jdbc()} to its sources. */
    void addStep(Mention use, List<Mention> sources) {
        addOwnerOf(use);
        for (Mention source : sources) {
            if (runsOnNotedObject(source, use)) {
                // An inner object does not show which object encloses it.
                classesOfThis(source.member()).stream().skip(1).forEach(type -> add(candidates, type));
            } else {
                addAnyObjectOf(source.member());
            }
        }
    }

    /** Notes the object in an expression such as {@code jdbc}, {@code jdbc()} or {@code orders.jdbc()}. */
    private void addOwnerOf(Mention use) {
        TypedBody body = graph.body(use.member());
        boolean hasReceiver = use.at() instanceof Expression.Call || use.at() instanceof Expression.Select;
        if (hasReceiver && !Trees.isItself(body.receiver(use.at()))) {
            String type = body.type(body.receiver(use.at())).name();
            add(candidates, type);
            if (mayInherit(type, use)) {
                add(heirs, type);
            }
        } else if (hasReceiver || body.field(use.at()).isPresent()) {
            classesOfThis(use.member()).stream()
                    .filter(type -> mayInherit(type, use))
                    .forEach(type -> add(heirs, type));
        }
    }

    /** Whether the code of a source certainly runs on the object that the use belongs to. */
    private boolean runsOnNotedObject(Mention source, Mention use) {
        TypedBody body = graph.body(use.member());
        Optional<KnownField> field = body.field(use.at());
        if (field.isPresent()) {
            return assignsOwn(source, field.get());
        } else if (use.at() instanceof Expression.Call call
                && body.targets(call).contains(source.member())) {
            return true;
        } else if (Trees.isItself(use.at()) || graph.parameter(use) >= 0) {
            return passesToItself(source, use);
        }
        return source.member().equals(use.member());
    }

    /** Whether an object passes a value to a method of its own, as in {@code init(pool)}. */
    private boolean passesToItself(Mention source, Mention use) {
        TypedBody caller = graph.body(source.member());
        Member callee = use.member();
        boolean isSameObject = !isStatic(callee) && areRelated(source.member().className(), callee.className());
        return isSameObject
                && caller.syntax()
                        .consumer(source.at())
                        .filter(call -> Trees.isItself(caller.receiver(call)))
                        .filter(call ->
                                Trees.isItself(use.at()) || caller.targets(call).contains(callee))
                        .isPresent();
    }

    /** Whether an object assigns a field of its own. What is added to a list in that field may come from anywhere. */
    private boolean assignsOwn(Mention source, KnownField field) {
        Member writer = source.member();
        if (field.isStatic()
                || !graph.module()
                        .isSubtype(writer.className(), field.in().type().qualifiedName())) {
            return false;
        }
        return writer.field().equals(Optional.of(field.field()))
                || (source.at() instanceof Expression.Assignment assignment
                        && Trees.isItself(graph.body(writer).receiver(assignment.target())));
    }

    /** Notes that some code may run on any object of its class, and of the classes around it. */
    private void addAnyObjectOf(Member member) {
        if (!isStatic(member)) {
            classesOfThis(member).forEach(type -> add(candidates, type));
        }
    }

    private static boolean isStatic(Member member) {
        return SourceText.hasModifier(member.in().file(), member.method().span(), "static");
    }

    private List<String> classesOfThis(Member member) {
        List<String> classes = new ArrayList<>();
        for (Known each : graph.module().withEnclosing(member.in())) {
            classes.add(each.type().qualifiedName());
            if (SourceText.hasModifier(each.file(), each.type().span(), "static")) {
                break;
            }
        }
        return classes;
    }

    /** Whether the trace has met an object that may be of this class itself, and not of one of its subclasses. */
    boolean mayBeOf(String type) {
        return candidates.stream().anyMatch(each -> graph.module().isSubtype(type, each));
    }

    /**
     * Whether the trace must run again, because it met an object after it had passed one of that object's constructors.
     * The classes stay noted, so each causes at most two more runs.
     */
    boolean restartIfOutdated() {
        boolean wasOutdated = isOutdated;
        isOutdated = false;
        constructed.clear();
        return wasOutdated;
    }

    private void add(Set<String> classes, String type) {
        if (classes.add(type) && constructed.stream().anyMatch(each -> areRelated(type, each))) {
            isOutdated = true;
        }
    }

    private boolean areRelated(String one, String other) {
        return graph.module().isSubtype(one, other) || graph.module().isSubtype(other, one);
    }

    /** What a class declares itself does not come from {@code super(…)}, or is traced through its own code. */
    private boolean mayInherit(String type, Mention use) {
        TypedBody body = graph.body(use.member());
        Stream<Member> methods =
                use.at() instanceof Expression.Call call ? body.targets(call).stream() : Stream.empty();
        List<String> declaring = Stream.concat(
                        body.field(use.at()).map(field -> field.in().type().qualifiedName()).stream(),
                        methods.map(Member::className))
                .toList();
        return declaring.isEmpty()
                || declaring.stream()
                        .anyMatch(each -> !each.equals(type) && graph.module().isSubtype(type, each));
    }

    /** Notes a constructor's parameter, and returns what these objects pass for it to {@code super(…)}. */
    List<Mention> passedToSuper(Mention use) {
        if (!use.member().isConstructor() || graph.parameter(use) < 0) {
            return List.of();
        }
        constructed.add(use.member().className());
        return heirs.stream()
                .filter(each -> graph.module().isSubtype(each, use.member().className()))
                .flatMap(graph.module()::hierarchyOf)
                .flatMap(Known::methods)
                .filter(Member::isConstructor)
                .flatMap(constructor -> passedToSuper(graph.body(constructor), use))
                .toList();
    }

    private Stream<Mention> passedToSuper(TypedBody constructor, Mention parameter) {
        return constructor.syntax().calls().stream()
                .filter(call ->
                        call.name().equals("super") && constructor.targets(call).contains(parameter.member()))
                .flatMap(call -> constructor.operands(call, graph.parameter(parameter), false).stream())
                .map(argument -> new Mention(constructor.member(), argument));
    }
}
