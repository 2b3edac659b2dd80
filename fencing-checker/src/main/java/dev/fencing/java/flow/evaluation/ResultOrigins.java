package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.program.mapping.Converters;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.MethodsLeadingToClaims;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the origin of what a call returns, from the summary of its callee or from what libraries do. */
record ResultOrigins(
        MethodState body, ExpressionEvaluator evaluator, EpochTypes types, EpochObjects objects, EpochResults results) {

    /** Whether a constructor gives its object another epoch than the claim's. */
    boolean makesForeign(Callee constructor, List<Value> arguments) {
        return !foreignEpochs(constructor, arguments).isEmpty()
                || results.isForeign(constructor, foreignPositions(constructor, Optional.empty(), arguments));
    }

    Optional<Value> ofCallee(
            Expression.Call call, Callee callee, Optional<Value> object, List<Value> arguments, Value result) {
        if (callee.claims()) {
            boolean givesEpoch = objects.isUnmarkedRow(callee.result())
                    || types.isTicket(callee.result())
                    || (Names.unboxed(callee.result()).equals("int") && !results.isCount(callee));
            return givesEpoch ? Optional.of(Value.claim()) : Optional.of(result);
        }
        Set<Integer> foreign = foreignPositions(callee, object, arguments);
        StaticType type = resultType(call, callee);
        boolean mayBeEpoch = types.holdsEpoch(type.content().name())
                && (!foreign.isEmpty()
                        || MethodsLeadingToClaims.of(body.module()).has(callee.name())
                        || IntStream.range(0, arguments.size()).anyMatch(i -> objects.carries(callee, i)));
        if (body.methods().namedBodies(callee).isEmpty()) {
            Optional<Known> owner = body.module().type(callee.owner());
            if (objects.carries(type) && owner.isPresent() && Converters.isConverter(body.module(), owner.get())) {
                return firstForeign(arguments.stream()).or(() -> ofCopy(call, type, arguments));
            }
            // Without a body there is no summary, but a repository's query is known to read rows.
            return objects.carries(type) && new Finders(body).isQuery(call, callee)
                    ? foreign(call, type)
                    : Optional.empty();
        } else if (!mayBeEpoch && !objects.carries(type)) {
            return Optional.empty();
        } else if (result instanceof Value.Bean
                && body.inlined().containsKey(call)
                && foreignEpochs(callee, arguments).isEmpty()) {
            // The call was evaluated in place, so the fields of its result have their own origins.
            return Optional.empty();
        } else if (results.isForeign(callee, foreign) && !givesClaim(callee, arguments)) {
            Stream<Value> given = foreign.stream()
                    .flatMap(index ->
                            index == EpochResults.RECEIVER ? object.stream() : Stream.of(arguments.get(index)));
            return firstForeign(given).or(() -> foreign(call, type));
        }
        String content = type.content().name();
        boolean returnsClaim = results.isClaim(callee, foreign) && (mayBeEpoch || objects.isUnmarkedRow(content));
        if (!returnsClaim || !callee.epochs().isEmpty()) {
            return Optional.empty();
        }
        // A row without annotations may take its epoch from any argument.
        boolean mayHaveOtherEpoch = arguments.stream().anyMatch(each -> each.origin("") instanceof Provenance.Unknown)
                && objects.isUnmarkedRow(content);
        return mayHaveOtherEpoch ? Optional.empty() : Optional.of(Value.claim());
    }

    /** A generated copy has the claim's epoch only if its source has. A mark on the copy's field proves nothing. */
    private Optional<Value> ofCopy(Expression.Call call, StaticType type, List<Value> arguments) {
        if (body.place().claims()
                || arguments.stream().anyMatch(EpochResults::isClaimed)
                || call.arguments().stream()
                        .anyMatch(each -> objects.carries(body.types().type(each))
                                || EpochFields.of(body.module())
                                        .holdsClaim(body.types().type(each).name()))) {
            return Optional.empty();
        }
        List<Expression.Call> sources = call.arguments().stream()
                .flatMap(body.syntax()::chain)
                .flatMap(each -> each instanceof Expression.Call step ? Stream.of(step) : Stream.empty())
                .toList();
        if (sources.stream().anyMatch(each -> body.callees().calls(each, Callee::claims))) {
            return Optional.empty();
        } else if (arguments.size() == 1 && sources.stream().anyMatch(new Finders(body)::isRepository)) {
            return foreign(call, type);
        }
        body.foreign().putIfAbsent(call, new Provenance.Unknown());
        return Optional.empty();
    }

    /** Follows a foreign object through a library's containers and callbacks, and finds those that a library reads. */
    Optional<Value> withoutBody(Expression.Call call, Optional<Value> receiver, List<Value> arguments) {
        StaticType type = body.types().type(call);
        if (body.place().claims() || !mayCarryEpoch(type)) {
            return Optional.empty();
        }
        Stream<Value> parts = partsOfResult(call, receiver, arguments);
        Finders finders = new Finders(body);
        return finders.replacedEpoch(call, arguments)
                .or(() -> firstForeign(parts))
                .or(() ->
                        finders.readsRows(call, evaluator.origins()::valueOf) ? foreign(call, type) : Optional.empty());
    }

    /** Returns the values that a library call may pass on in its result. */
    private Stream<Value> partsOfResult(Expression.Call call, Optional<Value> receiver, List<Value> arguments) {
        Callbacks.Flow flow = Callbacks.flow(call.name());
        boolean keeps = flow == Callbacks.Flow.KEEP || flow == Callbacks.Flow.FILTER || flow == Callbacks.Flow.PEEK;
        List<Expression> callbacks =
                call.arguments().stream().filter(Trees::isFunction).toList();
        Stream<Value> parts = Stream.of();
        if (!body.callees().hasSource(call)) {
            if (callbacks.isEmpty() || keeps) {
                parts = receiver.filter(each -> !(each instanceof Value.Bean)).stream();
            }
            if (flow == Callbacks.Flow.KEEP) {
                parts = Stream.concat(parts, arguments.stream());
            }
        }
        if (flow != Callbacks.Flow.FILTER && flow != Callbacks.Flow.PEEK) {
            parts = Stream.concat(parts, callbacks.stream().map(evaluator.origins()::valueOf));
        }
        return parts;
    }

    private boolean mayCarryEpoch(StaticType type) {
        StaticType content = type.content();
        boolean isOpen = !content.isKnown() || content.isAny() || content.isVariable();
        return isOpen || objects.carries(type) || (type.isContainer() && types.holdsEpoch(content.name()));
    }

    /** The summary knows nothing of a number that is passed for a parameter without an annotation. */
    private boolean givesClaim(Callee callee, List<Value> arguments) {
        return IntStream.range(
                        0, Math.min(arguments.size(), callee.parameterTypes().size()))
                .anyMatch(i -> !callee.epochs().contains(i)
                        && types.holdsEpoch(callee.parameterTypes().get(i))
                        && arguments.get(i).isClaim());
    }

    private Optional<Value> firstForeign(Stream<Value> values) {
        return values.flatMap(each -> objects.foreign(each).stream())
                .findFirst()
                .map(Value.Plain::new);
    }

    private Optional<Value> foreign(Expression.Call call, StaticType type) {
        StaticType content = type.arguments().stream()
                .filter(objects::carries)
                .findFirst()
                .orElse(type)
                .content();
        String name = content.isKnown() ? Names.simple(content.name()) : "row";
        return body.place().claims()
                ? Optional.empty()
                : Optional.of(new Value.Plain(Provenance.foreign(name, evaluator.written(call.span()))));
    }

    private StaticType resultType(Expression.Call call, Callee callee) {
        StaticType type = body.types().type(call);
        return type.isKnown() ? type : StaticType.of(callee.result());
    }

    private Set<Integer> foreignPositions(Callee callee, Optional<Value> object, List<Value> arguments) {
        Set<Integer> positions = new TreeSet<>(foreignEpochs(callee, arguments));
        IntStream.range(0, arguments.size())
                .filter(i -> objects.foreign(arguments.get(i)).isPresent() && objects.carries(callee, i))
                .forEach(positions::add);
        if (object.flatMap(objects::foreign).isPresent() && objects.carries(callee.owner())) {
            positions.add(EpochResults.RECEIVER);
        }
        return positions;
    }

    private static List<Integer> foreignEpochs(Callee callee, List<Value> arguments) {
        return callee.epochs().stream()
                .filter(index -> index < arguments.size()
                        && EpochObjects.asForeign(arguments.get(index).origin(""), "")
                                .isPresent())
                .toList();
    }
}
