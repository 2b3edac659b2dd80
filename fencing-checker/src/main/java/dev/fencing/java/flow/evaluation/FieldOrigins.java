package dev.fencing.java.flow.evaluation;

import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.program.types.MethodsLeadingToClaims;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.Entries;
import dev.fencing.java.values.Value;
import java.util.List;
import java.util.Optional;

/** Gives a field or getter the origin of the object that it is read from. */
record FieldOrigins(MethodState body, EpochTypes types, EpochObjects objects) {

    /** Returns the value of a field of an object, if its origin decides that. */
    Optional<Value> ofField(KnownField field, Value object, String type) {
        if (!types.areInUse()) {
            return Optional.empty();
        }
        boolean isEpoch = objects.epochFields(type).contains(field.field().name());
        if (object instanceof Value.Bean bean) {
            return bean.entries()
                    .get(field.field().name())
                    .filter(stored -> isEpoch && !(Entries.isUntracked(stored) && !objects.isUnmarkedRow(type)))
                    .map(stored -> new Value.Plain(
                            body.place().claims()
                                    ? stored.source()
                                    : EpochObjects.asForeign(stored.source(), type)
                                            .orElse(stored.source())));
        } else if (object.isForeign()
                && (isEpoch || objects.carries(body.module().typeOf(field)))) {
            return Optional.of(object);
        } else if (isEpoch && objects.isUnmarkedRow(type)) {
            return Optional.of(object.isClaim() ? Value.claim() : Value.unknown());
        }
        // A claim method may read its epoch back. ClaimResultCheck decides whether it does so in time.
        return !isEpoch
                        && body.place().claims()
                        && types.isEpochColumn(field.field())
                        && types.holdsEpoch(body.module().typeOf(field))
                ? Optional.of(Value.unknown())
                : Optional.empty();
    }

    Optional<Value> ofGetter(Expression.Call call, Value object, Value result) {
        if (!call.arguments().isEmpty()) {
            return Optional.empty();
        }
        Optional<Callee> callee = body.callees().of(call);
        String type = body.callees().receiverType(call);
        return fieldOf(callee, type, call.name())
                .flatMap(field -> ofField(field, object, type))
                .or(() -> Optional.of(object)
                        .filter(each -> each.isForeign()
                                && result.isClaim()
                                && callee.filter(Callee::claims).isEmpty()
                                && !body.types().hasType(call, Names::isToken)
                                && callee.filter(known -> MethodsLeadingToClaims.of(body.module())
                                                .has(known.name()))
                                        .isEmpty()))
                .or(() -> callee.filter(EpochFields.of(body.module())::returnsEpoch)
                        .map(any -> Value.claim()));
    }

    Optional<Value> ofAccessor(Callee callee, Value object) {
        return fieldOf(Optional.of(callee), callee.owner(), callee.name())
                .filter(any -> callee.parameters() == 0)
                .flatMap(field -> ofField(field, object, callee.owner()));
    }

    /** Returns the field that a declared or generated getter returns. */
    private Optional<KnownField> fieldOf(Optional<Callee> getter, String type, String name) {
        List<Member> bodies = getter.map(body.methods()::bodies).orElse(List.of());
        if (bodies.isEmpty()) {
            return body.module()
                    .fieldSignature(type, name)
                    .or(() -> body.module().fieldSignature(type, Names.property(name)));
        }
        return bodies.size() > 1
                ? Optional.empty()
                : Trees.onlyResult(bodies.get(0).method())
                        .flatMap(BodyTypes.in(body.module(), bodies.get(0))::ownField);
    }
}
