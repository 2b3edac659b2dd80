package dev.fencing.java.program.types;

import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Generics;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.scope.ValueSources;
import dev.fencing.java.syntax.tree.CompilerFacts;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Resolves the types, fields and calls of one member for every analysis. It prefers the compiler's types, then
 * declarations, then naming conventions.
 */
public final class BodyTypes {

    private record Cache(IdentityHashMap<Object, BodyTypes> bodies) {}

    final ProgramIndex module;
    final Generics generics;
    private final Member member;
    private final BodySyntax syntax;
    private final Expression self;
    private final TypeInference inference;
    private final CalleeResolver callees;

    /** Creates a resolver that is not cached. */
    public BodyTypes(ProgramIndex module, Member member) {
        this.module = module;
        this.generics = new Generics(module);
        this.member = member;
        this.syntax = new BodySyntax(List.of(member.method()), this::computesResult);
        this.self = new Expression.Name(member.method().span(), "this", CompilerFacts.NONE);
        this.inference = new TypeInference(this);
        this.callees = new CalleeResolver(this);
    }

    public static BodyTypes in(ProgramIndex module, Member member) {
        return in(module, member.in(), Optional.of(member.method()));
    }

    /** Returns the resolver for a method, or else for the initializers of a type. */
    public static BodyTypes in(ProgramIndex module, Known in, Optional<Method> method) {
        return module.shared(Cache.class, "", () -> new Cache(new IdentityHashMap<>()))
                .bodies()
                .computeIfAbsent(
                        method.isPresent() ? method.get() : in.type(),
                        key -> new BodyTypes(
                                module, method.isPresent() ? new Member(in, method.get()) : Member.initializers(in)));
    }

    public Member member() {
        return member;
    }

    public BodySyntax syntax() {
        return syntax;
    }

    /** Returns the receiver of the calls and field accesses that name none. */
    public Expression self() {
        return self;
    }

    public CalleeResolver callees() {
        return callees;
    }

    /** Returns the type of a value, or the type that an expression names. */
    public StaticType type(Expression expression) {
        return inference.of(expression);
    }

    public StaticType type(LocalVariable variable) {
        return inference.of(variable);
    }

    /** Returns the name of a value's type. */
    public Optional<String> of(Expression value) {
        if (value.facts().type().isPresent() || named(value).isPresent()) {
            return value.facts().type();
        }
        Optional<String> name = name(type(value));
        return value instanceof Expression.Call ? name.filter(type -> !type.equals(Names.OBJECT)) : name;
    }

    public Optional<String> of(LocalVariable variable) {
        return name(type(variable));
    }

    /** Whether the type of a value is known and passes a test. */
    public boolean hasType(Expression value, Predicate<String> wanted) {
        return of(value).filter(wanted).isPresent();
    }

    /** A guess counts only where it leads to more code that may write. */
    private Optional<String> name(StaticType type) {
        String name = type.name();
        boolean counts = type.isKnown()
                && (!type.guessed() || module.type(name).isPresent() || new Repositories(module).isWriter(name));
        return counts ? Optional.of(name) : Optional.empty();
    }

    /**
     * Returns the expressions of which a value, or each of its elements, is one: the branches of a conditional, or the
     * contents of {@code List.of(a, b)}. Their types say more than the one type that they share.
     */
    public Stream<Expression> alternatives(Expression value) {
        List<Expression> found = ValueSources.ends(value, this::choices);
        return found.size() > 1 ? found.stream().filter(each -> !Trees.isLiteral(each, "null")) : Stream.of(value);
    }

    /** Inference takes the type of the first alternative. Returns the classes of the others that it does not cover. */
    public List<StaticType> otherTypes(Expression value) {
        if (!Trees.nameOf(value).isEmpty()
                && syntax.variable(value).filter(LocalVariable::isInferred).isEmpty()) {
            return List.of();
        }
        String inferred = type(value).content().name();
        return alternatives(value)
                .map(each -> type(each).content())
                .filter(each -> each.isKnown() && !each.isAny() && !module.isSubtype(each.name(), inferred))
                .distinct()
                .toList();
    }

