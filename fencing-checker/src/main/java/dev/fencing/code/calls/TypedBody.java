package dev.fencing.code.calls;

import dev.fencing.code.library.Containers;
import dev.fencing.code.library.Operation;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Facts;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.types.BodyTypes;
import dev.fencing.code.types.Lambdas;
import dev.fencing.code.types.Repositories;
import dev.fencing.code.value.Callee;
import java.util.ArrayList;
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
    private final IdentityHashMap<Expression, List<Member>> targets = new IdentityHashMap<>();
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
        List<Member> known = targets.get(call);
        if (known == null) {
            known = withOtherReceivers(call, resolve(call))
                    .filter(target -> module.runTogether(member.in(), target.in()))
                    .toList();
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
            known = implementations(call)
                    .filter(fitsReceiver(receiver(call)))
                    .filter(each -> types.callees().fits(call, each))
                    .distinct()
                    .toList();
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

    private Predicate<Member> fitsReceiver(Expression receiver) {
        List<Optional<String>> created =
                syntax.sources().ends(receiver).stream().map(this::createdClass).toList();
        // The class is known exactly, as in: final Port dry = new DryRun().
        if (!created.isEmpty() && !created.contains(Optional.<String>empty())) {
            return method ->
                    created.stream().anyMatch(each -> module.isSubtype(each.orElseThrow(), method.className()));
        }
        return fitsTypeArguments(receiver);
    }

    /** Selects the methods that the type arguments of a receiver do not rule out. */
    public Predicate<Member> fitsTypeArguments(Expression receiver) {
        // The inferred type of "flag ? print : clear" is only that of its first branch.
        if (type(receiver).arguments().isEmpty() || types.alternatives(receiver).count() > 1) {
            return method -> true;
        }
        return method -> !new ReceiverTypes(graph).hasOtherArguments(type(receiver), method.className());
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

    private Stream<Member> implementations(Expression.Call call) {
        String owner = owner(call);
        List<Member> found = new ArrayList<>(targets(call));
        for (Known in : isVirtual(call) ? module.implementations().subclasses(owner) : List.<Known>of()) {
            // The targets already have the overrides in the named subclasses of the application's types.
            if (!graph.isApplication(owner)
                    || module.type(in.type().qualifiedName()).isEmpty()) {
                in.methods()
                        .filter(each -> each.method().name().equals(call.name()) && module.runTogether(member.in(), in))
                        .forEach(found::add);
            }
        }
        if (stored(StaticType.of(owner)).isEmpty()) {
            targets(call).stream()
                    .flatMap(graph::compiledImplementations)
                    .filter(each -> module.isSubtype(each.className(), owner))
                    .forEach(found::add);
        }
        return found.stream();
    }

    public boolean callsRuntime() {
        return syntax.calls().stream().anyMatch(call -> owner(call).startsWith("dev.fencing.runtime."));
    }

    /** Returns the targets of a call that have code. */
    public List<Member> targetsWithBody(Expression.Call call) {
        return targets(call).stream().filter(Member::hasBody).toList();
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
        return targets(call).stream().anyMatch(Member::hasBody)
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
    private Stream<Member> withOtherReceivers(Expression.Call call, List<Member> found) {
        List<StaticType> others = found.isEmpty() ? List.of() : types.otherTypes(receiver(call));
        return others.isEmpty()
                ? found.stream()
                : Stream.concat(
                                found.stream(),
                                others.stream()
                                        .map(StaticType::name)
                                        .flatMap(type ->
                                                dispatch(call, call.name(), type, graph.withSubtypes(type)).stream()))
                        .distinct();
    }

    private List<Member> resolve(Expression.Call call) {
        if (call.name().equals("this") || call.name().equals("super")) {
            String type = type(new Expression.Name(call.span(), call.name(), Facts.NONE))
                    .name();
            return dispatch(call, BodySyntax.CONSTRUCTOR, type, Stream.of(type));
        }
        boolean virtual = isVirtual(call);
        for (String owner : types.possibleOwners(call)) {
            List<Member> found = dispatch(
                    call,
                    call.name(),
                    owner,
                    Stream.concat(Stream.of(owner), virtual ? graph.subtypes(owner) : Stream.empty()));
            if (!found.isEmpty() && stored(StaticType.of(owner)).isPresent()) {
                // The class that implements a fragment of a repository does not implement the repository.
                return Stream.concat(
                                found.stream(),
                                dispatch(
                                        call,
                                        call.name(),
                                        owner,
                                        graph.subtypes(found.get(0).className())
                                                .filter(type -> stored(StaticType.of(type))
                                                        .isEmpty()))
                                        .stream())
                        .distinct()
                        .toList();
            } else if (!found.isEmpty()) {
                // A fluent getter and setter share their name.
                List<Member> getters = found.stream()
                        .filter(each -> each.method().parameters().isEmpty()
                                && !each.method().isVoid())
                        .toList();
                return syntax.isReference(call)
                                && types.isStatic(call)
                                && !types.passesValue(call)
                                && !getters.isEmpty()
                        ? getters
                        : found;
            }
        }
        return List.of();
    }

    /** Returns the methods that a call on the type {@code owner} runs in the objects of some classes. */
    private List<Member> dispatch(Expression.Call call, String name, String owner, Stream<String> classes) {
        List<String> having =
                classes.filter(type -> !graph.inherited(type, name).isEmpty()).toList();
        if (having.isEmpty()) {
            return List.of();
        }
        List<Callee> declared = types.callees().candidates(call, owner, name);
        // The declaration may be in a class that is missing.
        return having.stream()
                .flatMap(type -> (declared.isEmpty() ? types.callees().candidates(call, type, name) : declared)
                        .stream().flatMap(each -> graph.selected(type, each).stream()))
                .distinct()
                .toList();
    }

    private boolean isVirtual(Expression.Call call) {
        return !call.name().equals(BodySyntax.CONSTRUCTOR)
                && !(receiver(call) instanceof Expression.Name name
                        && name.name().equals("super"));
    }
}
