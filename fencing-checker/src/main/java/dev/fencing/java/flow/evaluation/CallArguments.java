package dev.fencing.java.flow.evaluation;

import dev.fencing.java.flow.models.jdk.WrapperArguments;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.heuristics.MessageNames;
import dev.fencing.java.program.heuristics.SqlValues;
import dev.fencing.java.program.types.LambdaParameters;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.Sequences;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The arguments of one call that no library model handles, and where the SQL among them is checked. */
final class CallArguments {

    private static final String STATEMENT = "java.sql.PreparedStatement";
    private static final Pattern KEEPING = Pattern.compile("put|set|add|with");

    private final MethodState body;
    private final ExpressionEvaluator evaluator;
    private final Expression.Call call;
    private final Optional<Callee> callee;
    private final WrapperArguments passed;
    private final List<SqlUse> texts = new ArrayList<>();

    /** The strings that may become part of the result. */
    private final List<SqlUse> parts = new ArrayList<>();

    /** The statements of query builders that the callee may continue. */
    private final List<SqlUse> unfinished = new ArrayList<>();

    private boolean boundByCallback;

    CallArguments(MethodState body, ExpressionEvaluator evaluator, Expression.Call call) {
        this.body = body;
        this.evaluator = evaluator;
        this.call = call;
        this.callee = body.callees().of(call);
        this.passed = new WrapperArguments(body, evaluator, call.arguments());
    }

    List<Value> evaluate(Optional<Value> receiver, List<Operation> operations) {
        for (int i = 0; i < call.arguments().size(); i++) {
            evaluate(i, receiver, operations);
        }
        passed.bind(callee);
        return passed.values();
    }

    /** Records the call with its {@code result}, and leaves to the callee what is checked there. */
    void finish(Optional<Value> result) {
        boolean followed = isFollowed(result)
                && (result.filter(SqlValues::isWrite).isPresent()
                        || texts.stream()
                                .allMatch(use -> call.arguments().stream()
                                        .anyMatch(each -> each.span().equals(use.at()) && isUsedAgain(each))));
        if (followed) {
            body.uses().removeAll(texts);
        }
        callee.ifPresent(known -> body.evaluatedCalls()
                .add(new MethodState.EvaluatedCall(
                        known,
                        call.span(),
                        followed ? List.of() : passed.values(),
                        call.arguments().stream().map(Expression::span).toList(),
                        result.orElse(null) instanceof Value.Text)));
        if (boundByCallback) {
            texts.forEach(SqlUse.Trait.ESCAPES::mark);
            Optional.ofNullable(body.inlined().get(call))
                    .ifPresent(wrapper -> wrapper.uses().forEach(SqlUse.Trait.BOUND_ELSEWHERE::mark));
        }
        result.filter(value -> !SqlValues.isUnknown(value))
                .flatMap(Value.DeclaredText::textOf)
                .ifPresent(whole -> parts.stream()
                        .filter(use -> SqlValues.isPart(use.text(), whole))
                        .forEach(SqlUse.Trait.CHECKED_ELSEWHERE::mark));
    }

    /** Accounts for a callee that was evaluated. A builder that it continues is checked where that is executed. */
    void followedInto(MethodState evaluated) {
        unfinished.forEach(body.uses()::remove);
        if (evaluated.uses().stream().anyMatch(SqlUse::needsBindings)) {
            texts.forEach(SqlUse.Trait.BOUND_ELSEWHERE::mark);
        }
        texts.stream()
                .filter(use -> passed.values().stream()
                        .anyMatch(value -> !value.cells().isEmpty()
                                && value instanceof Value.Text text
                                && TextExpression.growth(text.text(), use.text())
                                        .isPresent()))
                .forEach(body.uses()::remove);
    }

    /** Accounts for a callee that was not evaluated. */
    void escape(Optional<String> owner) {
        List<Value> values = passed.values();
        // A field initializer only stores its SQL in an object.
        boolean stored = body.place().method().isEmpty()
                && owner.flatMap(body.module()::type).isPresent();
        if (!stored
                && (body.place().isFencedWrite() || values.stream().anyMatch(Value::isClaim))
                && owner.filter(type -> Libraries.ALL.knows(type) || type.startsWith("java."))
                        .isEmpty()) {
            texts.forEach(SqlUse.Trait.ESCAPES::mark);
        }
        // A wrapper that takes SQL, or a mapper method, is assumed to only bind its values.
        boolean binds = values.stream().anyMatch(Sequences::isRow)
                && (callee.filter(Callee::isFencedWrite).isPresent()
                        || texts.stream()
                                .anyMatch(use -> use.isRun() || SqlValues.isWhole(new Value.Text(use.text()))));
        Escapes escapes = new Escapes(body);
        for (int i = 0; i < values.size(); i++) {
            if (!escapes.isClosure(call.arguments().get(i)) && !(binds && Sequences.isRow(values.get(i)))) {
                escapes.pass(call, values.get(i));
            }
        }
    }

