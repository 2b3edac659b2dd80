package dev.fencing.java.flow.evaluation;

import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Receiver;
import dev.fencing.java.program.heuristics.SqlValues;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.CalleeResolver;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Evaluates virtual calls, for all overrides or for one receiver type. */
record VirtualCalls(MethodState body, ExpressionEvaluator evaluator) {
    /** The targets of nested virtual calls multiply, and so do the values of a builder that all of them receive. */
    private static final int MAX_TARGETS = 32;

    Optional<Value> read(Callee open, Span call) {
        List<Member> all = body.module().implementations().of(open);
        List<Value> given = new ArrayList<>();
        for (Member each : all) {
            Optional<Value> text =
                    !body.isWithin(each.method()) && body.mayInline() ? text(each, call) : Optional.empty();
            if (text.isEmpty()) {
                return Optional.empty();
            }
            given.add(text.get());
        }
        return Value.DeclaredText.anyOf(given)
                .flatMap(Value.DeclaredText::textOf)
                .map(text -> new Value.DeclaredText(text, true));
    }

    private Optional<Value> text(Member each, Span call) {
        List<Value> parameters = Collections.nCopies(each.method().parameters().size(), Value.unknown());
        String name = each.className() + "." + each.method().name();
        return Optional.of(new InvocationEvaluator(body, evaluator)
                        .evaluate(each, parameters, Optional.of(call))
                        .result())
                .flatMap(Value.DeclaredText::textOf)
                .filter(text -> Expansion.strings(text).noneMatch(Alternative::isUnknown))
                .map(text -> new Value.DeclaredText(new TextExpression.Constant(name, call.start(), text, false)));
    }

    static boolean isOnThis(Expression.Call call) {
        return call.receiver().map(Trees::isItself).orElse(true);
    }

    private List<Member> overriding(Expression.Call call, Callee callee) {
        boolean bound = call.receiver()
                .filter(each ->
                        (each instanceof Expression.Name name && name.name().equals("super"))
                                || body.types().named(each).isPresent())
                .isPresent();
        return bound ? List.of() : body.module().implementations().of(callee);
    }

    /**
     * Joins what a method, its overrides and the overloads that may be meant return and do to their arguments.
     * Evaluates none of them if there are too many.
     */
    Optional<Value> join(
            Expression.Call call, Callee callee, Receiver receiver, List<Value> arguments, Supplier<Value> declared) {
        List<Supplier<Value>> targets = new ArrayList<>(List.of(declared));
        Stream<Member> overrides =
                body.methods().isPrivate(callee) ? Stream.empty() : overriding(call, callee).stream();
        Stream<Member> overloads = body.callees()
                .ambiguousOverloads(call, callee)
                .flatMap(each -> body.methods().signature(each).stream())
                .filter(each -> !each.equals(body.types().member()));
        for (Member each : Stream.concat(overrides, overloads).toList()) {
            targets.add(() -> evaluate(each, call, receiver, arguments));
        }
        int combinations = body.memory().alternatives() * targets.size();
        boolean multiplies = body.memory().alternatives() > 1
                || arguments.stream().anyMatch(each -> !each.cells().isEmpty());
        return targets.size() > 1 && combinations > MAX_TARGETS && multiplies
                ? Optional.empty()
                : Optional.of(body.memory().anyOf(targets, Supplier::get, call.span()));
    }

    /** Returns the part of a statement, such as a table name, that the class of {@code this} supplies. */
    Optional<Value> ofReceiver(Expression.Call call, Callee callee, List<Value> arguments) {
        List<Member> candidates = new ArrayList<>(
                isOnThis(call) && arguments.size() == callee.parameters() ? overriding(call, callee) : List.of());
        if (candidates.isEmpty()) {
            return Optional.empty();
        }
        CalleeResolver.withBody(body.module(), callee).ifPresent(candidates::add);
        return body.receiver()
                .require()
                .flatMap(type -> body.module().hierarchy(type).stream()
                        .flatMap(each -> candidates.stream()
                                .filter(candidate -> candidate.in().isSame(each)))
                        .findFirst())
                .map(each -> evaluate(each, call, body.receiver(), arguments))
                // A whole statement is checked in the method that returns it.
                .filter(value -> !SqlValues.isWhole(value));
    }

    private Value evaluate(Member target, Expression.Call call, Receiver receiver, List<Value> arguments) {
        if (body.isWithin(target.method()) || !body.mayInline()) {
            arguments.forEach(Value::share);
            receiver.fields().ifPresent(Value::share);
            return Value.unknown();
        }
        return new InvocationEvaluator(body, evaluator, receiver)
                .evaluate(target, arguments, Optional.of(call.span()))
                .result();
    }

    /** Returns the string that the class of {@code this} passes to {@code super(...)} for a final field. */
    Optional<Value> ofReceiver(ProgramIndex.KnownField field, Span use) {
        String owner = field.in().type().qualifiedName();
        if (!FieldValues.isText(field)
                || field.field().initializer().isPresent()
                || body.module().implementations().subclasses(owner).isEmpty()) {
            return Optional.empty();
        }
        return body.receiver()
                .require()
                .filter(type -> evaluator.fields().assignedStrings(field).isEmpty())
                .flatMap(
                        type -> evaluator.fields().inherited(type, field.field().name(), use))
                .filter(Value.Text.class::isInstance);
    }
}