    private List<Expression> choices(Expression value) {
        List<Expression> erased = member().in().file().isKotlin() ? new ErasedLocals(this).sources(value) : List.of();
        if (!erased.isEmpty()) {
            return erased;
        } else if (value instanceof Expression.Element element) {
            return List.of(element.array());
        } else if (!(value instanceof Expression.Cast)
                && !syntax.sources().operands(value).isEmpty()) {
            // The type of a cast says more than that of its operand.
            return syntax.sources().operands(value);
        } else if (value instanceof Expression.Call call) {
            return !Containers.isContainer(callees.receiverType(call))
                    ? List.of()
                    : isStatic(call)
                            ? Containers.stores(call.name()) ? call.arguments() : List.of()
                            : call.name().equals("get")
                                            || (call.arguments().isEmpty()
                                                    && Callbacks.flow(call.name()) != Callbacks.Flow.MEASURE)
                                            || call.name().equals("filter")
                                    ? List.of(receiver(call))
                                    : List.of();
        }
        return syntax
                .initialValue(value)
                .or(() -> syntax.inputOf(value)
                        .flatMap(syntax::consumer)
                        .flatMap(Expression.Call::receiver)
                        .filter(each -> type(each).isContainer()))
                .stream()
                .toList();
    }

    /** Returns the known type arguments of a collection, optional or query. */
    public List<String> elements(Expression container) {
        return type(container).arguments().stream()
                .filter(StaticType::isKnown)
                .map(StaticType::name)
                .toList();
    }

    /** Returns {@code T} for each expression of type {@code Class<T>}. */
    public List<StaticType> classes(List<Expression> expressions) {
        return expressions.stream()
                .map(this::type)
                .filter(type -> type.name().equals("java.lang.Class"))
                .flatMap(type -> type.arguments().stream())
                .toList();
    }

    /**
     * Returns the type that an expression names, if it is not a value. Its place and the declarations decide that. The
     * letter case counts only for a name that nothing declares.
     */
    public Optional<String> named(Expression expression) {
        String name = Names.simple(Trees.nameOf(expression));
        if (name.isEmpty() || !module.mayNameType(name) || !syntax.isQualifier(expression)) {
            return Optional.empty();
        } else if (syntax.container(expression).flatMap(syntax::container).orElse(null)
                        instanceof Expression.New created
                && created.outer().isPresent()
                && created.span().equals(expression.span())) {
            return module.withSupertypes(type(created.outer().get()).name()).stream()
                    .map(outer -> outer + "." + name)
                    .filter(callees::isKnown)
                    .findFirst();
        }
        Deque<String> path = new ArrayDeque<>();
        Expression first = expression;
        for (; first instanceof Expression.Select select; first = select.target()) {
            path.push(select.name());
        }
        if (!(first instanceof Expression.Name start)
                || syntax.variable(first).isPresent()
                || field(first).isPresent()) {
            return Optional.empty();
        }
        String written = start.name();
        for (String next : path) {
            if (module.mayNameType(Names.simple(written))
                    && module.fieldSignature(module.qualified(written, member.in()), next)
                            .isPresent()) {
                return Optional.empty();
            }
            written += "." + next;
        }
        String type = module.qualified(written, member.in());
        boolean looksLikeValue = !Character.isUpperCase(name.charAt(0))
                || (name.length() > 1
                        && name.equals(name.toUpperCase(Locale.ROOT))
                        && (!path.isEmpty()
                                || !type.contains(".")
                                || module.names(member.in().file())
                                        .staticOwners(name)
                                        .contains(Names.parent(type))));
        return Optional.of(type)
                .filter(any -> !looksLikeValue || module.type(type).isPresent() || Libraries.ALL.knows(type));
    }

    /** Returns the type in which the members of a value or of a type name are looked up. */
    public Optional<String> ofReceiver(Expression receiver) {
        return named(receiver).or(() -> of(receiver));
    }

    /** Returns the object whose method or field an expression uses, or the name of its class. */
    public Expression receiver(Expression access) {
        return access instanceof Expression.Call call
                ? call.receiver().orElse(self)
                : access instanceof Expression.Select select ? select.target() : self;
    }

    /** Whether a call has no receiver, or a class as its receiver. */
    public boolean isStatic(Expression.Call call) {
        return call.receiver().filter(each -> named(each).isEmpty()).isEmpty();
    }

    /** Returns the types in which the method or field that an expression uses is looked up, in order. */
    public List<String> owners(Expression access) {
        String name = access instanceof Expression.Call call ? call.name() : Trees.nameOf(access);
        if (name.isEmpty() || syntax.variable(access).isPresent()) {
            return List.of();
        } else if (!(receiver(access) instanceof Expression.Name receiver && Trees.isThis(receiver))) {
            return ofReceiver(receiver(access)).map(List::of).orElse(List.of());
        }
        List<String> owners = new ArrayList<>();
        module.withEnclosing(member.in()).forEach(each -> owners.add(each.type().qualifiedName()));
        owners.addAll(module.names(member.in().file()).staticOwners(name));
        return owners;
    }

