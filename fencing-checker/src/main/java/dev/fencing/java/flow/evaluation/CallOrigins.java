package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.types.FreshValues;
import dev.fencing.java.syntax.scope.NullDefaults;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Follows the origin of epochs, and of the objects that carry them, through calls. The rest of the evaluation believes
 * a marked field, because {@code flow.carriers} follows the foreign objects that it loses. This corrects its result
 * where the origin is known.
 */
final class CallOrigins {

    private final MethodState body;
    private final ExpressionEvaluator evaluator;
    private final EpochTypes types;
    private final EpochObjects objects;
    private final ResultOrigins results;
    private final ReplacedEpochs replaced;

    /** The latest value of each operand. For a callback, that is its result. */
    private final IdentityHashMap<Expression, Value> values = new IdentityHashMap<>();

    CallOrigins(MethodState body, ExpressionEvaluator evaluator) {
        this.body = body;
        this.evaluator = evaluator;
        this.types = EpochTypes.of(body.module());
        this.objects = new EpochObjects(body.module());
        this.replaced = new ReplacedEpochs(body, evaluator);
        this.results = new ResultOrigins(body, evaluator, types, objects, new EpochResults(body.module()));
    }

    FieldOrigins fields() {
        return new FieldOrigins(body, types, objects);
    }

    Value remember(Expression expression, Value evaluated) {
        if (!types.areInUse()) {
            return evaluated;
        }
        if (Trees.changedBy(expression).isPresent()
                || expression instanceof Expression.Reference
                || expression instanceof Expression.New) {
            replaced.apply(expression);
        }
        Value value = body.assumed()
                .getOrDefault(expression.span(), types.hasTickets() ? asTicket(expression, evaluated) : evaluated);
        values.put(expression, value);
        objects.foreign(value).ifPresent(origin -> body.foreign().put(expression, origin));
        return value;
    }

    /** Returns the result of a call, given what its evaluation has returned. */
    Value ofCall(Expression.Call call, Optional<Value> receiver, Value result) {
        if (!types.areInUse()) {
            return result;
        }
        Optional<Value> object = receiver.or(body.receiver()::value);
        List<Value> arguments = call.arguments().stream().map(this::valueOf).toList();
        Optional<Callee> callee = body.callees().of(call);
        callee.ifPresent(known -> new HandedArguments(body, evaluator, objects).hand(call, known, object, arguments));
        replaced.apply(call);
        Optional<Value> origin = replaced.resultOf(call)
                .or(() -> sameValue(call))
                .or(() -> types.hasTickets() ? new TicketRows(body, evaluator).of(call, arguments) : Optional.empty())
                .or(() -> callee.flatMap(known -> results.ofCallee(call, known, object, arguments, result)))
                .or(() -> object.flatMap(each -> fields().ofGetter(call, each, result)))
                .or(() -> types.hasTickets() && NewTickets.of(body.module()).isOne(body, call, result)
                        ? Optional.of(Value.claim())
                        : Optional.empty())
                .or(() -> result instanceof Value.Plain && !result.isClaim()
                        ? results.withoutBody(call, receiver, arguments)
                        : Optional.empty());
        return remember(call, origin.orElse(result));
    }

    /** The same for a method reference that receives {@code input}. */
    Value ofReference(Expression.Reference reference, Value target, Optional<Value> input, Value result) {
        Optional<Callee> callee = types.areInUse() ? body.callees().of(reference) : Optional.empty();
        Expression.Call call = body.syntax().asCall(reference);
        Optional<Value> object = callee.filter(known -> known.parameters() == 0).isPresent()
                        && body.types().isStatic(call)
                ? input
                : Optional.of(target);
        List<Value> arguments = callee.filter(known -> known.parameters() == 1).flatMap(any -> input).stream()
                .toList();
        callee.ifPresent(known -> new HandedArguments(body, evaluator, objects).hand(call, known, object, arguments));
        return remember(
                reference,
                callee.flatMap(known -> results.ofCallee(call, known, object, arguments, result)
                                .or(() -> object.flatMap(each -> fields().ofAccessor(known, each))))
                        .orElse(result));
    }