    private void evaluate(int index, Optional<Value> receiver, List<Operation> operations) {
        ArgumentEvaluator.ParameterUse how = use(index);
        int before = body.uses().size();
        Expression argument = call.arguments().get(index);
        Optional<Value> first = receiver.flatMap(each -> Sequences.element(each, call.span()))
                .filter(any -> Callbacks.flow(call.name()) != Callbacks.Flow.AGGREGATE)
                .or(() -> bound(argument));
        boundByCallback |= first.filter(Value.Prepared.class::isInstance).isPresent();
        Value value = new ArgumentEvaluator(body, evaluator).read(argument, how, first);
        if (value instanceof Value.Building built
                && (counts() || (callee.isEmpty() && Set.of("update", "delete").contains(call.name())))) {
            built.statements().forEach(each -> body.execute(call, evaluator.use(each), Operation.Outcome.COUNT));
        } else if (value instanceof Value.Building || value instanceof Value.Wrapped) {
            body.usesSince(before).stream()
                    .filter(use -> use.is(SqlUse.Trait.BUILT))
                    .forEach(unfinished::add);
        } else if (value instanceof Value.Prepared created
                && argument instanceof Expression.Lambda
                && operations.stream()
                        .anyMatch(each ->
                                each instanceof Operation.Runs runs && runs.outcome() == Operation.Outcome.COUNT)) {
            created.uses().forEach(use -> body.execute(call, use, Operation.Outcome.COUNT));
        }
        passed.add(value, before).ifPresent(use -> {
            texts.add(use);
            if (callee.filter(known -> StringTemplates.ofPrivate(body.module(), known)
                            .joined()
                            .contains(index))
                    .isPresent()) {
                use.mark(SqlUse.Trait.CHECKED_ELSEWHERE);
            }
            if (counts()) {
                body.execute(call, use, Operation.Outcome.COUNT);
            } else if (!how.run()) {
                parts.add(use);
            }
        });
    }

    private ArgumentEvaluator.ParameterUse use(int index) {
        Optional<Parameter> parameter = callee.flatMap(known -> body.module().parameter(known, index));
        return new ArgumentEvaluator.ParameterUse(
                callee.filter(known -> runs(known, index)).isPresent(),
                parameter.map(Parameter::name).filter(SqlValues::isSqlName).isPresent(),
                (isMessage(call) || (index == 1 && isKeyed(call)) || ArgumentEvaluator.isMessage(parameter))
                        && callee.filter(known -> StringTemplates.of(body.module(), known)
                                        .executed()
                                        .contains(index))
                                .isEmpty());
    }

    /** A lambda that takes a prepared statement binds the SQL that precedes it in the arguments. */
    private Optional<Value> bound(Expression argument) {
        boolean binds = argument instanceof Expression.Lambda
                && !texts.isEmpty()
                && new LambdaParameters(body.types()).type(argument, 0).name().equals(STATEMENT);
        return binds ? Optional.of(new Value.Prepared(texts.get(texts.size() - 1))) : Optional.empty();
    }

    /** Whether the result may be the number of rows that a statement wrote. */
    private boolean counts() {
        return call.facts()
                .type()
                .or(() -> callee.map(Callee::result))
                .filter(Callee.COUNTS::contains)
                .isPresent();
    }

    /** Whether the callee at most returns the strings passed to it, so that they are checked later, when complete. */
    private boolean isFollowed(Optional<Value> result) {
        MethodState evaluated = body.inlined().get(call);
        return evaluated != null
                && !texts.isEmpty()
                && (body.place().isFencedWrite() || fillsPlaceholders(result))
                && texts.stream().allMatch(use -> !use.isRun() && SqlValues.isWrite(new Value.Text(use.text())))
                && evaluated.uses().stream().allMatch(sql -> sql.is(SqlUse.Trait.RETURNED));
    }

    /** {@code texts.setProperty("menu.clear", …)} */
    private static boolean isKeyed(Expression.Call call) {
        return KEEPING.matcher(call.name()).lookingAt()
                && call.arguments().size() == 2
                && call.arguments().get(0) instanceof Expression.Text key
                && MessageNames.isKey(key.text().text());
    }

    static boolean isMessage(Expression.Call call) {
        return MessageNames.isOne(call.name()) || MessageNames.isOne(call.receiver());
    }

    private boolean runs(Callee callee, int argument) {
        int at = Math.min(argument, callee.parameters() - 1);
        return callee.texts().contains(at)
                || StringTemplates.ofPrivate(body.module(), callee).executed().contains(at);
    }

    /** Whether an argument is a parameter, or a local variable that is used after the call. */
    private boolean isUsedAgain(Expression argument) {
        BodySyntax syntax = body.syntax();
        return syntax.variable(argument)
                .map(LocalVariable::declaration)
                .filter(declaration ->
                        body.place().isMethod(method -> method.parameters().contains(declaration))
                                || syntax.uses(declaration).stream()
                                        .anyMatch(use -> use.span().start()
                                                > argument.span().end()))
                .isPresent();
    }

    /** Whether the call turns patterns into a statement, which says more than they do. */
    private boolean fillsPlaceholders(Optional<Value> result) {
        return result.orElse(null) instanceof Value.Text filled
                && texts.stream().allMatch(use -> hasPlaceholder(use.text()))
                && SqlValues.isWrite(filled)
                && !hasPlaceholder(filled.text());
    }

    private static boolean hasPlaceholder(TextExpression text) {
        return Expansion.strings(text).anyMatch(each -> each.contains("${"));
    }
}
