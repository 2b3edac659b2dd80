package dev.fencing.java.program.types;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.NonSqlMethods;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.mapping.StoredRecords;
import dev.fencing.java.program.resolve.Delegates;
import dev.fencing.java.program.resolve.Generics;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.MethodLookup;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.resolve.TypeScope;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.CompilerFacts;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Resolves the method that a call names, and what the library tables say about it. */
public final class CalleeResolver {

    private final BodyTypes types;
    private final ProgramIndex module;
    private final IdentityHashMap<Expression, Optional<Callee>> resolved = new IdentityHashMap<>();

    private final IdentityHashMap<Expression, List<Operation>> operations = new IdentityHashMap<>();

    CalleeResolver(BodyTypes types) {
        this.types = types;
        this.module = types.module;
    }

    /** Returns the declaration behind a call, method reference or object creation. */
    public Optional<Callee> of(Expression expression) {
        Expression.Call call = types.syntax().asCall(expression);
        Optional<Callee> known = resolved.get(call);
        if (known == null) {
            known = in(call, call.facts().owner().map(List::of).orElseGet(() -> types.owners(call)));
            resolved.put(call, known);
        }
        return known;
    }

    /** Whether the callee is known and passes a test. */
    public boolean calls(Expression call, Predicate<Callee> wanted) {
        return of(call).filter(wanted).isPresent();
    }

    /** Returns the constructor that {@code super(…)} or {@code this(…)} calls. */
    public Optional<Callee> constructor(Expression.Call call) {
        Expression target = new Expression.Name(call.span(), call.name(), CompilerFacts.NONE);
        return Trees.isItself(target)
                ? best(call, types.type(target).name(), BodySyntax.CONSTRUCTOR)
                : Optional.empty();
    }

