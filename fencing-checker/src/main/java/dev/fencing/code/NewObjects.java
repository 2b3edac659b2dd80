package dev.fencing.code;

import dev.fencing.code.library.Operation;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Facts;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.Span;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.ProseNames;
import dev.fencing.code.value.Value;
import java.util.List;
import java.util.Optional;

/** Reads {@code new …}: what runs or keeps a text, an exception that only quotes it, an object with its values. */
final class NewObjects {

    private final Body body;
    private final ExpressionReader reader;
    private final Callees callees;
    private final Arguments arguments;
    private final TextCalls texts;
    private final LibraryCalls libraries;
    private final GivenValues givenValues;
    private final ClauseCalls clauses;
    private final StatementBuilders builders;
    private final WrapperCalls wrappers;
    private final ScriptFiles files;
    private final LambdaParameters lambdas;
    private final MadeObjects objects;

    NewObjects(
            Body body,
            ExpressionReader reader,
            Callees callees,
            Arguments arguments,
            TextCalls texts,
            LibraryCalls libraries,
            StatementBuilders builders,
            WrapperCalls wrappers) {
        this.body = body;
        this.reader = reader;
        this.callees = callees;
        this.arguments = arguments;
        this.texts = texts;
        this.libraries = libraries;
        this.givenValues = new GivenValues(body, reader);
        this.clauses = new ClauseCalls(body, reader);
        this.builders = builders;
        this.wrappers = wrappers;
        this.files = new ScriptFiles(body, reader);
        this.lambdas = new LambdaParameters(body, reader);
        this.objects = new MadeObjects(body, reader);
    }

    Value read(Expression.New made) {
        Optional<Value> text = texts.made(made);
        if (text.isPresent()) {
            return text.get();
        }
        Optional<Callee> constructor = body.module()
                .methods()
                .method(body.qualified(made.type()), "<init>", made.arguments().size());
        Optional<Value> named = givenValues.made(made);
        if (named.isPresent()) {
            return named.get();
        }
        List<Operation> operations = callees.operations(Optional.of(body.qualified(made.type())), "<init>");
        Optional<Value> file = files.opened(made, made.arguments(), operations);
        if (file.isPresent()) {
            return file.get();
        }
        if (files.run(made.arguments(), operations)) {
            return Value.other(reader.written(made.span()));
        }
        if (operations.stream().anyMatch(Operation.BeginsClauses.class::isInstance)) {
            return clauses.made(made);
        }
        Expression.Call as = new Expression.Call(made.span(), Optional.empty(), "<init>", made.arguments(), Facts.NONE);
        Optional<Value> built = wrappers.begun(as, operations)
                .or(() -> builders.call(as, Optional.of(body.qualified(made.type())), operations));
        if (built.isPresent()) {
            return built.get();
        }
        if (body.module().type(body.qualified(made.type())).isEmpty() && libraries.writes(as, operations)) {
            return Value.other(reader.written(made.span()));
        }
        if (operations.stream()
                .anyMatch(each -> each instanceof Operation.Prepares || each instanceof Operation.WritesTable)) {
            return libraries.call(as, body.qualified(made.type()), operations).orElseGet(Value::unknown);
        }
        if (operations.stream().anyMatch(each -> SentRequests.isOne(each, made.arguments()))) {
            body.effects().add(made.span());
        }
        boolean free = body.module().isThrown(body.qualified(made.type()))
                || operations.stream().anyMatch(Operation.Tells.class::isInstance);
        PassedValues passed = new PassedValues(body, reader, made.arguments());
        List<Value> values = passed.values();
        for (int i = 0; i < made.arguments().size(); i++) {
            Expression argument = made.arguments().get(i);
            int at = i;
            int before = body.uses().size();
            if (free) {
                Value value = reader.read(argument);
                passed.add(value, body.uses().size());
            } else {
                Optional<Parameter> parameter =
                        constructor.flatMap(taker -> body.module().parameter(taker, at));

                boolean told = ProseNames.isOne(made.type())
                        || parameter
                                .map(Parameter::name)
                                .filter(ProseNames::isOne)
                                .isPresent();
                Value value = arguments.read(
                        argument,
                        new Arguments.Taking(false, false, told),
                        Optional.empty(),
                        Optional.empty(),
                        () -> lambdas.ofParameter(parameter, constructor));
                passed.add(value, before);
            }
        }
        passed.bind(at -> constructor
                .flatMap(known -> body.module().parameter(known, at))
                .map(Parameter::many)
                .orElse(true));
        constructor.ifPresent(known -> arguments.passed(known, made.type(), made.arguments(), values));
        made.body().ifPresent(type -> reader.code().lent().inner(type, Optional.empty()));
        if (ExpressionReader.isToken(body.qualified(made.type()))) {
            token(made, values);
            return Value.claim();
        }
        return objects.made(made, constructor, values).orElseGet(() -> Value.other(reader.written(made.span())));
    }

    /** A token that is made up holds the epoch as its last: that of a claim, or what is to be said of it here. */
    private void token(Expression.New made, List<Value> values) {
        if (!values.isEmpty()) {
            int last = values.size() - 1;
            Span at = made.arguments().get(last).span();
            body.passed().add(new Body.Passed(made.type(), at, values.get(last).origin(reader.written(at))));
        }
    }
}
