package dev.fencing.code;

import dev.fencing.code.library.Operation;
import dev.fencing.code.library.Prose;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.value.BuiltStatement;
import dev.fencing.code.value.Lattice;
import dev.fencing.code.value.SqlUse;
import dev.fencing.code.value.Store;
import dev.fencing.code.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Reads calls, each with the chain of calls that it is made on: who knows what to do with one is asked in turn. */
final class CallReader {

    private final Body body;
    private final ExpressionReader reader;
    private final Callees callees;
    private boolean logging;
    private final ListedTexts listed;
    private final TextCalls texts;
    private final ListedValues lists;
    private final GivenValues givenValues;
    private final LibraryCalls libraries;
    private final StatementBuilders builders;
    private final WrapperCalls wrappers;
    private final ClauseCalls clauses;
    private final ClaimCalls claims;
    private final ScriptFiles files;
    private final MethodReferences references;
    private final MethodCalls methods;
    private final NewObjects objects;

    CallReader(Body body, ExpressionReader reader) {
        this.body = body;
        this.reader = reader;
        this.callees = new Callees(body, reader);

        this.listed = new ListedTexts(body, reader);
        this.texts = new TextCalls(body, reader, listed);
        this.lists = new ListedValues(body, reader);
        this.givenValues = new GivenValues(body, reader);
        this.builders = new StatementBuilders(body, reader);
        this.wrappers = new WrapperCalls(body, reader, builders);
        this.libraries = new LibraryCalls(body, reader, givenValues, wrappers);
        this.clauses = new ClauseCalls(body, reader);
        this.claims = new ClaimCalls(body, reader);
        this.files = new ScriptFiles(body, reader);
        this.references = new MethodReferences(body, reader, callees, libraries);
        Arguments arguments = new Arguments(body, reader, listed, references);
        this.methods = new MethodCalls(body, reader, callees, arguments);
        this.objects = new NewObjects(body, reader, callees, arguments, texts, libraries, builders, wrappers);
    }

    Callees callees() {
        return callees;
    }

    /** Whether the arguments of a logging call are being evaluated. */
    boolean isLogging() {
        return logging;
    }

    ClaimCalls claims() {
        return claims;
    }

    ListedTexts listed() {
        return listed;
    }

    Value reference(Expression.Reference reference) {
        return references.read(reference, Optional.empty());
    }

    Value made(Expression.New made) {
        return objects.read(made);
    }

    /** A call with the chain of calls that its receiver is, from the first to the last. */
    Value read(Expression.Call last) {
        Deque<Expression.Call> chain = new ArrayDeque<>();

        Expression at = last;
        while (at instanceof Expression.Call call) {
            chain.push(call);

            at = call.receiver().orElse(null);
        }

        Optional<Expression> first = chain.element().receiver();
        Optional<Value> receiver = first.map(reader::read);
        Optional<String> type = first.flatMap(expression ->
                reader.types().named(expression).or(() -> reader.types().of(expression)));
        while (!chain.isEmpty()) {
            Expression.Call call = chain.pop();
            Optional<String> receiverType = type;
            Optional<String> owner = call.facts().owner().or(() -> receiverType).or(() -> callees.statically(call));
            boolean logs = logs(call, owner)
                    || (owner.isEmpty()
                            && call.receiver()
                                    .map(body.calls()::get)
                                    .filter(CallSite::logs)
                                    .isPresent());
            body.calls()
                    .put(
                            call,
                            new CallSite(
                                    owner.orElse(""),
                                    Optional.empty(),
                                    callees.operations(owner, call.name()),
                                    logs,
                                    false));
            Value result = apply(call, receiver, owner);
            receiver = Optional.of(result);
            type = callees.learnType(call, owner);
        }
        return receiver.orElseGet(Value::unknown);
    }

    private Value apply(Expression.Call call, Optional<Value> receiver, Optional<String> owner) {
        Optional<Value> result = receiver.flatMap(value -> on(value, call, owner));
        if (result.isPresent()) {
            return result.get();
        }
        Optional<Value> made = texts.making(call, owner)
                .or(() -> clauses.onItself(call))
                .or(() -> new ConstantObjects(body, reader).asked(call));
        if (made.isPresent()) {
            return made.get();
        }
        if (isFree(call, owner)) {
            if (TextCalls.compares(call.name())
                    && call.receiver().filter(Expression.Call.class::isInstance).isPresent()) {
                // List.of("clear", "delete from inventory").contains(command)
                receiver.ifPresent(listed -> Neighbours.tell(listed, body.uses()));
            }
            boolean outer = logging;
            logging = logs(call, owner);
            call.arguments().forEach(this::free);
            logging = outer;
            return Value.other(reader.written(call.span()));
        }
        List<Operation> operations = callees.operations(owner.or(() -> callees.ownerOfItself(call)), call.name());
        if (operations.stream().anyMatch(each -> SentRequests.isOne(each, call.arguments()))) {
            body.effects().add(call.span());
        }

        if (operations.stream().anyMatch(Operation.BeginsExecution.class::isInstance)) {
            body.executions().add(call.span());
        }
        if (files.run(call.arguments(), operations)) {
            return Value.other(reader.written(call.span()));
        }
        Optional<Value> built = clauses.begins(call, operations)
                .or(() -> files.opened(call, call.arguments(), operations))
                .or(() -> new DynamicSqlModel(body, reader).onCall(call, owner, operations))
                .or(() -> wrappers.begun(call, operations))
                .or(() -> builders.onColumn(call))
                .or(() -> builders.call(call, owner, operations))
                .or(() -> builders.begunBy(call, callees.typeOf(call, owner)))
                .or(() -> owner.filter(callees::isKnown).isPresent() ? Optional.empty() : builders.begins(call));
        if (built.isPresent()) {
            return built.get();
        }
        if (operations.isEmpty()) {
            libraries.wrapped(call, owner);
        }
        boolean writesRow = operations.stream().anyMatch(Operation.WritesRow.class::isInstance);
        Optional<Value> known = !writesRow && callees.isDeclaredHere(call, owner)
                ? Optional.empty()
                : libraries.call(call, owner.orElse(""), operations);
        return known.orElseGet(() -> methods.read(call, receiver, owner, operations));
    }

