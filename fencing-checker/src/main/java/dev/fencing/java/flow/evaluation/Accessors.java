package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.models.jdk.NamedParameterModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.MethodLookup;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.Entries;
import dev.fencing.java.values.Mutable;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Applies the conventions of setters, getters and builders to a call on a tracked object. */
record Accessors(MethodState body, ExpressionEvaluator evaluator, Value.Bean object, Expression.Call call) {

    /**
     * Returns the result of the call. If the method was {@code evaluated}, what it did and {@code returned} takes
     * precedence.
     */
    Optional<Value> apply(List<Value> arguments, boolean evaluated, Optional<Value> returned) {
        Optional<Callee> callee = body.callees().of(call);
        if (!evaluated
                && returned.map(value -> value instanceof Value.Plain && !value.isClaim())
                        .orElse(callee.isEmpty() && !isBuilder())
                && hasSource()) {
            object.share();
        }
        if (arguments.isEmpty()) {
            boolean decides = returned.filter(value -> value.isClaim()
                            || (value instanceof Value.Keyed keyed
                                    && (keyed instanceof Value.Bean
                                            || keyed.entries().hasClaim()
                                            || Mutable.overlap(keyed, object)))
                            || EpochTypes.of(body.module())
                                    .holdsEpoch(callee.map(Callee::result).orElse("")))
                    .isPresent();
            if (!evaluated && !body.syntax().isUsed(call)) {
                object.escape();
            }
            return decides ? returned : get(callee);
        }
        boolean sets = arguments.size() <= 2
                && callee.filter(known -> !known.isVoid() && !known.result().equals(known.owner()))
                        .isEmpty();
        if (!sets) {
            if (!evaluated) {
                object.escape();
            }
            return Optional.empty();
        }
        if (evaluated) {
            // The property may be named differently from the field that the method assigned.
            if (body.module()
                    .field(callee.orElseThrow().owner(), Names.property(call.name()))
                    .isEmpty()) {
                set(returned.orElse(object) instanceof Value.Bean result ? result : object, arguments, false);
            }
            if (returned.orElse(null) instanceof Value.Bean either && skipsEqualCopy(callee.orElseThrow())) {
                return Optional.of(either.in(either.cells().stream()
                        .filter(cell -> !object.cells().contains(cell))
                        .toList()));
            }
            return returned.or(() -> Optional.of(object));
        }
        // A generated wither returns a copy, but a method of that name without source may also change its receiver.
        boolean copies = call.name().startsWith("with") && (body.syntax().isUsed(call) || field().isPresent());
        Value.Bean target = copies ? (Value.Bean) object.copy() : object;
        if (copies) {
            object.change(entries -> entries.mayReplace(Names.property(call.name())::equals));
        }
        set(target, arguments, true);
        return Optional.of(target);
    }

    /** Evaluates {@code setEpoch(epoch)} or {@code with("epoch", epoch)}. */
    private void set(Value.Bean target, List<Value> arguments, boolean replaces) {
        int last = arguments.size() - 1;
        SqlUse.Bound value =
                evaluator.bound(arguments.get(last), call.arguments().get(last).span());
        Optional<String> name = last == 0
                ? Optional.of(Names.property(call.name()))
                : arguments.get(0).string();
        if (name.isEmpty()) {
            Expression key = call.arguments().get(0);
            Predicate<String> names = NamedParameterModel.mayEqual(evaluator.text(arguments.get(0), key.span()));
            boolean overwrites =
                    replaces && body.types().of(key).map(Names::isTextType).orElse(true);
            target.change(entries -> (overwrites ? entries.mayReplace(names) : entries).put(names, value));
            return;
        }
        new BeanProperties(body.module()).store(target, name.get(), value, replaces);
    }

    private Optional<Value> get(Optional<Callee> callee) {
        if (call.name().equals("build") || call.name().equals("toBuilder")) {
            return Optional.of(object.copy());
        }
        Entries entries = object.entries();
        return entries.get(Names.property(call.name()))
                .or(() -> entries.get(call.name()))
                .filter(bound -> !(bound.source() instanceof Provenance.Unknown)
                        || field().filter(EpochFields.of(body.module())::holdsEpoch)
                                .isEmpty())
                .<Value>map(bound -> new Value.Plain(bound.source()))
                .or(() -> callee.filter(known -> LibraryTypes.PARAMETER_SOURCES.contains(known.result()))
                        .map(any -> object));
    }

    private Optional<ProgramIndex.KnownField> field() {
        return body.module().fieldSignature(body.callees().receiverType(call), Names.property(call.name()));
    }

    /** Whether the class of the object declares the method, even if the type of the receiver could not be resolved. */
    private boolean hasSource() {
        MethodLookup methods = body.methods();
        return object.cells().stream()
                .flatMap(cell -> methods
                        .method(cell.type(), call.name(), call.arguments().size())
                        .stream())
                .anyMatch(callee -> methods.withBody(callee).isPresent());
    }

    /** In {@code return this.epoch == epoch ? this : new Command(sku, epoch)}, the copy describes both results. */
    private boolean skipsEqualCopy(Callee wither) {
        return body.methods().declaration(wither).flatMap(Trees::onlyResult).orElse(null)
                        instanceof Expression.Conditional choice
                && Trees.isThis(choice.whenTrue())
                && choice.condition() instanceof Expression.Operation test
                && test.operator().equals("==")
                && test.operands().stream().map(Trees::nameOf).allMatch(Names.property(call.name())::equals);
    }

    private boolean isBuilder() {
        return call.receiver().flatMap(body.types()::builtBy).isPresent();
    }
}
