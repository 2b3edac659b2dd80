package dev.fencing.code.types;

import dev.fencing.code.library.Libraries;
import dev.fencing.code.library.Operation;
import dev.fencing.code.models.mapping.StoredRecords;
import dev.fencing.code.resolve.Methods;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.value.Callee;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Resolves the target and the result type of a call. */
public final class Callees {

    private static final Set<String> INTEGERS = Set.of("int", "long", "java.lang.Integer", "java.lang.Long");
    private static final int MAX_CHAIN = 20;

    private final MethodState body;
    private final TypeResolver resolver;
    private final IdentityHashMap<Expression, String> types = new IdentityHashMap<>();

    public Callees(MethodState body, TypeResolver resolver) {
        this.body = body;
        this.resolver = resolver;
    }

    /** Resolves and caches the result type of a call. */
    public Optional<String> learnType(Expression.Call call, Optional<String> owner) {
        Optional<String> type = typeOf(call, owner);
        type.ifPresent(known -> types.put(call, known));
        return type;
    }

    /** The method that a call reaches, if its class is known. */
    public Optional<Callee> callee(Expression.Call call) {
        String known = types.get(call);
        Expression at = call;
        for (int i = 0; i < MAX_CHAIN && at instanceof Expression.Call next; i++) {
            at = next.receiver().orElse(null);
        }
        if (known == null && at instanceof Expression.Call) {
            return Optional.empty();
        }
        return callee(call, call.facts().owner().or(() -> call.receiver().flatMap(resolver.types()::ofReceiver)));
    }

    public Optional<Callee> callee(Expression.Call call, Optional<String> owner) {
        if (owner.isPresent()) {
            return callee(call, owner.get());
        }
        if (call.receiver().isPresent() && !Trees.isThis(call.receiver().get())) {
            return Optional.empty();
        }
        return Stream.concat(
                        body.module().withEnclosing(body.place().in()).stream()
                                .map(each -> each.type().qualifiedName())
                                .filter(type -> body.module().type(type).isPresent()),
                        body.names().staticOwners(call.name()).stream())
                .flatMap(type -> callee(call, type).stream())
                .findFirst();
    }

    /** Of several methods of one name, those that take a token are for calls that pass one. */
    public Optional<Callee> callee(Expression.Call call, String type) {
        ProgramIndex module = body.module();
        List<Callee> all = module.methods()
                .named(
                        module.withSupertypes(type),
                        call.name(),
                        call.arguments().size());
        if (all.size() > 1) {
            boolean token = call.arguments().stream().anyMatch(this::isToken);
            List<Callee> fitting =
                    all.stream().filter(each -> each.takesToken() == token).toList();
            List<Callee> candidates = fitting.isEmpty() ? all : fitting;
            List<String> arguments =
                    call.arguments().stream().map(this::argumentType).toList();
            int best = candidates.stream()
                    .mapToInt(each -> fit(each, arguments))
                    .max()
                    .orElse(0);
            return Methods.first(candidates.stream()
                    .filter(each -> each.parameterTypes().isEmpty()
                            || fit(each, arguments) == best
                            || overrides(candidates.get(0), each))
                    .toList());
        }
        return Methods.first(all);
    }

    private boolean isToken(Expression argument) {
        boolean simple =
                !(argument instanceof Expression.Call call) || call.arguments().isEmpty();
        return simple && resolver.types().of(argument).filter(Names::isToken).isPresent();
    }

    /** The constructor that {@code super(…)} or {@code this(…)} calls. */
    public Optional<Callee> constructor(Expression.Call call) {
        String around = body.place().className();
        boolean same = call.name().equals("this");
        if (call.receiver().isPresent() || !(same || call.name().equals("super"))) {
            return Optional.empty();
        }
        return body.module().withSupertypes(around).stream()
                .filter(type -> same == type.equals(around))
                .flatMap(type -> body
                        .module()
                        .methods()
                        .method(type, "<init>", call.arguments().size())
                        .stream())
                .findFirst();
    }

    /** Whether the method has source code, which takes precedence over a library model. */
    public boolean isDeclaredHere(Expression.Call call, Optional<String> owner) {
        return callee(call, owner)
                .filter(found -> body.module().type(found.owner()).isPresent())
                .isPresent();
    }

