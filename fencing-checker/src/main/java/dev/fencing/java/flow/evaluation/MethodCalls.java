package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.models.jdk.ValueListModel;
import dev.fencing.java.flow.state.CallSite;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.heuristics.DecoratedTables;
import dev.fencing.java.program.heuristics.SqlValues;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.Lattice;
import dev.fencing.java.values.Sequences;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.Formats;
import dev.fencing.java.values.strings.TextExpression;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Evaluates the calls that no library model handles. */
record MethodCalls(MethodState body, ExpressionEvaluator evaluator) {

    /** Evaluates a call of a method that {@code owner} declares. */
    Value read(Expression.Call call, Optional<Value> receiver, Optional<String> owner, List<Operation> operations) {
        Optional<Callee> callee = body.callees().of(call);
        CallArguments arguments = new CallArguments(body, evaluator, call);
        List<Value> values = arguments.evaluate(receiver, operations);
        body.calls()
                .compute(
                        call,
                        (key, site) -> new CallSite(
                                owner.orElse(""),
                                callee,
                                operations,
                                site != null && site.logs(),
                                values.stream().anyMatch(Value::isClaim)));
        Optional<Value> edited = new NameSources(body, evaluator).edit(call, values);
        if (edited.isPresent()) {
            return edited.get();
        }
        passEpochs(call, callee, values);

        TrackedBeans beans = new TrackedBeans(body, evaluator);
        Optional<Value> applied = receiver.orElse(null) instanceof Value.Closure closure
                ? new PassedClosures(body, evaluator).invoke(call, closure, values)
                : evaluator.closures().invoke(call, values);
        Optional<Value> object = receiver.map(each -> beans.trackReceiver(call, each, values));
        CallInliner inliner = new CallInliner(body, evaluator, object);
        Optional<Value> returned = applied.or(() -> beans.builder(call))
                .or(() -> new ValueListModel(body, evaluator).mapped(call, values))
                .or(() ->
                        callee.flatMap(known -> inliner.read(call, known, beans.trackArguments(call, known, values))));
        Optional<Value> inside = object.or(() -> body.receiver()
                        .fields()
                        .filter(any -> !inliner.hasEvaluated() && Containers.mutates(call.name())))
                .filter(Value.Bean.class::isInstance)
                .flatMap(bean -> new Accessors(body, evaluator, (Value.Bean) bean, call)
                        .apply(values, inliner.hasEvaluated(), returned))
                .or(() -> returned);

        if (call.name().equals("forEach")
                && values.size() == 1
                && call.arguments().get(0) instanceof Expression.Lambda action
                && action.parameters().size() == 1) {
            new SetterLoops(body, evaluator)
                    .apply(body.types().receiver(call), action.parameters().get(0), action.body());
        }
        arguments.finish(inside);
        if (inliner.hasEvaluated()) {
            arguments.followedInto(Objects.requireNonNull(body.inlined().get(call)));
        } else if (applied.isEmpty()) {
            arguments.escape(owner);
        }
        receiver.filter(Sequences::isList).ifPresent(list -> new Escapes(body).callOn(call, list));
        if (body.callees().hasSource(call)) {
            evaluator.assignedFields().escape();
        }
        Optional<Value> table =
                inside.filter(value -> !(value instanceof Value.Plain)).isPresent()
                        ? Optional.empty()
                        : new DecoratedTables(body.module()).ofParameter(call, body.types(), values);
        if (table.isPresent()) {
            return table.get();
        }
        if (inside.filter(value -> !SqlValues.isUnknown(value)).isPresent()) {
            return inside.get();
        }
        if (inside.isEmpty()
                && !inliner.hasEvaluated()
                && values.stream().anyMatch(Value.Keyed.class::isInstance)
                && beans.receivesClaim(call.arguments(), values)) {
            values.forEach(value -> ArgumentEvaluator.mayHoldClaim(value, call.span()));
        }
        Value result = result(call, body.types().of(call), callee, values, inside);
        // Whatever is made of a list that holds the epoch may hold it too.
        boolean mayHoldClaim = Stream.concat(receiver.stream(), values.stream()).anyMatch(Sequences::mayHoldClaim);
        return mayHoldClaim && result.origin("") instanceof Provenance.Other ? Value.unknown() : result;
    }

