package dev.fencing.java.program.calls;

import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.DispatchTables.Classes;
import dev.fencing.java.program.calls.DispatchTables.Selector;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.CompilerFacts;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Trees;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the methods of the application, overrides included, to which the calls of a member dispatch. */
public final class TypedBody {

    /** The position of the receiver among the operands of a call. */
    public static final int RECEIVER = -1;

    private final CallGraph graph;
    private final ProgramIndex module;
    private final Member member;
    private final BodySyntax syntax;
    private final BodyTypes types;
    private final IdentityHashMap<Expression, CallTargets> targets = new IdentityHashMap<>();
    private final IdentityHashMap<Expression, List<Member>> reached = new IdentityHashMap<>();
    private final IdentityHashMap<Expression, Optional<KnownField>> fields = new IdentityHashMap<>();

    TypedBody(CallGraph graph, Member member) {
        this.graph = graph;
        this.module = graph.module();
        this.member = member;
        this.types = BodyTypes.in(module, member);
        this.syntax = types.syntax();
    }

    public Member member() {
        return member;
    }

    public BodySyntax syntax() {
        return syntax;
    }

    public BodyTypes types() {
        return types;
    }

    public StaticType type(Expression expression) {
        return types.type(expression);
    }

    public StaticType typeOf(Parameter parameter) {
        return types.type(syntax.declaredBy(parameter));
    }

    public Expression receiver(Expression access) {
        return types.receiver(access);
    }

    public String owner(Expression.Call call) {
        return types.callees().receiverType(call);
    }

    /** Returns what a call passes for a parameter, or for {@link #RECEIVER}. A method reference passes its input. */
    public List<Expression> operands(Expression.Call call, int position, boolean varargs) {
        List<Expression> arguments = call.arguments();
        if (position == RECEIVER) {
            return call.name().equals(BodySyntax.CONSTRUCTOR)
                    ? List.of(call)
                    : types.named(receiver(call)).isEmpty()
                            ? List.of(receiver(call))
                            : syntax.isReference(call) ? arguments : List.of();
        }
        return syntax.isReference(call)
                ? arguments
                : arguments.stream()
                        .skip(position)
                        .limit(varargs ? arguments.size() : 1)
                        .toList();
    }

    public List<Operation> operations(Expression.Call call) {
        return types.callees().operations(call);
    }

    /** Returns the methods of the application that a call may reach: its declaration, then the overrides. */
    public List<Member> targets(Expression.Call call) {
        CallTargets known = targets.get(call);
        if (known == null) {
            known = graph.dispatch().runningWith(member.in(), withOtherReceivers(call, resolve(call)));
            targets.put(call, known);
        }
        return known;
    }

    /**
     * Returns every method of the application that a call may run. Beside its {@linkplain #targets targets}, those are
     * the overrides in local and compiled classes, and the implementations of a library's interface. One is left out if
     * the arguments or the receiver do not fit it.
     */
    public List<Member> reached(Expression.Call call) {
        List<Member> known = reached.get(call);
        if (known == null) {
            CallTargets all = graph.dispatch()
                    .withImplementations(member.in(), selector(call, owner(call)), CallTargets.of(targets(call)));
            known = graph.dispatch().fitting(fittingReceiver(all, receiver(call)), types.callees(), call);
            reached.put(call, known);
        }
        return known;
    }

    /** Whether a call may run a lambda, or a method with a body that is not wanted. */
    public boolean mayRunOther(Expression.Call call, Predicate<Member> wanted) {
        return reached(call).stream().anyMatch(each -> each.hasBody() && !wanted.test(each))
                || (graph.isApplication(owner(call))
                        && !Lambdas.of(module).implementing(owner(call)).isEmpty());
    }

    private CallTargets fittingReceiver(CallTargets methods, Expression receiver) {
        List<Optional<String>> created =
                syntax.sources().ends(receiver).stream().map(this::createdClass).toList();
        // The class is known exactly, as in: final Port dry = new DryRun().
        if (!created.isEmpty() && !created.contains(Optional.<String>empty())) {
            return methods.filter(method ->
                    created.stream().anyMatch(each -> module.isSubtype(each.orElseThrow(), method.className())));
        }
        StaticType type = selectingType(receiver);
        return type.arguments().isEmpty()
                ? methods
                : graph.dispatch().candidates(methods, type).filter(fitsTypeArguments(receiver));
    }

    /** Selects the methods that the type arguments of a receiver do not rule out. */
    public Predicate<Member> fitsTypeArguments(Expression receiver) {
        StaticType type = selectingType(receiver);
        return method -> !new ReceiverTypes(graph).hasOtherArguments(type, method.className());
    }

    /** Returns the type of a receiver if its type arguments can rule out a method, and otherwise one that has none. */
    public StaticType selectingType(Expression receiver) {
        StaticType type = type(receiver);
        // The inferred type of "flag ? print : clear" is only that of its first branch.
        return type.guessed()
                        || type.arguments().isEmpty()
                        || types.alternatives(receiver).count() > 1
                ? StaticType.ANY
                : type;
    }

