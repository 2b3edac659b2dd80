package dev.fencing.java.flow.evaluation;

import dev.fencing.java.flow.models.jdbc.StatementModel;
import dev.fencing.java.flow.models.jdk.NamedParameterModel;
import dev.fencing.java.flow.models.jdk.StringModel;
import dev.fencing.java.flow.models.mybatis.InheritedWrites;
import dev.fencing.java.flow.models.orm.ImplicitWrites;
import dev.fencing.java.flow.state.CallSite;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.StatefulMethods;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.types.LambdaParameters;
import dev.fencing.java.syntax.tree.CompilerFacts;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.Mutable;
import dev.fencing.java.values.Sequences;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Store;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.TextExpression;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Evaluates a method reference as a call on each element. */
record MethodReferences(MethodState body, ExpressionEvaluator evaluator) {

    private static final Pattern READS = Pattern.compile("(get|is|to|execute)([A-Z].*)?|stream|update|close");

    Value read(Expression.Reference reference, Optional<Value> first) {
        Value target = evaluator.read(reference.target());
        return evaluator.origins().ofReference(reference, target, first, read(reference, target, first));
    }

    private Value read(Expression.Reference reference, Value target, Optional<Value> first) {
        Optional<String> owner = body.types().ofReceiver(reference.target());
        Optional<Callee> referenced = body.callees().of(reference);
        referenced.ifPresent(callee -> passEpochs(reference, callee, first));
        referenced.ifPresent(callee -> new ArgumentEvaluator(body, evaluator)
                .recordRequired(body.syntax().asCall(reference), index -> argument(reference, callee, index, first)));
        List<Operation> operations = body.callees().operations(reference);
        body.calls()
                .put(
                        reference,
                        new CallSite(
                                owner.orElse(""),
                                referenced,
                                operations,
                                operations.stream().anyMatch(Operation.Logs.class::isInstance),
                                false));
        if (target instanceof Value.Text && target.cells().isEmpty()) {
            evaluator.consume(target, reference.target().span(), false);
        }
        Expression.Call call = body.syntax().asCall(reference);
        Expression input = call.arguments().get(0);
        boolean bound = !body.types().isStatic(call);
        // The input of Type::method is the receiver.
        evaluator
                .model(StatementModel.class)
                .writes(
                        bound || body.types().of(input).isEmpty()
                                ? call
                                : new Expression.Call(
                                        call.span(),
                                        Optional.of(input),
                                        call.name(),
                                        call.arguments(),
                                        CompilerFacts.NONE),
                        operations);
        if (new InheritedWrites(body.module()).isCalled(body, call)) {
            new ImplicitWrites(body, evaluator).own(call);
        }
        if (bound && operations.stream().anyMatch(MethodReferences::runsFirst)) {
            run(reference, input, first.flatMap(Value.DeclaredText::textOf));
        }
        if (bound) {
            new GeneratedSetters(body, evaluator).check(call, referenced, List.of(first.orElseGet(Value::unknown)));
        }
        boolean ofToken = target.isClaim() || owner.filter(Names::isToken).isPresent();
        if (ofToken && reference.name().equals("epoch")) {
            return Value.claim();
        }
        if (operations.stream().anyMatch(Operation.WrapsValues.class::isInstance)
                && (first.isPresent()
                        || EpochFields.of(body.module())
                                .leadsToClaim(body.types().type(input).name()))) {
            return new Value.Named(evaluator
                    .model(NamedParameterModel.class)
                    .named(input, first.orElse(Value.other("the element")))
                    .cells());
        }
        boolean onInput = !bound && body.types().type(input).name().equals(owner.orElse(""));
        return new Escapes(body)
                .closure(
                        reference,
                        () -> invoke(
                                reference,
                                onInput ? first.orElse(target) : target,
                                first.filter(any -> !onInput || any.isClaim())));
    }

    /** Records the SQL that a reference such as {@code jdbc::update} runs. */
    private void run(Expression.Reference reference, Expression input, Optional<TextExpression> sql) {
        if (sql.isPresent()) {
            int before = body.uses().size();
            body.use(sql.get(), reference.span(), true);
            body.usesSince(before).forEach(SqlUse.Trait.CHECKED_ELSEWHERE::mark);
        } else if (body.syntax()
                        .consumer(reference)
                        .flatMap(Expression.Call::receiver)
                        .isPresent()
                && body.types().of(input).map(Names::isTextType).orElse(true)) {
            body.use(TextExpression.hole(reference.span().start()), reference.span(), true);
        }
    }

