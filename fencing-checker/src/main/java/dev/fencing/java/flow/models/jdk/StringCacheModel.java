package dev.fencing.java.flow.models.jdk;

import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.models.spi.LibraryModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.heuristics.SqlValues;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.Lattice;
import dev.fencing.java.values.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Models a private map that only caches the strings which one {@code computeIfAbsent} call computes. */
public record StringCacheModel(MethodState body, Evaluator evaluator) implements LibraryModel {
    private static final Set<String> ADDING_NOTHING =
            Set.of("get", "containsKey", "size", "isEmpty", "remove", "clear");

    /** The string may have been computed for an earlier caller, so it shows violations but proves nothing. */
    @Override
    public Optional<Value> onCall(Expression.Call call, Optional<String> owner, List<Operation> operations) {
        if (!call.name().equals("computeIfAbsent")
                || call.arguments().size() != 2
                || !(call.arguments().get(1) instanceof Expression.Lambda compute)
                || call.receiver()
                        .flatMap(body.types()::ownField)
                        .filter(field -> isCache(field, call))
                        .isEmpty()) {
            return Optional.empty();
        }
        Value key = evaluator.read(call.arguments().get(0));
        evaluator.consume(key, call.arguments().get(0).span(), false);
        return Optional.of(Optional.of(evaluator.closures().lambda(compute, Optional.of(key)))
                .filter(SqlValues::isWhole)
                .flatMap(Value.DeclaredText::textOf)
                .map(text -> Lattice.unproved(new Value.DeclaredText(text)))
                .orElseGet(() -> evaluator.opaque(call)));
    }

    private boolean isCache(KnownField known, Expression.Call filling) {
        return known.field().isPrivate()
                && known.field().annotations().isEmpty()
                && known.field().arguments().size() == 2
                && known.field().arguments().get(1).equals("String")
                && known.field().initializer().orElse(null) instanceof Expression.New map
                && map.body().isEmpty()
                && map.arguments().stream().allMatch(Expression.Value.class::isInstance)
                && body.module()
                        .shared(
                                Boolean.class,
                                "cache " + known.qualifiedName() + filling.span(),
                                () -> new Usages(body.module())
                                        .accesses(known)
                                        .allMatch(use -> addsNothingElse(use, filling)));
    }

    private boolean addsNothingElse(Mention use, Expression.Call filling) {
        BodySyntax syntax = BodyTypes.in(body.module(), use.member()).syntax();
        return syntax.consumer(use.at()).isEmpty()
                && syntax.parent(use.at()).orElse(null) instanceof Expression.Call call
                && (call.span().equals(filling.span()) || ADDING_NOTHING.contains(call.name()));
    }
}