    /** Records the epochs that a method, a generated setter or {@code super(...)} receives. */
    private void passEpochs(Expression.Call call, Optional<Callee> callee, List<Value> values) {
        ArgumentEvaluator arguments = new ArgumentEvaluator(body, evaluator);
        callee.ifPresent(known -> arguments.passed(known, known.name(), call.arguments(), values));
        arguments.recordRequired(call, values::get);
        body.callees().constructor(call).ifPresent(known -> {
            arguments.passed(known, Names.simple(known.owner()), call.arguments(), values);
            body.delegations().put(known, values);
            body.receiver()
                    .fields()
                    .ifPresent(self -> new TrackedBeans(body, evaluator).construct(call, known, self, values));
        });
        new GeneratedSetters(body, evaluator).check(call, callee, values);
    }

    /**
     * Derives a result from the return type and the arguments. {@code unknown} is the callee's own result, if that is
     * an unknown string.
     */
    private Value result(
            Expression.Call call,
            Optional<String> type,
            Optional<Callee> callee,
            List<Value> values,
            Optional<Value> unknown) {
        boolean text = type.filter("java.lang.String"::equals).isPresent();
        Optional<Value> table =
                text || type.isEmpty() ? new DecoratedTables(body.module()).of(call, callee, values) : Optional.empty();
        Optional<Value> given = table.or(() -> unknown)
                .or(() -> text && !CallArguments.isMessage(call)
                        ? onlyStatement(callee, values, call.span().start())
                        : Optional.empty());
        if (given.isPresent()) {
            return given.get();
        }
        boolean generatedGetter = callee.isEmpty()
                && call.arguments().isEmpty()
                && body.types()
                        .property(call, body.types().owners(call).stream())
                        .filter(EpochFields.of(body.module())::holdsEpoch)
                        .isPresent();
        boolean wrapsClaim = values.size() == 1
                && values.get(0).isClaim()
                && Callbacks.wraps(call.name())
                && callee.flatMap(body.methods()::declaration).isEmpty();
        if (generatedGetter || wrapsClaim || type.filter(Names::isToken).isPresent()) {
            return Value.claim();
        }
        boolean maybeToken = type.isEmpty() && callee.isEmpty() && ClaimCalls.isTokenGetter(call);
        boolean mayHoldClaim = values.stream().anyMatch(Value::isClaim)
                && !body.callees().hasSource(call)
                && type.filter(each -> each.endsWith("[]") || LibraryTypes.PARAMETER_SOURCES.contains(each))
                        .isPresent();
        return maybeToken || mayHoldClaim || new ClaimCalls(body, evaluator).isReadByClaim(call)
                ? Value.unknown()
                : evaluator.opaque(call);
    }

    /**
     * Assumes that a method which transforms one statement, such as by prefixing its tables, returns a similar one,
     * which proves nothing. A query could be turned into a write, so it requires source code that adds nothing.
     */
    private Optional<Value> onlyStatement(Optional<Callee> callee, List<Value> values, int at) {
        List<Value> statements = values.stream().filter(SqlValues::isWhole).toList();
        if (statements.size() != 1) {
            return Optional.empty();
        }
        boolean kept = SqlValues.isWrite(statements.get(0))
                || callee.filter(known -> body.methods().withBody(known).isPresent()
                                && StringTemplates.of(body.module(), known).addsNothing())
                        .isPresent();
        // A method that may not write has already been reported for passing the statement on.
        boolean mayWrite = body.place().method().isEmpty()
                || body.isInlined()
                || body.place().isFencedWrite();
        if (!kept) {
            return Optional.empty();
        }
        Value statement = statements.get(0);
        // MySQL would read the rest of "UPDATE #__orders" as a comment, but the method replaces that marker by a
        // prefix.
        if (statement instanceof Value.Text text
                && Expansion.strings(text.text()).anyMatch(each -> each.contains("#__"))) {
            statement = new Value.Text(Formats.replace(text.text(), "#__", TextExpression.hole(at), at));
        }
        return Optional.of(mayWrite ? Lattice.unproved(statement) : statement);
    }
}
