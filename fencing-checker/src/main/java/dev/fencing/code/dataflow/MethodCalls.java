package dev.fencing.code.dataflow;

import dev.fencing.code.heuristics.DecoratedTables;
import dev.fencing.code.heuristics.MessageNames;
import dev.fencing.code.heuristics.SqlShapes;
import dev.fencing.code.library.Callbacks;
import dev.fencing.code.library.Libraries;
import dev.fencing.code.library.LibraryTypes;
import dev.fencing.code.library.Operation;
import dev.fencing.code.models.jdk.StringModel;
import dev.fencing.code.models.jdk.ValueListModel;
import dev.fencing.code.models.jdk.WrapperArguments;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.scope.LocalVariable;
import dev.fencing.code.state.CallSite;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.Span;
import dev.fencing.code.types.LambdaParameters;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.Sequences;
import dev.fencing.code.value.SqlUse;
import dev.fencing.code.value.Value;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.rule.JavaPlace.Permission;
import dev.fencing.text.TextExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Evaluates the calls that no library model handles. */
record MethodCalls(MethodState body, ExpressionEvaluator evaluator) {

    private static final String STATEMENT = "java.sql.PreparedStatement";
    private static final Pattern KEEPING = Pattern.compile("put|set|add|with");

    /** Evaluates a call of a method that {@code owner} declares. */
    Value read(Expression.Call call, Optional<Value> receiver, Optional<String> owner, List<Operation> operations) {
        Optional<Callee> callee = body.callees().of(call);
        Arguments arguments = new Arguments(body, evaluator);

        Beans objects = new Beans(body, evaluator);
        WrapperArguments passed = new WrapperArguments(body, evaluator, call.arguments());
        List<Value> values = passed.values();
        List<SqlUse> texts = new ArrayList<>();
        List<SqlUse> parts = new ArrayList<>();
        List<SqlUse> unfinished = new ArrayList<>();
        boolean boundByCallback = false;
        for (int i = 0; i < call.arguments().size(); i++) {
            int at = i;
            Optional<Parameter> parameter =
                    callee.flatMap(taking -> body.module().parameter(taking, at));
            boolean run = callee.filter(known -> runs(known, at)).isPresent();
            boolean message = (isMessage(call) || (at == 1 && isKeyed(call)) || Arguments.isMessage(parameter))
                    && callee.filter(known -> StringTemplates.of(body.module(), known)
                                    .executed()
                                    .contains(at))
                            .isEmpty();
            Arguments.ParameterUse how = new Arguments.ParameterUse(
                    run,
                    parameter.map(Parameter::name).filter(SqlShapes::isSqlName).isPresent(),
                    message);
            int before = body.uses().size();
            Expression argument = call.arguments().get(i);

            Optional<Value> first = receiver.flatMap(each -> Sequences.element(each, call.span()))
                    .filter(any -> Callbacks.flow(call.name()) != Callbacks.Flow.AGGREGATE)
                    .or(() -> bound(argument, texts));
            boundByCallback |= first.filter(Value.Prepared.class::isInstance).isPresent();
            Value value = arguments.read(argument, how, first);
            if (value instanceof Value.Building built
                    && (counts(call, callee)
                            || (callee.isEmpty() && Set.of("update", "delete").contains(call.name())))) {
                built.statements().forEach(each -> body.execute(call, evaluator.use(each), Operation.Outcome.COUNT));
            } else if (value instanceof Value.Building || value instanceof Value.Wrapped) {
                body.usesSince(before).stream()
                        .filter(use -> use.is(SqlUse.Trait.BUILT))
                        .forEach(unfinished::add);
            }
            if (value instanceof Value.Prepared created
                    && argument instanceof Expression.Lambda
                    && operations.stream()
                            .anyMatch(each ->
                                    each instanceof Operation.Runs runs && runs.outcome() == Operation.Outcome.COUNT)) {
                created.uses().forEach(use -> body.execute(call, use, Operation.Outcome.COUNT));
            }
            Optional<SqlUse> statement = passed.add(value, before);
            if (statement.isPresent()) {
                SqlUse use = statement.get();
                texts.add(use);
                if (callee.filter(known -> StringTemplates.ofPrivate(body.module(), known)
                                .joined()
                                .contains(at))
                        .isPresent()) {
                    use.mark(SqlUse.Trait.CHECKED_ELSEWHERE);
                }
                if (counts(call, callee)) {
                    body.execute(call, use, Operation.Outcome.COUNT);
                } else if (!how.run()) {
                    parts.add(use);
                }
            }
        }
        passed.bind(callee);
        callee.ifPresent(known -> arguments.passed(known, known.name(), call.arguments(), values));
        body.calls()
                .compute(
                        call,
                        (key, site) -> new CallSite(
                                owner.orElse(""),
                                callee,
                                operations,
                                site != null && site.logs(),
                                values.stream().anyMatch(Value::isClaim)));
        body.callees().constructor(call).ifPresent(known -> {
            arguments.passed(known, Names.simple(known.owner()), call.arguments(), values);
            body.delegations().put(known, values);
            body.receiver().fields().ifPresent(self -> objects.run(call, known, self, values));
        });
        new GeneratedSetters(body, evaluator).check(call, callee, values);
        Optional<Value> applied = evaluator.closures().invoke(call, values);
        Optional<Value> object = receiver.map(each -> objects.stamped(call, each, values));
        CallInliner inliner = new CallInliner(body, evaluator, object);
        Optional<Value> returned = applied.or(() -> objects.builder(call))
                .or(() -> new ValueListModel(body, evaluator).mapped(call, values))
                .or(() -> callee.flatMap(known -> inliner.read(call, known, objects.stamped(call, known, values))));
        Optional<Value> inside = object.or(() -> body.receiver()
                        .fields()
                        .filter(any -> !inliner.hasEvaluated() && call.name().startsWith("set")))
                .filter(Value.Bean.class::isInstance)
                .flatMap(bean -> new Accessors(body, evaluator, (Value.Bean) bean, call)
                        .apply(values, inliner.hasEvaluated(), returned))
                .or(() -> returned);
        if (inliner.hasEvaluated()) {
            unfinished.forEach(body.uses()::remove);
        }
        receiver.filter(Sequences::isList).ifPresent(list -> new Escapes(body).callOn(call, list));
        if (body.callees().hasSource(call)) {
            evaluator.assignedFields().escape();
        }
        boolean followed = isFollowed(call, texts)
                && (inside.filter(SqlShapes::isWrite).isPresent()
                        || texts.stream()
                                .allMatch(use -> call.arguments().stream()
                                        .anyMatch(each -> each.span().equals(use.at()) && isUsedAgain(each))));
        if (followed) {
            body.uses().removeAll(texts);
        }
        callee.ifPresent(known -> recordCall(call, known, followed ? List.of() : values, inside));
        if (boundByCallback) {
            texts.forEach(SqlUse.Trait.ESCAPES::mark);
            Optional.ofNullable(body.inlined().get(call))
                    .ifPresent(wrapper -> wrapper.uses().forEach(SqlUse.Trait.BOUND_ELSEWHERE::mark));
        }
        if (applied.isEmpty()) {
            afterCall(call, owner, values, texts, inliner.hasEvaluated());
        }
        if (inside.filter(value -> !SqlShapes.isUnknown(value)).isPresent()) {
            inside.flatMap(Value.DeclaredText::textOf).ifPresent(whole -> checkAsPartOf(whole, parts));
            return inside.get();
        }
        if (inside.isEmpty()
                && !body.inlined().containsKey(call)
                && values.stream().anyMatch(Value::isClaim)) {
            values.forEach(value -> Arguments.mayHoldClaim(value, call.span()));
        }
        Value result = result(call, body.types().of(call), callee, values, inside);
        // Whatever is made of a list that holds the epoch may hold it too.
        boolean mayHoldClaim = Stream.concat(receiver.stream(), values.stream()).anyMatch(Sequences::mayHoldClaim);
        return mayHoldClaim && result.origin("") instanceof Source.Other ? Value.unknown() : result;
    }