    private Optional<String> createdClass(Expression value) {
        Expression object = types.ownField(value)
                .filter(each -> each.field().isFinal() && each.in().isSame(member.in()))
                .flatMap(each -> each.field().initializer())
                .orElse(value);
        if (!(object instanceof Expression.New created) || created.body().isPresent()) {
            return Optional.empty();
        }
        String type = module.qualified(created.type(), member.in());
        return module.type(type).isPresent() && syntax.localType(created.type()).isEmpty()
                ? Optional.of(type)
                : Optional.empty();
    }

    public boolean callsRuntime() {
        return syntax.calls().stream().anyMatch(call -> owner(call).startsWith("dev.fencing.runtime."));
    }

    /** Returns the targets of a call that have code. */
    public List<Member> targetsWithBody(Expression.Call call) {
        return CallTargets.of(targets(call)).withBody();
    }

    /** Returns the collection or stream whose elements a callback receives in the parameter of this name. */
    public Optional<Expression> containerOfInput(Expression name) {
        return syntax.inputOf(name)
                .flatMap(syntax::consumer)
                // A callback that is put into a container is one of its elements.
                .filter(call -> !Containers.takesElement(call.name()))
                .map(this::receiver)
                .filter(receiver -> type(receiver).isContainer());
    }

    /** Returns the field of the application that a name, a field access or a generated accessor refers to. */
    public Optional<KnownField> field(Expression access) {
        return fields.computeIfAbsent(access, this::findField);
    }

    /** Returns the field behind a generated accessor, or the one that the only target of a call returns. */
    public Optional<KnownField> returnedField(Expression.Call call) {
        List<Member> getters = targets(call);
        return field(call)
                .or(() -> getters.size() == 1
                        ? Trees.onlyResult(getters.get(0).method())
                                .flatMap(graph.body(getters.get(0)).types()::ownField)
                        : Optional.empty());
    }

    private Optional<KnownField> findField(Expression access) {
        Stream<String> owners = types.possibleOwners(access).stream().filter(graph::isApplication);
        if (!(access instanceof Expression.Call call)) {
            return types.property(access, owners);
        }
        return !targetsWithBody(call).isEmpty()
                ? Optional.empty()
                : types.property(call, owners.flatMap(graph::withSubtypes));
    }

    /** Returns the operand that a call such as {@code save(row)} or {@code row.persist()} writes. */
    public Optional<Expression> savedObject(Expression.Call call) {
        int position = operations(call).stream()
                .flatMap(each ->
                        each instanceof Operation.WritesEntity writes ? Stream.of(writes.entity()) : Stream.empty())
                .filter(each -> each < call.arguments().size()
                        && !Names.isTextType(type(call.arguments().get(each)).name()))
                .findFirst()
                .orElse(0);
        return call.arguments().isEmpty()
                ? operands(call, RECEIVER, false).stream().findFirst()
                : Optional.of(call.arguments().get(position));
    }

    /** Returns the entity type of a repository. */
    public Optional<StaticType> stored(StaticType repository) {
        return new Repositories(module).entity(repository);
    }

    /** Adds the targets for the other classes of a receiver such as {@code flag ? dryRun : cleaner}. */
    private CallTargets withOtherReceivers(Expression.Call call, CallTargets found) {
        List<StaticType> others = found.isEmpty() ? List.of() : types.otherTypes(receiver(call));
        CallTargets all = found;
        for (StaticType other : others) {
            all = union(all, dispatch(call, other.name(), new Selector(other.name(), Classes.ALL, call.name())));
        }
        return all;
    }

    private CallTargets resolve(Expression.Call call) {
        if (call.name().equals("this") || call.name().equals("super")) {
            String type = type(new Expression.Name(call.span(), call.name(), CompilerFacts.NONE))
                    .name();
            return dispatch(call, type, new Selector(type, Classes.EXACT, BodySyntax.CONSTRUCTOR));
        }
        for (String owner : types.possibleOwners(call)) {
            CallTargets found = dispatch(call, owner, selector(call, owner));
            if (found.isEmpty()) {
                continue;
            } else if (stored(StaticType.of(owner)).isPresent()) {
                // The class that implements a fragment of a repository does not implement the repository.
                String fragment = found.get(0).className();
                return union(found, dispatch(call, owner, new Selector(fragment, Classes.FRAGMENTS, call.name())));
            } else if (syntax.isReference(call) && types.isStatic(call) && !types.passesValue(call)) {
                // A fluent getter and setter share their name.
                CallTargets getters = found.filter(each ->
                        each.method().parameters().isEmpty() && !each.method().isVoid());
                return getters.isEmpty() ? found : getters;
            }
            return found;
        }
        return CallTargets.NONE;
    }

    private CallTargets dispatch(Expression.Call call, String owner, Selector selector) {
        return graph.dispatch()
                .select(selector, owner, type -> types.callees().candidates(call, type, selector.name()));
    }

    private Selector selector(Expression.Call call, String owner) {
        return new Selector(owner, isVirtual(call) ? Classes.ALL : Classes.EXACT, call.name());
    }

    private static CallTargets union(CallTargets one, CallTargets other) {
        return CallTargets.of(
                Stream.concat(one.stream(), other.stream()).distinct().toList());
    }

    private boolean isVirtual(Expression.Call call) {
        return !call.name().equals(BodySyntax.CONSTRUCTOR)
                && !(receiver(call) instanceof Expression.Name name
                        && name.name().equals("super"));
    }
}