    Optional<Callee> in(Expression.Call call, List<String> owners) {
        for (String owner : owners) {
            Optional<Callee> found = best(call, owner, call.name());
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the other overloads that fit a call as well as its callee does, because the type of an argument is
     * unknown.
     */
    public Stream<Callee> ambiguousOverloads(Expression.Call call, Callee callee) {
        return candidates(call, callee.owner(), callee.name()).stream()
                .filter(each -> each.owner().equals(callee.owner())
                        && each.parameters() == callee.parameters()
                        && !each.equals(callee));
    }

    /** Returns the callee, unless the call may as well name another overload. */
    public Optional<Callee> unambiguous(Expression.Call call) {
        return of(call).filter(
                        callee -> ambiguousOverloads(call, callee).findAny().isEmpty());
    }

    /**
     * If no overload fits, the call is one of a library's inherited method, or else the code is incomplete, and the
     * nearest overload says more than none.
     */
    private Optional<Callee> best(Expression.Call call, String owner, String name) {
        List<Callee> all = named(call, owner, name);
        boolean inheritsSink = !all.isEmpty()
                && module.type(all.get(0).owner()).isPresent()
                && listed(owner, name).stream().anyMatch(Operation::isSink);
        return MethodLookup.first(all.size() < 2 && !inheritsSink ? all : candidates(call, owner, name))
                .or(() -> inheritsSink ? Optional.empty() : MethodLookup.first(all));
    }

    /** Whether the types leave open that a call names a library's inherited overload, and not the application's own. */
    public boolean mayBeInherited(Expression.Call call) {
        if (call.facts().owner().isPresent()
                || !hasSource(call)
                || operations(call).stream().noneMatch(Operation::isSink)) {
            return false;
        }
        Callee own = of(call).orElseThrow();
        String type = receiverType(call);
        boolean hasRival = isComplete(type)
                ? candidates(call, type, call.name()).stream()
                        .anyMatch(other -> module.type(other.owner()).isEmpty()
                                && module.methods()
                                        .signature(own)
                                        .filter(each -> module.methods().overrides(each, other, type))
                                        .isEmpty())
                : LibraryTypes.isUsualWrite(call.name());
        return hasRival && new Overloads(types).isDoubtful(call, own);
    }

    /** Whether all supertypes of a type are among the sources or on the class path. */
    boolean isComplete(String type) {
        return module.withSupertypes(type).stream().allMatch(module::exists);
    }

    /** Returns every method of a type, declared or inherited, that a call may name. The most likely comes first. */
    public List<Callee> candidates(Expression.Call call, String owner, String name) {
        List<Callee> visible =
                named(call, owner, name).stream().filter(this::isVisible).toList();
        if (visible.isEmpty() || types.syntax().isReference(call)) {
            return visible;
        }
        List<Callee> fitting = new Overloads(types).of(call, visible);
        // If javac has resolved the call to a class, a method of that class fits, even if an erased type does not show
        // it.
        return !fitting.isEmpty()
                ? fitting
                : visible.stream()
                        .filter(each -> call.facts().owner().equals(Optional.of(each.owner())))
                        .toList();
    }

    /** Whether the types of a call's arguments permit it to run a method. */
    public boolean fits(Expression.Call call, Member method) {
        return types.syntax().isReference(call)
                || (MethodLookup.takes(method.method(), call.arguments().size())
                        && !new Overloads(types)
                                .of(call, List.of(module.methods().callee(method)))
                                .isEmpty());
    }

    /** Returns all that {@link #fits} reads of a call: the types of its arguments, unless it is a method reference. */
    public Optional<List<StaticType>> fittedArguments(Expression.Call call) {
        return types.syntax().isReference(call) ? Optional.empty() : Optional.of(new Overloads(types).arguments(call));
    }

    private boolean isVisible(Callee callee) {
        return !module.methods().isPrivate(callee)
                || module.type(callee.owner())
                        .filter(in -> in.file()
                                .path()
                                .equals(types.member().in().file().path()))
                        .isPresent();
    }

    private List<Callee> named(Expression.Call call, String owner, String name) {
        List<String> hierarchy = name.equals(BodySyntax.CONSTRUCTOR)
                ? module.withSupertypes(owner)
                : Delegates.of(module).withSupertypes(owner);
        List<Callee> all = types.syntax().isReference(call)
                ? module.methods().named(hierarchy, name)
                : module.methods().named(hierarchy, name, call.arguments().size());
        // Constructors are not inherited, but an implicit one runs that of its superclass.
        return name.equals(BodySyntax.CONSTRUCTOR)
                ? all.stream()
                        .filter(each -> each.owner().equals(all.get(0).owner()))
                        .toList()
                : all;
    }

    /**
     * Returns a type from the declaration of a method, with the variables that the receiver and the arguments bind
     * filled in.
     */
    StaticType specialize(StaticType type, Member target, Expression.Call call, boolean withCallbacks) {
        Map<String, StaticType> bindings = types.generics.bindings(types.type(types.receiver(call)), target.in());
        for (int i = 0;
                i < call.arguments().size() && !target.method().variables().isEmpty();
                i++) {
            Expression argument = call.arguments().get(i);
            Generics.infer(parameter(target, i), types.type(argument), bindings);
            if (withCallbacks
                    && !Callbacks.returnsNothing(parameter(target, i).name())
                    && !parameter(target, i).name().endsWith("Predicate")
                    && !parameter(target, i).name().endsWith("Comparator")) {
                Generics.infer(parameter(target, i).element(), new LambdaParameters(types).result(argument), bindings);
            }
        }
        return types.generics.substitute(type, bindings);
    }

    /** Returns the declared type of the parameter that takes an argument. */
    public StaticType parameter(Member target, int position) {
        return target.method().parameters().stream()
                .limit(position + 1L)
                .reduce((earlier, later) -> later)
                .map(each -> new TypeScope(module, target).resolve(each))
                .orElse(StaticType.FOREIGN);
    }

    /** Whether the method has source code, which takes precedence over a library model. */
    public boolean hasSource(Expression.Call call) {
        return of(call).flatMap(found -> module.type(found.owner())).isPresent();
    }

    /** Whether the sources have a body for a call. That body then decides what the call does, and not its name. */
    public boolean hasBody(Expression call) {
        return calls(call, callee -> !module.methods().namedBodies(callee).isEmpty());
    }

    /** Returns the declaration of a callee, if the sources have it with a body. */
    public static Optional<Member> withBody(ProgramIndex module, Callee callee) {
        return module.methods()
                .withBody(callee)
                .map(method -> new Member(module.type(callee.owner()).orElseThrow(), method));
    }

    /** Returns the type that declares the method, the receiver's type, or the class of a static import. */
    public Optional<String> owner(Expression.Call call) {
        return call.facts()
                .owner()
                .or(() -> call.receiver().isPresent()
                        ? types.ofReceiver(call.receiver().get())
                        : imported(call, false));
    }

    /** Like {@link #owner}, but an unqualified call is made on the enclosing class. */
    public Optional<String> ownerOrSelf(Expression.Call call) {
        return owner(call)
                .or(() -> call.receiver().isEmpty() ? Optional.of(types.member().className()) : Optional.empty());
    }

    /** Returns the type of a call's receiver, or the class from which a static import takes its method. */
    public StaticType calledOn(Expression.Call call) {
        return imported(call, false).map(StaticType::of).orElseGet(() -> types.type(types.receiver(call)));
    }

    /** Returns the name of the type on which a method is called, even if that is a guess. */
    public String receiverType(Expression.Call call) {
        Optional<String> imported = imported(call, true);
        return imported.isPresent()
                ? imported.get()
                : types.type(types.receiver(call)).name();
    }

    /**
     * Returns the class from which a static import takes a method. A method of an enclosing class hides all imports.
     */
    public Optional<String> imported(Expression.Call call, boolean guess) {
        Known in = types.member().in();
        if (call.receiver().isPresent()
                || module.names(in.file()).staticOwners(call.name()).isEmpty()
                || Trees.isItself(new Expression.Name(call.span(), call.name(), CompilerFacts.NONE))) {
            return Optional.empty();
        }
        boolean isOwn = module.withEnclosing(in).stream()
                .map(each -> each.type().qualifiedName())
                .anyMatch(type -> !named(call, type, call.name()).isEmpty()
                        || (call.facts().owner().isEmpty() && isInherited(type, call.name())));
        return isOwn
                ? Optional.empty()
                : module.methods()
                        .imported(in.file(), call.name(), call.arguments().size(), guess);
    }

    private boolean isInherited(String type, String name) {
        return !isComplete(type)
                && LibraryTypes.isUsualWrite(name)
                && !listed(type, name).isEmpty();
    }

    /** Whether a call only logs or records a metric, also as a later step of a chain whose types are unknown. */
    public boolean logs(Expression.Call call) {
        Expression.Call step = call;
        while (!logsItself(step)) {
            if (owner(step).isPresent() || !(step.receiver().orElse(null) instanceof Expression.Call before)) {
                return false;
            }
            Budget.visit(1);
            step = before;
        }
        return true;
    }

    /** A logger is known by its type or its usual name. That name does not count for a method that does more. */
    public boolean logsItself(Expression.Call call) {
        return (call.receiver().orElse(null) instanceof Expression.Name name
                        && NonSqlMethods.isLoggerCall(name.name(), call.name())
                        && !types.syntax().isReference(call)
                        && !calls(call, this::doesMoreThanLog))
                || operations(call).contains(new Operation.Logs());
    }

    private boolean doesMoreThanLog(Callee method) {
        boolean givesValue = !method.isVoid()
                && !method.result().equals(method.owner())
                && module.type(method.owner()).isPresent();
        return givesValue || !method.epochs().isEmpty() || new MethodsLeadingToSql(module).reachesStatement(method);
    }

    /** Returns what the library tables list for a call, method reference or object creation. */
    public List<Operation> operations(Expression expression) {
        Expression.Call call = types.syntax().asCall(expression);
        List<Operation> known = operations.get(call);
        if (known == null) {
            known = lookUp(call);
            operations.put(call, known);
        }
        return known;
    }

    /** The same while types are being inferred, when the answer may still change. */
    List<Operation> lookUp(Expression.Call call) {
        List<Operation> found = ofAnyStore(call);
        // The repository of a search index inherits the same save() as that of a table.
        return (found.contains(new Operation.WritesOwn()) || found.contains(new Operation.MayWrite()))
                        && new Repositories(module).isOfOtherStore(receiverType(call))
                        && types.alternatives(types.receiver(call))
                                .allMatch(each -> new Repositories(module)
                                        .isOfOtherStore(
                                                types.type(each).content().name()))
                ? List.of()
                : found;
    }

    private List<Operation> ofAnyStore(Expression.Call call) {
        String owner = ownerOrSelf(call).orElse("");
        List<Operation> found = listed(owner, call.name());
        if (!found.isEmpty()) {
            return found;
        }
        List<Operation> guessed =
                owner.isEmpty() || owner.equals(Names.OBJECT) ? new UntypedCalls(types).operations(call) : List.of();
        if (!guessed.isEmpty()) {
            return guessed;
        }
        // No other library has a method such as deleteRow() without arguments.
        boolean mayBeRows = owner.isEmpty() && call.arguments().isEmpty();
        List<Operation> unlisted = new UnlistedMethods(types).operations(call, owner);
        return !unlisted.isEmpty()
                ? unlisted
                : StoredRecords.base(owner, module)
                        .or(() -> new Repositories(module).base(owner))
                        .or(() -> mayBeRows ? Optional.of(LibraryTypes.RESULT_SET) : Optional.empty())
                        .map(base -> Libraries.ALL.operations(base, call.name()))
                        .orElse(List.of());
    }

    private List<Operation> listed(String owner, String name) {
        for (String type : Delegates.of(module).withSupertypes(owner)) {
            List<Operation> found = Libraries.ALL.operations(type, name);
            if (!found.isEmpty()) {
                return found;
            }
        }
        return List.of();
    }

    public boolean isKnown(String type) {
        return module.type(type).isPresent()
                || Libraries.ALL.knows(type)
                || module.classPath().exists(type);
    }
}