    /** Like {@link #owners}, but a receiver of unknown type may be any entity that the file names. */
    public List<String> possibleOwners(Expression access) {
        StaticType type = type(receiver(access));
        if (type.isAny()) {
            return Entities.of(module).namedIn(member.in().file());
        }
        return Trees.isThis(receiver(access)) ? owners(access) : List.of(type.name());
    }

    /** Returns the field among the sources that a name or field access reads. */
    public Optional<KnownField> field(Expression access) {
        for (String owner : access instanceof Expression.Call ? List.<String>of() : owners(access)) {
            Optional<KnownField> found = module.field(owner, Trees.nameOf(access));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** Returns the field in {@code name} or {@code this.name}. */
    public Optional<KnownField> ownField(Expression access) {
        return Trees.isThis(receiver(access)) ? field(access) : Optional.empty();
    }

    /** Like {@link #ownField}, also through a simple getter or a call such as {@code requireNonNull}. */
    public Optional<KnownField> fieldBehind(Expression value) {
        List<Expression> same = syntax.sources().operands(value);
        if (same.size() == 1) {
            return fieldBehind(same.get(0));
        }
        return !(value instanceof Expression.Call call)
                ? ownField(value)
                : !call.arguments().isEmpty() || !Trees.isThis(receiver(call))
                        ? Optional.empty()
                        : callees.of(call)
                                .filter(getter -> module.type(getter.owner()).isPresent()
                                        && module.implementations().of(getter).isEmpty())
                                .flatMap(module.methods()::signature)
                                .flatMap(getter ->
                                        Trees.onlyResult(getter.method()).flatMap(in(module, getter)::ownField));
    }

    /** Returns the field of one of these types, possibly compiled, behind a field access or a generated accessor. */
    public Optional<KnownField> property(Expression access, Stream<String> owners) {
        return owners.flatMap(owner ->
                        fieldNames(access).stream().flatMap(name -> module.fieldSignature(owner, name).stream()))
                .findFirst();
    }

    private static List<String> fieldNames(Expression access) {
        if (!(access instanceof Expression.Call call)) {
            return List.of(Trees.nameOf(access));
        }
        String name = call.name();
        if (call.arguments().isEmpty()) {
            // The accessor of a record has the name of its component, even if that begins like a getter's.
            return List.of(name, Names.property(name));
        }
        int setter = name.startsWith("set") ? "set".length() : name.startsWith("with") ? "with".length() : 0;
        return call.arguments().size() > 1
                ? List.of()
                : List.of(Names.property(name), setter == 0 ? name : "is" + name.substring(setter));
    }

    /** Whether a call of a generated accessor takes a value. */
    public boolean passesValue(Expression.Call call) {
        return !syntax.isReference(call)
                ? !call.arguments().isEmpty()
                : call.name().startsWith("set")
                        || syntax.enclosingClosure(call)
                                .flatMap(syntax::consumer)
                                .filter(consumer -> Callbacks.flow(consumer.name()) == Callbacks.Flow.CONSUME)
                                .isPresent();
    }

    /** Returns the class that a builder builds, such as {@code Stock} for {@code Stock.StockBuilder}. */
    public Optional<String> builtBy(Expression builder) {
        return Optional.of(type(builder).name())
                .filter(type -> type.endsWith("Builder"))
                .map(Names::parent)
                .filter(type -> module.signature(type).isPresent());
    }

    /** Whether a call runs a method of the sources that may return anything but a parameter. */
    private boolean computesResult(Expression.Call call) {
        if (!callees.hasSource(call)) {
            return false;
        }
        Callee named = callees.of(call).orElseThrow();
        return Stream.concat(Stream.of(named), callees.ambiguousOverloads(call, named))
                .map(module.methods()::bodies)
                .anyMatch(bodies ->
                        bodies.isEmpty() || bodies.stream().anyMatch(each -> computesResult(call, each.method())));
    }

    private static boolean computesResult(Expression.Call call, Method method) {
        BodySyntax code = new BodySyntax(List.of(method));
        List<Parameter> passed = Containers.returnsEitherArgument(call.name())
                ? method.parameters()
                : method.parameters().stream().limit(1).toList();
        return code.results(method).stream()
                .flatMap(result -> code.sources().ends(result).stream())
                .anyMatch(end -> code.isReassigned(end)
                        || code.variable(end)
                                .filter(each -> BodySyntax.position(passed, each.declaration()) >= 0)
                                .isEmpty());
    }
}