    public List<Operation> operations(Optional<String> owner, String method) {
        if (owner.isEmpty()) {
            return List.of();
        }
        return body.module().withSupertypes(owner.get()).stream()
                .map(type -> Libraries.ALL.operations(type, method))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .or(() -> StoredRecords.base(owner.get(), body.module())
                        .or(() -> Repositories.base(owner.get(), body.module()))
                        .map(base -> Libraries.ALL.operations(base, method)))
                .orElse(List.of());
    }

    public boolean isKnown(String type) {
        return body.module().type(type).isPresent()
                || Libraries.ALL.knows(type)
                || !body.module().outside().supertypes(type).isEmpty();
    }

    /** The class around the code, for a call without a receiver. */
    public Optional<String> ownerOfItself(Expression.Call call) {
        return call.receiver().isEmpty() ? Optional.of(body.place().className()) : Optional.empty();
    }

    /** The library's class from which a static import takes a method that is called by its name alone. */
    public Optional<String> statically(Expression.Call call) {
        if (call.receiver().isPresent() || isDeclaredHere(call, Optional.empty())) {
            return Optional.empty();
        }
        return body.names().staticOwners(call.name()).stream()
                .filter(type -> !Libraries.ALL.operations(type, call.name()).isEmpty())
                .findFirst();
    }

    public Optional<String> typeOf(Expression.Call call, Optional<String> owner) {
        return call.facts()
                .type()
                .or(() -> given(call, owner))
                .or(() -> callee(call, owner).flatMap(this::result))
                .or(() -> owner.filter(type -> UndeclaredTypes.isItself(type, call.name(), body.module())))
                .or(() -> call.receiver()
                        .flatMap(receiver -> resolver.elementTypes().oneOf(call.name(), receiver)))
                .or(() -> new RecordTypes(resolver.types(), resolver.elementTypes()).one(call))
                .or(() -> new GeneratedMethods(body.module(), resolver).typeOf(call))
                .or(() -> new UndeclaredTypes(body).ofCall(call));
    }

    /** Returns the result type of a call that has been evaluated or whose method is known. */
    public Optional<String> typeOf(Expression.Call call) {
        return Optional.ofNullable(types.get(call)).or(() -> callee(call).flatMap(this::result));
    }

    /** Returns the result type from the library tables. */
    private Optional<String> given(Expression.Call call, Optional<String> owner) {
        for (Operation operation : operations(owner.or(() -> ownerOfItself(call)), call.name())) {
            if (operation instanceof Operation.Returns gives) {
                return Optional.of(gives.type());
            }
        }
        return Optional.empty();
    }

    private static boolean overrides(Callee nearest, Callee other) {
        return other.isFencedWrite() && !nearest.owner().equals(other.owner());
    }

    private String argumentType(Expression argument) {
        if (argument instanceof Expression.Value literal
                && Character.isDigit(literal.asWritten().charAt(0))) {
            return "int";
        }
        boolean nested =
                argument instanceof Expression.Call call && !call.arguments().isEmpty();
        return (nested ? argument.facts().type() : resolver.types().of(argument)).orElse("");
    }

    /** Ranks an overload: an exact parameter type counts more than a supertype or a numeric conversion. */
    private int fit(Callee overload, List<String> arguments) {
        int score = 0;
        for (int i = 0; i < Math.min(arguments.size(), overload.parameterTypes().size()); i++) {
            String parameter = overload.parameterTypes().get(i);
            String argument = arguments.get(i);
            if (parameter.equals(argument)) {
                score += 2;
            } else if (body.module().withSupertypes(argument).contains(parameter)
                    || (INTEGERS.contains(parameter) && INTEGERS.contains(argument))) {
                score++;
            }
        }
        return score;
    }

    /** The erasure of a compiled method's type variable would hide the type that can be inferred at the call. */
    private Optional<String> result(Callee callee) {
        boolean reliable = body.module().type(callee.owner()).isPresent()
                || body.module()
                        .signature(callee.owner())
                        .map(type -> body.module().methods().of(type, callee.name()).stream()
                                .filter(each -> each.parameters().size() == callee.parameters())
                                .allMatch(each -> each.result().equals(callee.result())))
                        .orElse(true);
        return Optional.of(callee.result()).filter(type -> reliable && !type.equals(Names.OBJECT));
    }
}