    /** What is given to a method that runs no text: neither does it run one that a lambda gives it. */
    private void free(Expression argument) {
        int before = body.uses().size();
        reader.read(argument);
        if (argument instanceof Expression.Lambda lambda
                && lambda.body() instanceof Statement.Return returned
                && returned.value().isPresent()) {
            Span given = returned.value().get().span();
            body.uses()
                    .subList(before, body.uses().size())
                    .removeIf(use -> !use.isRun() && use.at().equals(given));
        }
    }

    /** A call on something that is known; nothing if that makes no difference. */
    private Optional<Value> on(Value receiver, Expression.Call call, Optional<String> owner) {
        Value asked = receiver instanceof Value.Kept kept ? new Value.Text(kept.text()) : receiver;
        return texts.onText(call, asked)
                .or(() -> new DynamicSqlModel(body, reader).onValue(call, receiver, owner))
                .or(() -> onStatement(receiver, call))
                .or(() -> onValues(receiver, call, owner))
                .or(() -> claims.on(receiver, call));
    }

    /** A call on a statement, or on what becomes one. */
    private Optional<Value> onStatement(Value receiver, Expression.Call call) {
        if (receiver instanceof Value.Listed list) {
            return listed.on(call, list);
        }
        if (receiver instanceof Value.Prepared && claims.isReadByClaim(call)) {
            // A mapper of rows, which is given none of the statement itself.
            call.arguments().forEach(reader::read);
            return Optional.of(Value.unknown());
        }
        if (receiver instanceof Value.Prepared prepared) {
            Store before = body.memory().store();
            List<Value> results = new ArrayList<>();
            List<Store> after = new ArrayList<>();
            for (SqlUse use : prepared.uses()) {
                body.memory().restore(before);
                results.add(libraries.onPrepared(call, use));
                after.add(body.memory().store());
            }
            after.stream().reduce(Store::join).ifPresent(body.memory()::restore);
            return Optional.of(Lattice.joinAll(results, call.span()));
        }
        if (receiver instanceof Value.Building building) {
            return Optional.of(onBuilding(call, building));
        }
        if (receiver instanceof Value.Wrapped gathered) {
            return Optional.of(wrappers.on(call, gathered));
        }
        if (receiver instanceof Value.Clauses given) {
            return Optional.of(clauses.on(call, given));
        }
        return receiver instanceof Value.Fragment part ? builders.onPart(call, part) : Optional.empty();
    }

    /** A call on values that are gathered for a statement. */
    private Optional<Value> onValues(Value receiver, Expression.Call call, Optional<String> owner) {
        Optional<Value> same = lists.mutate(call, receiver)
                .or(() -> receiver instanceof Value.Row row ? lists.onRow(call, row) : Optional.empty());
        if (same.isPresent()) {
            return same;
        }
        Optional<Value.Named> named =
                receiver instanceof Value.Named given ? Optional.of(given) : givenValues.filled(call, receiver, owner);
        return named.map(values -> givenValues.onNamed(call, values)).or(() -> lists.handedOn(call, receiver, owner));
    }

    private Value onBuilding(Expression.Call call, Value.Building building) {
        List<Operation> steps = building.statements().get(0).library().ofSteps(call.name());
        if (steps.stream().noneMatch(Operation.Executes.class::isInstance)) {
            return builders.onBuilding(call, building, steps);
        }
        Value result = Value.unknown();
        for (BuiltStatement statement : building.statements()) {
            result = libraries.onPrepared(call, reader.use(statement));
        }
        return result;
    }

    private boolean isFree(Expression.Call call, Optional<String> owner) {
        boolean asks = owner.filter(type -> TextCalls.asks(type, call.name())).isPresent()
                || (call.receiver().isPresent()
                        && TextCalls.compares(call.name())
                        && !callees.isDeclaredHere(call, owner));
        boolean ofException = call.receiver().isEmpty()
                && (call.name().equals("super") || call.name().equals("this"))
                && body.module().isThrown(body.place().className());
        return asks
                || ofException
                || logs(call, owner)
                || callees.operations(owner, call.name()).stream().anyMatch(Operation.Free.class::isInstance);
    }

    private boolean logs(Expression.Call call, Optional<String> owner) {
        return (call.receiver().orElse(null) instanceof Expression.Name name
                        && Prose.isLoggerCall(name.name(), call.name()))
                || callees.operations(owner, call.name()).stream().anyMatch(Operation.Tells.class::isInstance);
    }
}
