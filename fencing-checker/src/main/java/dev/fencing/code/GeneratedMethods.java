package dev.fencing.code;

import dev.fencing.code.Module.KnownField;
import dev.fencing.code.tree.Expression;
import java.util.Optional;
import java.util.Set;

/**
 * Methods that are written nowhere, because a processor adds them as Lombok does: what a getter or a builder gives is
 * seen from what it is called.
 */
final class GeneratedMethods {

    private static final int LONGEST_CHAIN = 50;
    private static final Set<String> BEGINNINGS = Set.of("builder", "newBuilder");

    private final Module module;
    private final ExpressionReader reader;

    GeneratedMethods(Module module, ExpressionReader reader) {
        this.module = module;
        this.reader = reader;
    }

    /** The type of what a call gives. */
    Optional<String> typeOf(Expression.Call call) {
        return built(call).or(() -> field(call).map(reader.types()::of));
    }

    /** The field that a getter gives: {@code getStock()}, {@code isOpen()}, {@code stock()}. */
    Optional<KnownField> field(Expression.Call call) {
        if (!call.arguments().isEmpty()) {
            return Optional.empty();
        }
        String name = call.name().replaceFirst("^(?:get|is)(?=\\p{Lu})", "");
        String property = name.isEmpty() ? name : Character.toLowerCase(name.charAt(0)) + name.substring(1);
        return call.receiver().flatMap(reader.types()::of).flatMap(owner -> module.field(owner, property));
    }

    /** The type of what {@code Stock.builder().quantity(1).build()} gives, or {@code stock.toBuilder().build()}. */
    private Optional<String> built(Expression.Call call) {
        return call.name().equals("build") ? builtBy(call) : Optional.empty();
    }

    /** Returns the type that is being built if the call is a step of a builder. */
    Optional<String> builtBy(Expression.Call call) {
        Optional<Expression> at = call.receiver();
        for (int i = 0; i < LONGEST_CHAIN && at.isPresent() && at.get() instanceof Expression.Call step; i++) {
            if (step.name().equals("toBuilder")) {
                return step.receiver().flatMap(reader.types()::of);
            }
            if (BEGINNINGS.contains(step.name())) {
                return step.receiver()
                        .flatMap(reader.types()::named)
                        .filter(type -> module.signature(type).isPresent());
            }
            at = step.receiver();
        }
        return at.flatMap(reader.types()::of)
                .filter(type -> type.endsWith("Builder") && type.contains("."))
                .map(type -> type.substring(0, type.lastIndexOf('.')))
                .filter(type -> module.signature(type).isPresent());
    }
}