    /** Notes in a new object that its constructor has not given it the claim's epoch. */
    void ofNew(Expression.New made, Optional<Callee> constructor, List<Value> arguments, Value object) {
        String type = body.qualified(made.type());
        if (!types.areInUse()
                || body.place().claims()
                || !(object instanceof Value.Bean bean)
                || !objects.carries(type)) {
            return;
        }
        boolean foreign = constructor
                .filter(known -> results.makesForeign(known, arguments))
                .isPresent();
        if (constructor.stream()
                .flatMap(known -> known.epochs().stream())
                .anyMatch(i -> i < arguments.size() && arguments.get(i).origin("") instanceof Provenance.Unknown)) {
            // Putting an unknown number into an object does not make it the claim's.
            body.foreign().putIfAbsent(made, new Provenance.Unknown());
        }
        if (foreign || objects.isUnmarkedRow(type)) {
            unset(bean, type, made, foreign);
        }
    }

    /** Notes that the epoch of an object is 0 unless it has been set, or is set later. */
    void unset(Value.Bean bean, String type, Expression made, boolean always) {
        SqlUse.Bound other = new SqlUse.Bound(
                Provenance.foreign(Names.simple(type), evaluator.written(made.span())), body.seen(made.span()));
        if (always
                && made instanceof Expression.New created
                && body.callees().calls(created, each -> !each.epochs().isEmpty())
                && objects.epochFields(type).isEmpty()) {
            // The constructor has put the epoch into an object of its own.
            objects.nested(type).forEach(field -> bean.change(entries -> entries.put(field, other)));
        }
        for (String field : objects.epochFields(type)) {
            Optional<SqlUse.Bound> given = bean.entries().get(field);
            if (given.isEmpty() || (always && given.get().source() instanceof Provenance.Unknown)) {
                bean.change(entries -> entries.put(field, other));
            }
        }
    }

    /** {@code requireNonNull(job)}, {@code Math.toIntExact(epoch)}, {@code ticket.toString()} */
    private Optional<Value> sameValue(Expression.Call call) {
        List<Expression> operands =
                call.arguments().isEmpty() ? List.of() : body.syntax().sources().operands(call);
        Optional<Expression> operand = operands.size() == 1
                ? Optional.of(operands.get(0))
                : body.callees().hasSource(call) ? Optional.empty() : keptNumber(call);
        Optional<Value> direct = operand.map(this::valueOf).filter(value -> value.isClaim() || value.isForeign());
        if (direct.isPresent() || !types.hasTickets()) {
            return direct;
        }
        return FreshValues.converted(body.types(), call)
                .filter(each -> body.types().of(each).map(types::isTicket).orElse(true))
                .map(this::valueOf)
                .filter(value -> value.isClaim() || value.isForeign());
    }

    private Value asTicket(Expression ticket, Value evaluated) {
        if (ticket instanceof Expression.Concatenation
                && NewTickets.of(body.module()).isOne(body, ticket, evaluated)) {
            return Value.claim();
        }
        return new NullDefaults(body.syntax())
                .defaulted(ticket)
                .map(this::valueOf)
                .filter(value -> value.isClaim() || value.isForeign())
                .orElse(evaluated);
    }

    /** No epoch is negative, so the greater of it and 0 is the epoch. */
    private static Optional<Expression> keptNumber(Expression.Call call) {
        List<Expression> arguments = call.arguments();
        if (call.name().equals("max") && arguments.size() == 2) {
            List<Expression> others = arguments.stream()
                    .filter(each -> !Trees.isLiteral(each, "0") && !Trees.isLiteral(each, "0L"))
                    .toList();
            return others.size() == 1 ? Optional.of(others.get(0)) : Optional.empty();
        }
        return call.name().equals("toIntExact") ? arguments.stream().findFirst() : Optional.empty();
    }

    Value valueOf(Expression operand) {
        return values.getOrDefault(operand, Value.unknown());
    }
}
