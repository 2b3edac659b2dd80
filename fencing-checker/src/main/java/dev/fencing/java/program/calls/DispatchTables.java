package dev.fencing.java.program.calls;

import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.CalleeResolver;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.Callee;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Selects the {@link CallTargets} of calls. Each answer depends only on its key, and not on the call, so that the
 * implementations of a method are searched once for all of its calls.
 */
public final class DispatchTables {

    /** The classes that the receiver of a call may have. */
    enum Classes {
        /** Only its type. */
        EXACT,
        /** Its type, or a subtype. */
        ALL,
        /** The subtypes that implement a fragment of a repository, and are no repositories themselves. */
        FRAGMENTS
    }

    /** A call by the name of a method, on an object of a type. */
    record Selector(String type, Classes classes, String name) {}

    private record Overloads(Selector selector, List<Callee> declared) {}

    private record InModule(CallTargets targets, Object module) {}

    private record Implemented(Selector selector, InModule targets) {}

    private record Fitted(CallTargets targets, Optional<List<StaticType>> arguments) {}

    private record OnType(CallTargets targets, String type) {}

    private final CallGraph graph;
    private final ProgramIndex module;
    private final Map<Selector, List<String>> having = new HashMap<>();
    private final Map<Overloads, CallTargets> selected = new HashMap<>();
    private final Map<InModule, CallTargets> together = new HashMap<>();
    private final Map<Implemented, CallTargets> implementations = new HashMap<>();
    private final Map<Fitted, CallTargets> fitted = new HashMap<>();
    private final Map<OnType, ArgumentIndex<Member>> byArguments = new HashMap<>();

    DispatchTables(CallGraph graph) {
        this.graph = graph;
        this.module = graph.module();
    }

    /**
     * Returns the methods that a call on the type {@code owner} runs in the objects of some classes.
     *
     * @param candidates the overloads in a type that fit the call
     */
    CallTargets select(Selector selector, String owner, Function<String, List<Callee>> candidates) {
        List<String> classes = having.computeIfAbsent(selector, this::having);
        if (classes.isEmpty()) {
            return CallTargets.NONE;
        }
        List<Callee> declared = candidates.apply(owner);
        // The declaration may be in a class that is missing.
        return declared.isEmpty()
                ? select(classes, candidates)
                : selected.computeIfAbsent(new Overloads(selector, declared), key -> select(classes, type -> declared));
    }

    /** Returns the targets that may be in one process with their caller. */
    public CallTargets runningWith(Known caller, CallTargets targets) {
        return together.computeIfAbsent(
                new InModule(targets, module.moduleOf(caller)),
                key -> targets.filter(each -> module.runTogether(caller, each.in())));
    }

    /** Adds the overrides in local and compiled classes, and the implementations of a library's interface. */
    CallTargets withImplementations(Known caller, Selector selector, CallTargets targets) {
        return implementations.computeIfAbsent(
                new Implemented(selector, new InModule(targets, module.moduleOf(caller))),
                key -> findImplementations(caller, selector, targets));
    }

    /** Returns the targets that the arguments of a call fit, each once. */
    CallTargets fitting(CallTargets targets, CalleeResolver callees, Expression.Call call) {
        return targets.isEmpty()
                ? targets
                : fitted.computeIfAbsent(
                        new Fitted(targets, callees.fittedArguments(call)),
                        key -> CallTargets.of(targets.stream()
                                .filter(each -> callees.fits(call, each))
                                .distinct()
                                .toList()));
    }

    /** Leaves out targets that the type arguments of a receiver rule out, though not always all of them. */
    public CallTargets candidates(CallTargets targets, StaticType receiver) {
        if (receiver.arguments().isEmpty() || targets.size() <= 1) {
            return targets;
        }
        ArgumentIndex<Member> index = byArguments.computeIfAbsent(
                new OnType(targets, receiver.name()),
                key -> new ArgumentIndex<>(
                        graph, targets, each -> new ReceiverTypes(graph).implemented(each.className(), key.type())));
        return CallTargets.of(index.candidates(receiver.arguments()));
    }

    private List<String> having(Selector selector) {
        Stream<String> classes = switch (selector.classes()) {
            case EXACT -> Stream.of(selector.type());
            case ALL -> graph.withSubtypes(selector.type());
            case FRAGMENTS -> graph.subtypes(selector.type()).filter(type -> !isRepository(type));
        };
        return classes.filter(type -> !graph.inherited(type, selector.name()).isEmpty())
                .toList();
    }

    private CallTargets select(List<String> classes, Function<String, List<Callee>> overloads) {
        return CallTargets.of(classes.stream()
                .flatMap(type -> overloads.apply(type).stream().flatMap(each -> graph.selected(type, each).stream()))
                .distinct()
                .toList());
    }

    private CallTargets findImplementations(Known caller, Selector selector, CallTargets targets) {
        String owner = selector.type();
        List<Member> found = new ArrayList<>(targets);
        List<Known> subclasses = selector.classes() == Classes.EXACT
                ? List.of()
                : module.implementations().subclasses(owner);
        for (Known in : subclasses) {
            // The targets already have the overrides in the named subclasses of the application's types.
            if (!graph.isApplication(owner)
                    || module.type(in.type().qualifiedName()).isEmpty()) {
                in.methods()
                        .filter(each -> each.method().name().equals(selector.name()) && module.runTogether(caller, in))
                        .forEach(found::add);
            }
        }
        if (!isRepository(owner)) {
            targets.stream()
                    .flatMap(graph::compiledImplementations)
                    .filter(each -> module.isSubtype(each.className(), owner))
                    .forEach(found::add);
        }
        return found.size() == targets.size() ? targets : CallTargets.of(found);
    }

    private boolean isRepository(String type) {
        return new Repositories(module).entity(StaticType.of(type)).isPresent();
    }
}
