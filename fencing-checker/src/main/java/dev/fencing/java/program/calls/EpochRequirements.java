package dev.fencing.java.program.calls;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the arguments that must be the claim's epoch, although the method that their call names does not say so.
 *
 * <pre>{@code
 * port.set(sku, epoch);                            // requires the claim's epoch,
 * int set(String sku, @FencingEpoch long epoch)    // because an implementation marks its parameter
 * }</pre>
 *
 * <p>A method that passes its own parameter there, such as a template method or a decorator, requires the epoch from
 * its callers in turn. The marks are not simply shared within a hierarchy, because another implementation may need no
 * epoch. A library's interface such as {@code Consumer} has any number of those, so a call through it requires nothing,
 * and the mark is reported instead.
 */
public final class EpochRequirements {

    /** A parameter of a method. */
    public record MethodParameter(Member method, int position) {
        public Parameter declaration() {
            return method.method().parameters().get(position);
        }
    }

    /**
     * Says that one argument must be the claim's epoch.
     *
     * @param parameter the parameter that takes it, and that is marked or handed on
     * @param receiver the class that the called object must be able to have
     * @param isOptional whether the call may run an implementation that needs no epoch instead
     */
    public record Requirement(MethodParameter parameter, String receiver, boolean isOptional) {
        public int position() {
            return parameter.position();
        }
    }

    /** All that the requirements of a call depend on. */
    private record Called(List<Member> reached, String owner, Set<Integer> marked) {}

    private final CallGraph graph;
    private final ProgramIndex module;
    private final Map<String, Set<Member>> byName = new HashMap<>();
    private final Map<Member, List<Requirement>> own = new HashMap<>();
    /** Only the next step is kept. With the final marks, each decorator would repeat those of all the others. */
    private final Map<Member, Map<Requirement, Set<Requirement>>> handedOn = new HashMap<>();

    private final Map<Called, List<Requirement>> byCall = new HashMap<>();
    private final Set<Member> callers = new LinkedHashSet<>();

    private EpochRequirements(ProgramIndex module) {
        this.module = module;
        this.graph = CallGraph.of(module);
        Deque<String> pending = new ArrayDeque<>();
        module.files().stream()
                .filter(file -> file.text().contains("FencingEpoch"))
                .flatMap(file -> Stream.concat(Known.in(file).stream(), localClasses(file)))
                .flatMap(Known::methods)
                .filter(each -> !each.isConstructor() && !callee(each).epochs().isEmpty())
                .flatMap(each ->
                        Stream.concat(Stream.of(each), module.implementations().overrides(callee(each)).stream()))
                .forEach(each -> index(each, pending));
        // A name returns only for a new requirement, and there are finitely many.
        while (!pending.isEmpty()) {
            String name = pending.remove();
            graph.calling(name)
                    .map(graph::body)
                    .forEach(body -> body.syntax().calls().stream()
                            .filter(call -> call.name().equals(name))
                            .forEach(call -> handOn(body, call, pending)));
        }
    }

    public static EpochRequirements of(ProgramIndex module) {
        return module.shared(EpochRequirements.class, EpochRequirements::new);
    }

    /** Returns what a call requires, apart from the arguments that its declared method marks. */
    public List<Requirement> at(TypedBody body, Expression.Call call) {
        String owner = body.owner(call);
        if (call.name().equals(BodySyntax.CONSTRUCTOR) || !graph.isApplication(owner)) {
            return List.of();
        }
        Optional<Callee> declared = body.types().callees().of(call);
        // Only the marks in the sources are indexed by name.
        if (!byName.containsKey(call.name())
                && declared.filter(this::mayHaveCompiledMark).isEmpty()) {
            return List.of();
        }
        Set<Integer> marked = declared.map(Callee::epochs).orElse(Set.of());
        return byCall.computeIfAbsent(new Called(body.reached(call), owner, marked), this::find);
    }

    private List<Requirement> find(Called call) {
        List<Member> reached = call.reached();
        String owner = call.owner();
        boolean mayNeedNone = reached.stream()
                .anyMatch(each -> each.hasBody() && ofCallers(each).isEmpty());
        Set<Requirement> found = new LinkedHashSet<>();
        for (Member target : reached) {
            for (Requirement each : ofCallers(target)) {
                // An inherited template method requires nothing for the step of a sibling class.
                boolean isOfSibling = !each.receiver().equals(target.className())
                        && !module.areRelated(each.receiver(), owner)
                        && module.isSubtype(owner, target.className());
                if (!isOfSibling && !call.marked().contains(each.position())) {
                    found.add(new Requirement(each.parameter(), each.receiver(), each.isOptional() || mayNeedNone));
                }
            }
        }
        return List.copyOf(found);
    }

    /** Whether a library's interface lets code call a method without seeing what it asks of its callers. */
    public boolean hasUncheckedCallers(Member method) {
        String name = method.method().name();
        return module.hasSupertype(
                method.className(),
                type -> !graph.isApplication(type) && (Callbacks.runsFunction(type, name) || isCalledOn(type, method)));
    }

