package dev.fencing.java.jobs.execution;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.carriers.CallOperand;
import dev.fencing.java.flow.carriers.ForeignFlow;
import dev.fencing.java.libraries.CallbackUse;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Frameworks;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.SpringTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the objects that have no proxy, and the calls that get them. Such an object comes from {@code new}, from
 * {@code this} or from reflection.
 *
 * <pre>{@code
 * void join() { registry.add(this); }
 * void tick() { registry.forEach(Task::run); }   // no annotation on run() takes effect
 * }</pre>
 */
public final class BareObjects {

    private final CallGraph graph;
    private final ProgramIndex module;
    private final Supplier<Budget> budgets;
    private final Map<String, Boolean> created = new HashMap<>();
    private final Map<String, Boolean> existing = new HashMap<>();
    private final IdentityHashMap<Expression, Optional<List<CallOperand>>> calls = new IdentityHashMap<>();

    /** Each search runs at the expense of the budget that {@code budgets} gives it. */
    public BareObjects(CallGraph graph, Supplier<Budget> budgets) {
        this.budgets = budgets;
        this.graph = graph;
        this.module = graph.module();
    }

    public static BareObjects of(CallGraph graph) {
        return graph.module().shared(BareObjects.class, "", () -> new BareObjects(graph, Budget::new));
    }

    /** Whether such an object of a class, or of a subclass, may be passed around. */
    boolean mayExist(String type) {
        return existing.computeIfAbsent(
                type,
                key -> areCreated(type)
                        || reflected(type).findAny().isPresent()
                        || handedOut(type).anyMatch(each -> !isOnlyDescribed(graph.body(each.member()), each.at())));
    }

    /**
     * Returns the expressions that create an object of a class or of a subclass, or that pass one on as {@code this}.
     */
    public Stream<Mention> origins(String type) {
        Stream<Mention> made = graph.withSubtypes(type)
                .flatMap(each ->
                        module.mentions().find(Names.simple(each)).flatMap(use -> creation(use, each).stream()));
        // A proxy returns itself in place of this.
        return Stream.concat(
                made,
                handedOut(type).filter(each -> graph.results(each.member()).noneMatch(each::equals)));
    }

    /** Returns the uses of the beans that a post-processor is given before they have their proxies. */
    public Stream<Mention> uninitialized() {
        return graph.inFilesWith(Frameworks.BEFORE_PROXY)
                .filter(each -> each.method().name().equals(Frameworks.BEFORE_PROXY))
                .flatMap(each -> each.method().parameters().stream()
                        .limit(1)
                        .flatMap(bean -> graph.body(each).syntax().uses(bean).stream())
                        .map(use -> new Mention(each, use)));
    }

    /** Returns the calls that may get the object from an origin, or nothing if the search runs out of steps. */
    public Optional<List<CallOperand>> calls(Mention origin, String type) {
        // All subclasses share the search for the this of their base class.
        String declared = graph.body(origin.member()).type(origin.at()).name();
        String searched = module.areRelated(declared, type) ? declared : type;
        Predicate<Mention> ends = value -> isOtherObject(value) || isThisOfSubclass(value, searched);
        return calls.computeIfAbsent(
                        origin.at(),
                        key -> ForeignFlow.calls(module, origin, Optional.of(searched), ends, budgets.get()))
                .map(all -> all.stream().filter(each -> mayBe(each, type)).toList());
    }

    /** The {@code this} of a subclass has a search of its own, which concerns no other subclass. */
    private boolean isThisOfSubclass(Mention value, String type) {
        String own = value.member().className();
        return Trees.isItself(value.at())
                && !own.equals(type)
                && graph.isApplication(type)
                && module.isSubtype(own, type);
    }

    private boolean mayBe(CallOperand operand, String type) {
        TypedBody body = graph.body(operand.member());
        return body.operands(operand.call(), operand.position(), false).stream()
                .anyMatch(each -> graph.mayBe(body.type(each).content().name(), type));
    }

    /** Whether a call returns another object than it is given, as {@code initializeBean(job, name)} returns a proxy. */
    private boolean isOtherObject(Mention value) {
        TypedBody body = graph.body(value.member());
        if (!(value.at() instanceof Expression.Call call) || body.type(call).isContainer()) {
            return false;
        } else if (!body.targets(call).isEmpty()) {
            return body.targets(call).stream()
                    .allMatch(each -> Components.declaresBean(graph, each) && !Components.runsAtEachCall(each));
        }
        String owner = body.owner(call);
        return call.name().equals("getClass")
                || !(graph.isApplication(owner) || Containers.mayReturnOperand(owner, call.name()));
    }

