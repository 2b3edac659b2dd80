package dev.fencing.code.types;

import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.TypeDeclaration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Infers the getters and builders that processors such as Lombok generate. */
public record GeneratedMethods(ProgramIndex module, TypeResolver resolver) {

    private static final int MAX_CHAIN = 50;
    private static final Set<String> BEGINNINGS = Set.of("builder", "newBuilder");

    /** Returns the result type of a generated method. */
    public Optional<String> typeOf(Expression.Call call) {
        if (call.name().startsWith("with") && call.arguments().size() == 1) {
            return call.receiver()
                    .flatMap(resolver.types()::of)
                    .filter(type ->
                            module.field(type, Names.property(call.name())).isPresent());
        }
        return built(call).or(() -> field(call).map(resolver.types()::of));
    }

    /** Returns the field of a getter: {@code getStock()}, {@code isOpen()}, {@code stock()}. */
    public Optional<KnownField> field(Expression.Call call) {
        if (!call.arguments().isEmpty()) {
            return Optional.empty();
        }
        String property = Names.property(call.name());
        return call.receiver().flatMap(resolver.types()::of).flatMap(owner -> module.field(owner, property));
    }

    /** Returns the type of {@code Stock.builder().build()} or {@code stock.toBuilder().build()}. */
    private Optional<String> built(Expression.Call call) {
        return call.name().equals("build") ? builtBy(call) : Optional.empty();
    }

    /** Returns the type that is being built if the call is a step of a builder. */
    public Optional<String> builtBy(Expression.Call call) {
        Optional<Expression> at = call.receiver();
        for (int i = 0; i < MAX_CHAIN && at.isPresent() && at.get() instanceof Expression.Call step; i++) {
            if (step.name().equals("toBuilder")) {
                return step.receiver().flatMap(resolver.types()::of);
            }
            if (BEGINNINGS.contains(step.name())) {
                return step.receiver()
                        .flatMap(resolver.types()::named)
                        .filter(type -> module.signature(type).isPresent());
            }
            at = step.receiver();
        }
        return at.flatMap(resolver.types()::of)
                .filter(type -> type.endsWith("Builder") && type.contains("."))
                .map(type -> type.substring(0, type.lastIndexOf('.')))
                .filter(type -> module.signature(type).isPresent());
    }

    /** Returns the fields that the constructor of a record, or a generated one, assigns from so many arguments. */
    public static List<String> components(TypeDeclaration type, int arguments) {
        List<Field> fields = type.fields().stream()
                .filter(field -> field.initializer().isEmpty())
                .toList();
        List<String> names = fields.stream()
                .filter(field -> fields.size() == arguments || field.isFinal())
                .map(Field::name)
                .toList();
        return names.size() == arguments ? names : List.of();
    }
}
