package dev.fencing.code.calls;

import dev.fencing.code.resolve.EpochTypes;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.value.Callee;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the arguments that must be the claim's epoch, although the method that their call names does not say so.
 *
 * <pre>{@code
 * port.set(sku, epoch);                            // owes the claim's epoch,
 * int set(String sku, @FencingEpoch long epoch)    // because an implementation believes it
 * }</pre>
 *
 * <p>A method that passes its own parameter there, such as a template method or a decorator, hands the duty on to its
 * callers. The marks are not simply shared within a hierarchy, because another implementation may need no epoch.
 */
public final class EpochDuties {

    /** A parameter of a method. */
    public record Slot(Member method, int position) {
        public Parameter parameter() {
            return method.method().parameters().get(position);
        }
    }

    /**
     * The duty of one argument.
     *
     * @param marked the parameter in which it is finally believed
     * @param receiver the class that the called object must be able to have
     * @param isOptional whether the call may run an implementation that needs no epoch instead
     */
    public record Duty(int position, Slot marked, String receiver, boolean isOptional) {}

    private final CallGraph graph;
    private final ProgramIndex module;
    private final Map<String, Set<Member>> byName = new HashMap<>();
    private final Map<Member, Set<Duty>> handedOn = new HashMap<>();
    private final Map<Member, Set<Member>> debtors = new HashMap<>();

    private EpochDuties(ProgramIndex module) {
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
        // A name returns only for a new duty, and there are finitely many.
        while (!pending.isEmpty()) {
            String name = pending.remove();
            graph.calling(name)
                    .map(graph::body)
                    .forEach(body -> body.syntax().calls().stream()
                            .filter(call -> call.name().equals(name))
                            .forEach(call -> handOn(body, call, pending)));
        }
    }

    public static EpochDuties of(ProgramIndex module) {
        return module.shared(EpochDuties.class, EpochDuties::new);
    }

    /** Returns the duties of a call, apart from those that its declared method marks. */
    public List<Duty> at(TypedBody body, Expression.Call call) {
        Optional<Callee> declared = body.types().callees().of(call);
        if (call.name().equals(BodySyntax.CONSTRUCTOR)
                || !(byName.containsKey(call.name())
                        || declared.filter(this::mayHaveCompiledMark).isPresent())) {
            return List.of();
        }
        Set<Integer> shown = declared.map(Callee::epochs).orElse(Set.of());
        List<Member> reached = body.reached(call);
        boolean mayNeedNone = reached.stream()
                .anyMatch(each -> each.hasBody() && ofCallers(each).findAny().isEmpty());
        return reached.stream()
                .flatMap(target -> ofCallers(target)
                        .filter(duty -> duty.receiver().equals(target.className())
                                || module.areRelated(duty.receiver(), body.owner(call))
                                || !module.isSubtype(body.owner(call), target.className())))
                .filter(duty -> !shown.contains(duty.position()))
                .map(duty ->
                        new Duty(duty.position(), duty.marked(), duty.receiver(), duty.isOptional() || mayNeedNone))
                .distinct()
                .toList();
    }

    /** Returns the methods of a name that believe a parameter, or hand it on to one that does. */
    public Set<Member> named(String name) {
        return byName.getOrDefault(name, Set.of());
    }

    /** Returns the members with a call that owes an epoch to a method. */
    public Set<Member> debtorsOf(Member marked) {
        return debtors.getOrDefault(marked, Set.of());
    }

    /** Whether a method has duties for its callers only because it hands a parameter on. */
    public boolean handsOn(Member method) {
        return handedOn.containsKey(method);
    }

    /** Returns what a method asks of its callers. Its body also believes the marks of the methods that it overrides. */
    public Stream<Duty> ofCallers(Member method) {
        Stream<Duty> own = graph.withOverridden(method)
                .flatMap(each -> callee(each).epochs().stream())
                .sorted()
                .filter(position ->
                        !Names.isToken(callee(method).parameterTypes().get(position)))
                .map(position -> new Duty(position, new Slot(method, position), method.className(), false));
        return Stream.concat(own, handedOn.getOrDefault(method, Set.of()).stream());
    }

    private void handOn(TypedBody body, Expression.Call call, Deque<String> pending) {
        Member caller = body.member();
        for (Duty duty : at(body, call)) {
            debtors.computeIfAbsent(duty.marked().method(), key -> new LinkedHashSet<>())
                    .add(caller);
            // A template method believes only in the subclass that has the mark.
            String receiver = Trees.isThis(body.receiver(call)) && module.isSubtype(duty.receiver(), caller.className())
                    ? duty.receiver()
                    : caller.className();
            for (Expression argument : body.operands(call, duty.position(), false)) {
                for (Expression end : body.syntax().sources().ends(argument)) {
                    int position = graph.parameter(new Mention(caller, end));
                    if (position >= 0
                            && !caller.isConstructor()
                            && !callee(caller).epochs().contains(position)
                            && handedOn.computeIfAbsent(caller, key -> new LinkedHashSet<>())
                                    .add(new Duty(position, duty.marked(), receiver, duty.isOptional()))) {
                        index(caller, pending);
                    }
                }
            }
        }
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
