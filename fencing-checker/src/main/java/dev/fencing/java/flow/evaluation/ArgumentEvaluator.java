package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.ExternalEffects;
import dev.fencing.java.libraries.JavaTime;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.program.calls.EpochRequirements;
import dev.fencing.java.program.heuristics.MessageNames;
import dev.fencing.java.program.heuristics.SqlValues;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.types.Clocks;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.Sequences;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Evaluates the arguments of calls that no library model handles. */
record ArgumentEvaluator(MethodState body, ExpressionEvaluator evaluator) {

    /**
     * How a callee uses a string parameter.
     *
     * @param run whether its text is run
     * @param named whether its name suggests SQL
     * @param message whether its name suggests a message
     */
    record ParameterUse(boolean run, boolean named, boolean message) {}

    /** {@code first} is the first argument of a callback, if that is a known epoch or statement. */
    Value read(Expression argument, ParameterUse taking, Optional<Value> first) {

        if (evaluator.closures().resolve(argument) instanceof Expression.Lambda lambda) {
            ClosureEvaluator closures = evaluator.closures();
            Value given = first.orElse(null) instanceof Value.Prepared statement
                    ? closures.bind(lambda, statement)
                    : closures.lambda(lambda, first);
            boolean kept =
                    Sequences.isRow(given) || (given instanceof Value.Prepared && first.isEmpty()) || given.isClaim();
            return kept ? given : supplied(argument, lambda, given);
        }
        if (argument instanceof Expression.Reference reference) {
            return new MethodReferences(body, evaluator).read(reference, first);
        }
        if (body.variables().valueOf(argument) instanceof Value.Closure closure) {
            return closure.repeatedly(first);
        }
        Value value = evaluator.read(argument);
        if (value instanceof Value.Fragment) {
            // The callee may add to a mutable condition.
            body.variables()
                    .find(argument)
                    .filter(variable -> LibraryTypes.isMutableCondition(variable.type()))
                    .ifPresent(variable -> variable.set(Value.Fragment.unknown(argument.span())));
        }
        if (value instanceof Value.Text
                || value instanceof Value.Building
                || value instanceof Value.Wrapped
                || value instanceof Value.StringList
                || value instanceof Value.Clauses) {
            boolean run = taking.run() || (taking.named() && SqlValues.isVerb(value));
            int before = body.uses().size();
            evaluator.consume(value, argument.span(), run);
            // A name can excuse only a string that nothing is seen to run. What a query builder makes is always SQL.
            if (!run && taking.message() && !(value instanceof Value.Building || value instanceof Value.Wrapped)) {
                body.usesSince(before).forEach(SqlUse.Trait.MESSAGE::mark);
            }
        } else if (taking.run() && (value instanceof Value.Plain || value instanceof Value.Bean)) {
            body.use(evaluator.text(value, argument.span()), argument.span(), true);
        }
        return value;
    }

    /** Keeps the statement of a supplier for a helper that returns a string, as a list of one element. */
    private Value supplied(Expression argument, Expression.Lambda supplier, Value result) {
        boolean followed = supplier.parameters().isEmpty()
                && body.syntax()
                        .consumer(argument)
                        .filter(body.callees()::hasSource)
                        .flatMap(body.callees()::of)
                        .filter(helper -> Names.isTextType(helper.result()))
                        .isPresent()
                && SqlValues.isWhole(result);
        if (!followed) {
            return Value.unknown();
        }
        return Value.DeclaredText.textOf(result)
                .<Value>map(text -> new Value.Row(List.of(new Value.DeclaredText(text))))
                .orElseGet(Value::unknown);
    }