    private Optional<Mention> creation(Mention use, String type) {
        TypedBody body = graph.body(use.member());
        if (use.at() instanceof Expression.New made) {
            return module.qualified(made.type(), use.member().in()).equals(type) ? Optional.of(use) : Optional.empty();
        } else if (!body.types().named(use.at()).equals(Optional.of(type))) {
            return Optional.empty();
        }
        // This is Job::new, or a static method without source, which is a generated builder or factory.
        return body.syntax()
                .calledOn(use.at())
                .filter(call -> call.name().equals(BodySyntax.CONSTRUCTOR)
                        || body.targets(call).isEmpty())
                .map(call -> new Mention(use.member(), call));
    }

    /** Whether the sources create an object of a class, other than only to give it to Spring. */
    boolean areCreated(String type) {
        return created.computeIfAbsent(
                type,
                key -> graph.withSubtypes(type)
                        .anyMatch(each ->
                                module.mentions().find(Names.simple(each)).anyMatch(use -> creates(use, each))));
    }

    /** The same, but a bean method counts too, because it chooses the arguments of the constructor. */
    boolean areConstructed(String type) {
        return areCreated(type)
                || module.mentions().find(Names.simple(type)).anyMatch(use -> use.at() instanceof Expression.New);
    }

    private boolean creates(Mention use, String type) {
        TypedBody body = graph.body(use.member());
        Expression creation = creation(use, type).map(Mention::at).orElse(null);
        if (creation instanceof Expression.New made) {
            return !isOnlyBean(body, made);
        }
        return creation instanceof Expression.Call call && body.targets(call).isEmpty();
    }

    private boolean isOnlyBean(TypedBody body, Expression.New made) {
        Member method = body.member();
        BodySyntax syntax = body.syntax();
        return Components.declaresBean(graph, method)
                && (graph.callers(method).isEmpty() || returnsBeanToCallers(method))
                && syntax.initialized(made).map(syntax::uses).orElse(List.of(made)).stream()
                        .allMatch(use -> BodySyntax.position(syntax.results(method.method()), use) >= 0
                                || !isPassedOn(syntax, use));
    }

    /** Only in a full configuration class does Spring intercept the calls of a {@code @Bean} method. */
    private static boolean returnsBeanToCallers(Member method) {
        return !method.method().isFinal()
                && method.in().type().annotations().stream()
                        .anyMatch(each -> SpringTransactions.interceptsBeanMethods(
                                Names.simple(each.type()), each.values().keySet()));
    }

    private Stream<Mention> handedOut(String type) {
        return graph.withSubtypes(type)
                .flatMap(each -> module.withSupertypes(each).stream())
                .distinct()
                .flatMap(each -> module.type(each).stream())
                .flatMap(this::handedOutBy);
    }

    private Stream<Mention> handedOutBy(Known type) {
        return graph.members(type.file()).stream()
                .filter(member -> type.type().span().contains(member.method().span()))
                .flatMap(member -> {
                    BodySyntax syntax = graph.body(member).syntax();
                    return syntax.expressions().stream()
                            .filter(each -> Trees.isThis(each) && isPassedOn(syntax, each))
                            .filter(each -> each instanceof Expression.Select outer
                                    ? Trees.nameOf(outer.target())
                                            .equals(type.type().name())
                                    : member.in().isSame(type))
                            .map(each -> new Mention(member, each));
                });
    }

    /** A logger, a gauge and the source of an event do not give the object to code that would run a job on it. */
    public boolean isOnlyDescribed(TypedBody body, Expression object) {
        return body.syntax()
                .consumer(object)
                // A timer also runs what it measures.
                .filter(call -> !CallbackUse.of(body.owner(call), call.name()).isInPlace())
                .filter(call -> body.operations(call).contains(new Operation.Logs())
                        || module.hasSupertype(body.owner(call), SpringTransactions::onlyDescribesBean))
                .isPresent();
    }

    /** A call on the object itself, also by a method reference, is judged where it stands. */
    private static boolean isPassedOn(BodySyntax syntax, Expression object) {
        Object user = syntax.container(object).orElse(null);
        return syntax.consumer(object).isPresent()
                || !(user instanceof Expression.Call
                        || user instanceof Expression.Select
                        || user instanceof Expression.Reference
                        || user instanceof Expression.Operation
                        || user instanceof Statement.Run);
    }

    /** Returns the results of reflection that may be objects of a class. */
    public Stream<Mention> reflected(String type) {
        return graph.calling(SpringTransactions::returnsBareObject)
                .map(graph::body)
                .flatMap(body -> body.syntax().calls().stream()
                        .filter(call -> SpringTransactions.returnsBareObject(call.name())
                                && body.targets(call).isEmpty()
                                && !(body.types().isStatic(call)
                                        && call.arguments().isEmpty()))
                        .flatMap(call ->
                                body.syntax().initialized(call).map(body.syntax()::uses).orElse(List.of(call)).stream())
                        .map(use -> body.syntax()
                                .parent(use)
                                .filter(Expression.Cast.class::isInstance)
                                .orElse(use))
                        .filter(made -> graph.mayBe(body.type(made).name(), type))
                        .map(made -> new Mention(body.member(), made)));
    }
}