    private Value invoke(Expression.Reference reference, Value receiver, Optional<Value> first) {
        Store skipped = body.memory().store();
        CallInliner inliner = new CallInliner(body, evaluator, Optional.of(receiver));
        Optional<Value> result =
                body.callees().of(reference).flatMap(callee -> result(inliner, reference, callee, first));
        body.memory().restore(body.memory().store().join(skipped));
        String name = reference.name();
        if (!inliner.hasEvaluated()
                && !(onlyReads(reference)
                        && (first.isEmpty()
                                || body.types().named(reference.target()).isPresent()))
                && !StringModel.compares(name)
                && body.callees().operations(reference).stream().noneMatch(Operation.Logs.class::isInstance)) {
            first.ifPresent(Value::share);
            change(reference, receiver);
            body.variables()
                    .find(reference.target())
                    .filter(variable -> LibraryTypes.isMutableCondition(variable.type()) && !name.startsWith("and"))
                    .ifPresent(variable -> variable.set(Value.Fragment.unknown(reference.span())));
        }
        return result.orElseGet(Value::unknown);
    }

    /** The name selects a reader. If it has a body, that must not change a field or a container either. */
    private boolean onlyReads(Expression.Reference reference) {
        StatefulMethods methods = new StatefulMethods(CallGraph.of(body.module()));
        return READS.matcher(reference.name()).matches()
                && body.callees()
                        .of(reference)
                        .map(callee -> body.methods().namedBodies(callee).stream())
                        .orElseGet(() -> namesakes(reference))
                        .noneMatch(methods::changesObject);
    }

    /** A reference that is not resolved, as in an anonymous class, may mean any method of its file with that name. */
    private Stream<Member> namesakes(Expression.Reference reference) {
        return CallGraph.of(body.module()).members(body.file()).stream()
                .filter(each -> each.hasBody() && each.method().name().equals(reference.name()));
    }

    /** Applies a method that was not evaluated to its receiver, with unknown arguments. */
    private void change(Expression.Reference reference, Value target) {
        if (target instanceof Value.Text text) {
            text.update(new Value.Text(
                    text.text().then(TextExpression.hole(reference.span().start()))));
        } else if (Sequences.isList(target) && reference.name().startsWith("add")) {
            target.update(Sequences.concat(target, Value.unknown()));
        } else if (target instanceof Value.Bean bean
                && !body.callees().hasBody(reference)
                && (reference.name().startsWith("set")
                        || body.types().builtBy(reference.target()).isPresent())) {
            new BeanProperties(body.module())
                    .store(
                            bean,
                            Names.property(reference.name()),
                            evaluator.bound(Value.unknown(), reference.span()),
                            false);
        } else {
            target.escape();
        }
    }

    /** Evaluates the referenced method, and returns its result if that is an epoch or holds bind values. */
    private Optional<Value> result(
            CallInliner inliner, Expression.Reference reference, Callee callee, Optional<Value> first) {
        Expression.Call shape = body.syntax().asCall(reference);
        Expression.Call call = new Expression.Call(
                shape.span(),
                shape.receiver(),
                shape.name(),
                Collections.nCopies(callee.parameters(), shape.arguments().get(0)),
                CompilerFacts.NONE);
        List<Value> arguments = IntStream.range(0, callee.parameters())
                .mapToObj(i -> first.filter(value ->
                                i == 0 && (value.isClaim() || !Mutable.in(value).isEmpty()))
                        .orElseGet(Value::unknown))
                .toList();
        return inliner.read(call, callee, arguments).filter(value -> Sequences.isRow(value) || value.isClaim());
    }

    private static boolean runsFirst(Operation operation) {
        return operation instanceof Operation.Runs runs && runs.text() == 0 && !runs.overloaded();
    }

    private void passEpochs(Expression.Reference reference, Callee callee, Optional<Value> first) {
        for (int index : callee.epochs()) {
            body.passEpoch(
                    callee.name(),
                    body.seen(reference.span()),
                    argument(reference, callee, index, first).origin(""));
        }
    }

    /**
     * An epoch parameter receives the claim only from a container of it, or from an interface that marks the parameter
     * too.
     */
    private Value argument(Expression.Reference reference, Callee callee, int index, Optional<Value> first) {
        boolean claim = (index == 0 && first.filter(Value::isClaim).isPresent())
                || (index < callee.parameterTypes().size()
                        && Names.isToken(callee.parameterTypes().get(index)))
                || new LambdaParameters(body.types())
                        .implemented(reference)
                        .filter(method -> method.epochs().contains(index + method.parameters() - callee.parameters()))
                        .isPresent();
        return claim
                ? Value.claim()
                : first.filter(each -> index == 0 && each.isForeign()).orElseGet(Value::unknown);
    }
}