    /** Records the arguments of epoch parameters. */
    void passed(Callee callee, String name, List<Expression> arguments, List<Value> values) {
        for (int epoch : callee.epochs()) {
            if (epoch < values.size()
                    && !(epoch < callee.parameterTypes().size()
                            && Names.isToken(callee.parameterTypes().get(epoch))
                            && !values.get(epoch).isNull())) {
                Span at = evaluator
                        .bound(values.get(epoch), arguments.get(epoch).span())
                        .at();
                Provenance source = values.get(epoch).origin(evaluator.written(at));
                if (!onlyMakesObject(callee)) {
                    // In a claim method, a ticket that is not the stored one matches no row.
                    if (!(body.place().claims()
                            && (isTicket(callee, epoch) || wrapsIssued(callee, arguments.get(epoch))))) {
                        body.passEpoch(name, at, source);
                    }
                } else if (source instanceof Provenance.Other) {
                    body.handed().add(new MethodState.Handed(callee, epoch, at, source));
                }
            }
        }
    }

    /** Records the arguments that are epochs only to an implementation, or to a method further on. */
    void recordRequired(Expression.Call call, IntFunction<Value> values) {
        Map<Integer, List<EpochRequirements.Requirement>> byPosition =
                EpochRequirements.of(body.module()).at(body.typed(), call).stream()
                        .collect(Collectors.groupingBy(
                                EpochRequirements.Requirement::position, TreeMap::new, Collectors.toList()));
        byPosition.forEach((position, requirements) -> {
            for (Expression argument : body.typed().operands(call, position, false)) {
                Value value = values.apply(position);
                if (!value.isClaim()) {
                    Provenance source = value.origin(evaluator.written(argument.span()));
                    body.requiredEpochs().add(new MethodState.RequiredEpoch(call, argument, requirements, source));
                }
            }
        });
    }

    /** Whether a callee may be no more than a constructor or factory. The result of a claim method is believed. */
    private boolean onlyMakesObject(Callee callee) {
        return !body.place().claims()
                && !callee.isFencedWrite()
                && !callee.owner().startsWith("dev.fencing.runtime.")
                && (callee.name().equals(BodySyntax.CONSTRUCTOR)
                        || (evaluator.objects().carries(callee.result())
                                && !body.methods().bodies(callee).isEmpty()));
    }

    /** Whether a claim method wraps the number of its external arbiter in an object, such as a lock handle. */
    private boolean wrapsIssued(Callee callee, Expression number) {
        boolean makesObject = callee.name().equals(BodySyntax.CONSTRUCTOR)
                || (!callee.isFencedWrite() && callee.result().equals(callee.owner()));
        Optional<String> arbiter = body.place().member().flatMap(body.methods()::externalArbiter);
        if (!makesObject || arbiter.isEmpty()) {
            return false;
        }
        BodySyntax syntax = body.syntax();
        // An arbiter answers in a call or a callback. A clock or a random number is no arbiter.
        Predicate<String> isClock = name -> ExternalEffects.isNondeterministic(name) || JavaTime.readsClock(name);
        return syntax.sources().ends(number).stream()
                .allMatch(end ->
                        (end instanceof Expression.Call || syntax.inputOf(end).isPresent())
                                && syntax.chain(end).map(Trees::methodOf).noneMatch(isClock)
                                && !new Clocks(body.module()).give(body.types().member(), end));
    }

    private boolean isTicket(Callee callee, int index) {
        EpochTypes types = EpochTypes.of(body.module());
        return index < callee.parameterTypes().size()
                ? types.isTicket(callee.parameterTypes().get(index))
                : evaluator.objects().epochTypes(callee.owner()).anyMatch(types::isTicket);
    }

    /** A callee that receives both the epoch and a map or bean may store one in the other. */
    static void mayHoldClaim(Value value, Span at) {
        if (value instanceof Value.Keyed object) {
            object.change(entries -> entries.put(any -> true, new SqlUse.Bound(new Provenance.Unknown(), at)));
        }
    }

    static boolean isMessage(Optional<Parameter> parameter) {
        return parameter.map(Parameter::name).filter(MessageNames::isOne).isPresent();
    }
}