    /** A lambda that takes a prepared statement binds the SQL that precedes it in the arguments. */
    private Optional<Value> bound(Expression argument, List<SqlUse> texts) {
        boolean binds = argument instanceof Expression.Lambda
                && !texts.isEmpty()
                && new LambdaParameters(body.types()).type(argument, 0).name().equals(STATEMENT);
        return binds ? Optional.of(new Value.Prepared(texts.get(texts.size() - 1))) : Optional.empty();
    }

    /** {@code texts.setProperty("menu.clear", …)} */
    private static boolean isKeyed(Expression.Call call) {
        return KEEPING.matcher(call.name()).lookingAt()
                && call.arguments().size() == 2
                && call.arguments().get(0) instanceof Expression.Text key
                && MessageNames.isKey(key.text().text());
    }

    private static boolean isMessage(Expression.Call call) {
        return MessageNames.isOne(call.name()) || MessageNames.isOne(call.receiver());
    }

    /** Whether the result may be the number of rows that a statement wrote. */
    private static boolean counts(Expression.Call call, Optional<Callee> callee) {
        return call.facts()
                .type()
                .or(() -> callee.map(Callee::result))
                .filter(Callee.COUNTS::contains)
                .isPresent();
    }

    /** An argument that becomes part of the result is checked with the result. */
    private static void checkAsPartOf(TextExpression whole, List<SqlUse> parts) {
        parts.stream().filter(use -> SqlShapes.isPart(use.text(), whole)).forEach(SqlUse.Trait.CHECKED_ELSEWHERE::mark);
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
                .or(() -> text && !isMessage(call) ? onlyStatement(callee, values) : Optional.empty());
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
                && callee.flatMap(body.module().methods()::declaration).isEmpty();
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

    private void recordCall(Expression.Call call, Callee callee, List<Value> values, Optional<Value> given) {
        List<Span> spans = call.arguments().stream().map(Expression::span).toList();
        boolean inPlace = given.filter(Value.Text.class::isInstance).isPresent();
        body.evaluatedCalls().add(new MethodState.EvaluatedCall(callee, call.span(), values, spans, inPlace));
    }

    /**
     * Assumes that a method which transforms one statement, such as by prefixing its tables, returns a similar one,
     * which proves nothing. A query could be turned into a write, so it requires source code that adds nothing.
     */
    private Optional<Value> onlyStatement(Optional<Callee> callee, List<Value> values) {
        List<Value> statements = values.stream().filter(SqlShapes::isWhole).toList();
        if (statements.size() != 1) {
            return Optional.empty();
        }
        boolean kept = SqlShapes.isWrite(statements.get(0))
                || callee.filter(known -> body.module()
                                        .methods()
                                        .declaration(known)
                                        .flatMap(Method::body)
                                        .isPresent()
                                && StringTemplates.of(body.module(), known)
                                        .templates()
                                        .isEmpty())
                        .isPresent();
        // A method that may not write has already been reported for passing the statement on.
        boolean mayWrite = body.place().method().isEmpty()
                || body.isInlined()
                || body.place().permission() instanceof Permission.FencedWrite;
        return Optional.of(statements.get(0))
                .filter(any -> kept)
                .map(statement -> mayWrite ? StringModel.approximate(statement) : statement);
    }

    private boolean runs(Callee callee, int argument) {
        int at = Math.min(argument, callee.parameters() - 1);
        return callee.texts().contains(at)
                || StringTemplates.ofPrivate(body.module(), callee).executed().contains(at);
    }

    /** Accounts for the SQL and the mutable objects that were passed. */
    private void afterCall(
            Expression.Call call, Optional<String> owner, List<Value> values, List<SqlUse> texts, boolean evaluated) {
        MethodState callee = body.inlined().get(call);
        if (evaluated && callee != null) {
            boolean runs = callee.uses().stream().anyMatch(SqlUse::needsBindings);
            for (SqlUse use : texts) {
                if (runs) {
                    use.mark(SqlUse.Trait.BOUND_ELSEWHERE);
                }
                // The callee continues the builder, which is checked where it is executed.
                if (values.stream()
                        .anyMatch(value -> !value.cells().isEmpty()
                                && value instanceof Value.Text text
                                && TextExpression.growth(text.text(), use.text())
                                        .isPresent())) {
                    body.uses().remove(use);
                }
            }
            return;
        }
        // A field initializer only stores its SQL in an object.
        boolean stored = body.place().method().isEmpty()
                && owner.flatMap(body.module()::type).isPresent();
        if (!stored
                && (body.place().permission() instanceof Permission.FencedWrite
                        || values.stream().anyMatch(Value::isClaim))
                && owner.filter(type -> Libraries.ALL.knows(type) || type.startsWith("java."))
                        .isEmpty()) {
            texts.forEach(SqlUse.Trait.ESCAPES::mark);
        }
        // A wrapper that takes SQL, or a mapper method, is assumed to only bind its values.
        boolean binds = texts.stream().anyMatch(use -> use.isRun() || SqlShapes.isWhole(new Value.Text(use.text())))
                || body.callees().of(call).filter(Callee::isFencedWrite).isPresent();
        Escapes escapes = new Escapes(body);
        for (int i = 0; i < values.size(); i++) {
            if (!escapes.isClosure(call.arguments().get(i)) && !(binds && Sequences.isRow(values.get(i)))) {
                escapes.pass(call, values.get(i));
            }
        }
    }

    /** Whether the callee at most returns the strings passed to it, so that they are checked later, when complete. */
    private boolean isFollowed(Expression.Call call, List<SqlUse> texts) {
        MethodState callee = body.inlined().get(call);
        return callee != null
                && !texts.isEmpty()
                && body.place().permission() instanceof Permission.FencedWrite
                && texts.stream().allMatch(use -> !use.isRun() && SqlShapes.isWrite(new Value.Text(use.text())))
                && callee.uses().stream().allMatch(sql -> sql.is(SqlUse.Trait.RETURNED));
    }

    /** Whether an argument is a parameter, or a local variable that is used after the call. */
    private boolean isUsedAgain(Expression argument) {
        BodySyntax syntax = body.types().syntax();
        return syntax.variable(argument)
                .map(LocalVariable::declaration)
                .filter(declaration -> body.place()
                                .method()
                                .filter(method -> method.parameters().contains(declaration))
                                .isPresent()
                        || syntax.uses(declaration).stream()
                                .anyMatch(use ->
                                        use.span().start() > argument.span().end()))
                .isPresent();
    }
}
