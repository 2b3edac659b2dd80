package dev.fencing.code.types;

import dev.fencing.code.library.LibraryTypes;
import dev.fencing.code.models.mapping.StoredRecords;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import java.util.Optional;
import java.util.Set;

/** Infers the types of generated records whose classes are missing. */
public record RecordTypes(ExpressionTypes types, ElementTypes elements) {

    /** Methods that return one element of their receiver. */
    private static final Set<String> ONE = Set.of("get", "getFirst", "next", "orElseThrow", "orElse", "into");

    /** {@code newRecord(STOCK)}, {@code selectFrom(STOCK).fetchOne()} */
    public Optional<String> one(Expression.Call call) {
        boolean reads = LibraryTypes.returnsRecords(call.name(), false);
        if (!reads && !ONE.contains(call.name())) {
            return Optional.empty();
        }
        Optional<String> named = call.arguments().stream().findFirst().flatMap(table -> recordOf(table, types));
        return named.or(() -> call.receiver()
                .flatMap(receiver -> elements.of(receiver).stream().findFirst())
                .filter(StoredRecords::isNamed));
    }

    /** {@code selectFrom(STOCK)}, {@code fetch(STOCK)} */
    public static Optional<String> many(Expression.Call call, ExpressionTypes types) {
        boolean reads = LibraryTypes.returnsRecords(call.name(), true);
        return reads
                ? call.arguments().stream().findFirst().flatMap(table -> recordOf(table, types))
                : Optional.empty();
    }

    /** Returns the record type of a table that is named by the constant of a generated class. */
    private static Optional<String> recordOf(Expression table, ExpressionTypes types) {
        String name = Trees.nameOf(table);
        boolean generated = name.matches("\\p{Lu}[\\p{Lu}\\p{Digit}_]*")
                && types.of(table).filter(Names::isTextType).isEmpty();
        return generated ? Optional.of(StoredRecords.named(name)) : Optional.empty();
    }
}
