package dev.fencing.java.flow.evaluation;

import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tells how many claims a value of some type can hold. */
public final class ClaimTypes {

    public enum Count {
        NONE,
        ONE,
        MANY
    }

    private final ProgramIndex module;
    private final Map<String, Count> counts = new HashMap<>();

    public ClaimTypes(ProgramIndex module) {
        this.module = module;
    }

    public Count of(StaticType type) {
        if (!type.isContainer()) {
            return of(type.name());
        }
        Count inner = type.arguments().stream().map(this::of).reduce(Count.NONE, ClaimTypes::plus);
        return inner == Count.NONE || Names.simple(type.name()).equals("Optional") ? inner : Count.MANY;
    }

    public boolean holdsClaims(StaticType type) {
        return of(type) != Count.NONE;
    }

    private Count of(String type) {
        Count known = counts.get(type);
        if (known != null) {
            return known;
        }
        counts.put(
                type,
                EpochFields.of(module).holdsClaim(type) || EpochTypes.of(module).isRow(type) ? Count.ONE : Count.NONE);
        // The claims that a bean keeps are not those of the code that calls it.
        List<Count> fields = module
                .type(type)
                .filter(in -> !Names.hasAnnotation(in.type().annotations(), ThreadTransactions::declaresComponent))
                .stream()
                .flatMap(in -> module.hierarchy(in).stream())
                .flatMap(in -> in.type().fields().stream()
                        .filter(field -> !Names.isToken(module.qualified(field.type(), in))
                                && !SourceText.hasModifier(in.file(), field.span(), "static"))
                        .map(field -> StaticType.of(
                                module.qualified(field.type(), in),
                                field.arguments().stream()
                                        .map(each -> StaticType.of(module.qualified(each, in)))
                                        .toArray(StaticType[]::new))))
                .map(this::of)
                .toList();
        Count count = fields.stream().reduce(counts.getOrDefault(type, Count.NONE), ClaimTypes::plus);
        counts.put(type, count == Count.NONE && EpochFields.of(module).leadsToClaim(type) ? Count.ONE : count);
        return counts.getOrDefault(type, count);
    }

    /** Whether an expression reads an epoch. Only the fields count whose origin {@link EpochObjects} follows. */
    public boolean readsEpoch(TypedBody body, Expression access) {
        return body.types()
                .property(access, body.types().owners(access).stream())
                .filter(field -> body.types().owners(access).stream()
                        .anyMatch(owner -> new EpochObjects(module)
                                .epochFields(owner)
                                .contains(field.field().name())))
                .isPresent();
    }

    public static boolean isOptional(String type) {
        return Names.simple(type).startsWith("Optional");
    }

    private static Count plus(Count one, Count other) {
        return one == Count.NONE ? other : other == Count.NONE ? one : Count.MANY;
    }
}