    private boolean isCalledOn(String type, Member method) {
        String name = method.method().name();
        return graph.calling(name)
                .map(graph::body)
                .anyMatch(body -> body.syntax().calls().stream()
                        .anyMatch(call -> call.name().equals(name)
                                && Names.simple(body.owner(call)).equals(Names.simple(type))
                                && body.types().callees().fits(call, method)));
    }

    /** Returns the methods of a name that mark a parameter, or pass it on to one that does. */
    public Set<Member> named(String name) {
        return byName.getOrDefault(name, Set.of());
    }

    /** Returns the members with a call that requires an epoch. */
    public Set<Member> callers() {
        return callers;
    }

    /** Whether some requirements lead to a marked parameter that is wanted. */
    public boolean leadTo(List<Requirement> requirements, Predicate<MethodParameter> wanted) {
        Worklist<Requirement> pending = Worklist.of(requirements);
        for (Requirement requirement : pending) {
            Member method = requirement.parameter().method();
            if (marks(method).stream().anyMatch(each -> each.parameter().equals(requirement.parameter()))
                    && wanted.test(requirement.parameter())) {
                return true;
            }
            // A call may have made a requirement optional that its method does not ask for as such.
            for (boolean isOptional : List.of(false, true)) {
                handedOn.getOrDefault(method, Map.of())
                        .getOrDefault(
                                new Requirement(requirement.parameter(), requirement.receiver(), isOptional), Set.of())
                        .forEach(pending::add);
            }
        }
        return false;
    }

    /** Whether a method requires an epoch because it hands a parameter on. */
    public boolean handsOn(Member method) {
        return handedOn.containsKey(method);
    }

    /** Returns what a method's marks require, including those of the methods that it overrides. */
    public List<Requirement> marks(Member method) {
        return own.computeIfAbsent(method, key -> {
            Set<Integer> positions = new TreeSet<>();
            graph.withOverridden(method)
                    .forEach(each -> positions.addAll(callee(each).epochs()));
            // Only the runtime can make a token.
            positions.removeIf(
                    i -> Names.isToken(callee(method).parameterTypes().get(i)));
            return positions.stream()
                    .map(i -> new Requirement(new MethodParameter(method, i), method.className(), false))
                    .toList();
        });
    }

    private List<Requirement> ofCallers(Member method) {
        return Stream.concat(marks(method).stream(), handedOn.getOrDefault(method, Map.of()).keySet().stream())
                .toList();
    }

    private void handOn(TypedBody body, Expression.Call call, Deque<String> pending) {
        Member caller = body.member();
        Map<Integer, List<Integer>> parameters = new HashMap<>();
        for (Requirement requirement : at(body, call)) {
            callers.add(caller);
            // A template method requires the epoch only in the subclass that has the mark.
            String receiver =
                    Trees.isThis(body.receiver(call)) && module.isSubtype(requirement.receiver(), caller.className())
                            ? requirement.receiver()
                            : caller.className();
            for (int position : parameters.computeIfAbsent(requirement.position(), key -> passedOn(body, call, key))) {
                Requirement own =
                        new Requirement(new MethodParameter(caller, position), receiver, requirement.isOptional());
                handedOn.computeIfAbsent(caller, key -> new LinkedHashMap<>())
                        .computeIfAbsent(own, key -> {
                            index(caller, pending);
                            byCall.clear();
                            return new LinkedHashSet<>();
                        })
                        .add(requirement);
            }
        }
    }

    /** Returns the positions of the caller's unmarked parameters that an argument may be. */
    private List<Integer> passedOn(TypedBody body, Expression.Call call, int argument) {
        Member caller = body.member();
        return body.operands(call, argument, false).stream()
                .flatMap(each -> body.syntax().sources().ends(each).stream())
                .map(end -> graph.parameter(new Mention(caller, end)))
                .filter(position -> position >= 0
                        && !caller.isConstructor()
                        && !callee(caller).epochs().contains(position))
                .toList();
    }

    private static Stream<Known> localClasses(SourceFile file) {
        return file.types().stream()
                .flatMap(type -> Stream.concat(
                        Trees.find(type, Expression.New.class).flatMap(each -> each.body().stream()),
                        Trees.find(type, Statement.Declare.class).map(Statement.Declare::type)))
                .map(type -> new Known(file, type));
    }

    private void index(Member method, Deque<String> pending) {
        String name = method.method().name();
        byName.computeIfAbsent(name, key -> new LinkedHashSet<>()).add(method);
        if (!pending.contains(name)) {
            pending.add(name);
        }
    }

    private boolean mayHaveCompiledMark(Callee declared) {
        return declared.parameterTypes().stream().anyMatch(EpochTypes.of(module)::holdsEpoch)
                && graph.isApplication(declared.owner())
                && module.hasSupertype(
                        declared.owner(), type -> module.type(type).isEmpty() && graph.isApplication(type));
    }

    private Callee callee(Member method) {
        return module.methods().callee(method);
    }
}
