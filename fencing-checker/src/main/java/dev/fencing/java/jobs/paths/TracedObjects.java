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
import java.util.HashSet;
import java.util.List;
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

    /** The code that runs on an object which is already noted: a called method, or what fills that object's field. */
    private final Set<Member> entered = new HashSet<>();

    private boolean isOutdated;

    TracedObjects(CallGraph graph) {
        this.graph = graph;
    }

    /** Notes the object in an expression such as {@code jdbc}, {@code jdbc()} or {@code orders.jdbc()}. */
    void addOwnerOf(Mention use, List<Mention> sources) {
        TypedBody body = graph.body(use.member());
        boolean hasReceiver = hasReceiver(use.at());
        if (hasReceiver && !Trees.isItself(body.receiver(use.at()))) {
            String type = body.type(body.receiver(use.at())).name();
            add(candidates, type);
            if (mayInherit(type, use)) {
                add(heirs, type);
            }
        } else if (hasReceiver || body.field(use.at()).isPresent()) {
            addThis(use);
        }
        if (use.at() instanceof Expression.Call call) {
            entered.addAll(body.targets(call));
        }
        body.field(use.at()).ifPresent(field -> addWritersOf(field, sources));
    }

    /** Notes the code that fills a field. If other objects share the field, it may run on any object of its class. */
    private void addWritersOf(KnownField field, List<Mention> sources) {
        String owner = field.in().type().qualifiedName();
        List<Member> writers = sources.stream()
                .map(Mention::member)
                .filter(each -> each.className().equals(owner))
                .toList();
        boolean isShared = field.isStatic() || writers.stream().anyMatch(each -> usesOnOtherObject(each, field));
        if (!isShared) {
            entered.addAll(writers);
        } else if (!field.in().isAbstract()) {
            add(candidates, owner);
        }
    }

    private boolean usesOnOtherObject(Member member, KnownField field) {
        TypedBody body = graph.body(member);
        return body.syntax().expressions().stream()
                .filter(each -> hasReceiver(each) && !Trees.isItself(body.receiver(each)))
                .flatMap(each -> body.field(each).stream())
                .anyMatch(each -> each.qualifiedName().equals(field.qualifiedName()));
    }

    private static boolean hasReceiver(Expression value) {
        return value instanceof Expression.Call || value instanceof Expression.Select;
    }

    /** Notes the object that runs the code, and those that enclose it. */
    private void addThis(Mention use) {
        for (Known each : graph.module().withEnclosing(use.member().in())) {
            String type = each.type().qualifiedName();
            if (mayInherit(type, use)) {
                add(heirs, type);
            }
            boolean isNoted =
                    entered.contains(use.member()) && type.equals(use.member().className());
            if (!isNoted && !each.isAbstract()) {
                add(candidates, type);
            }
            if (SourceText.hasModifier(each.file(), each.type().span(), "static")) {
                break;
            }
        }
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
