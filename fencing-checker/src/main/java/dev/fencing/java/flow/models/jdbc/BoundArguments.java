package dev.fencing.java.flow.models.jdbc;

import dev.fencing.java.flow.models.jdk.NamedParameterModel;
import dev.fencing.java.flow.models.jdk.ValueListModel;
import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.Operation.Values;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Indexes;
import dev.fencing.java.values.PositionalBindings;
import dev.fencing.java.values.Sequences;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Binds the arguments of a library call to the parameters of its statement. */
record BoundArguments(MethodState body, Evaluator evaluator, NamedParameterModel given) {

    /** Binds all values of a call. If it returns {@code rows}, one argument may be a row mapper. */
    void all(Expression.Call call, SqlUse use, Values values, boolean rows) {
        List<Expression> arguments = call.arguments();
        if (values instanceof Values.InOrder inOrder) {
            for (int i = inOrder.from(); i < arguments.size(); i++) {
                Expression argument = inside(arguments.get(i));
                boolean batch = call.name().startsWith("batch") || call.name().equals("executeBatch");
                // In batchUpdate(sql, items, size, setter), only the setter binds.
                boolean each = batch && arguments.size() == inOrder.from() + 3;

                if (each && argument instanceof Expression.Lambda setter) {
                    Optional<Value> item =
                            Sequences.element(evaluator.read(arguments.get(inOrder.from())), call.span());
                    evaluator
                            .closures()
                            .once(
                                    setter,
                                    Stream.concat(Stream.of(new Value.Prepared(use)), item.stream())
                                            .toList());
                    use.complete();
                } else if (each && body.variables().valueOf(argument) instanceof Value.Closure) {
                    bindNext(use, argument, true);
                } else if (rows
                        && argument instanceof Expression.Lambda mapper
                        && mapper.parameters().size() == 2
                        && !EpochTypes.of(body.module()).tables().isEmpty()
                        && !body.place().claims()) {
                    // A row mapper gets the result set, and so cannot replace the values that select the rows.
                    evaluator.closures().lambda(mapper, Optional.empty());
                } else if (!binder(argument, use) && !(rows && i == inOrder.from() && isMapper(argument)) && !each) {
                    bindNext(use, argument, batch);
                }
            }
        } else if (values instanceof Values.ByName byName) {
            for (int i = byName.map(); i < arguments.size(); i++) {
                Expression argument = inside(arguments.get(i));
                if (!binder(argument, use)) {
                    Value value = evaluator.read(argument);
                    if (i == byName.map()) {
                        use.bindAll(given.named(argument, value));
                    }
                }
            }
        } else {
            arguments.stream()
                    .skip(1)
                    .map(this::inside)
                    .filter(argument -> !binder(argument, use))
                    .forEach(evaluator::read);
        }
    }

    /** Binds an entry of a batch, or the join of {@code several} parameter objects. */
    void row(Expression entry, SqlUse row, boolean several) {
        Expression argument = inside(entry);
        if (several || isNamed(argument)) {
            row.bindAll(given.named(argument, evaluator.read(argument)));
        } else if (!binder(argument, row)) {
            bindNext(row, argument, false);
        }
        row.complete();
    }

    /** Binds the join of all rows of a batch. */
    private void bindRows(SqlUse use, Value rows, Span at) {
        if (rows instanceof Value.Row all) {
            for (Value each : all.elements().stream().map(Value::current).toList()) {
                if (each instanceof Value.Row row) {
                    for (int i = 0; i < row.elements().size(); i++) {
                        use.positions()
                                .set(i + 1, evaluator.bound(row.elements().get(i), at));
                    }
                } else {
                    use.positions().setFrom(1, each, body.seen(at));
                }
            }
        }
    }

    private void bindNext(SqlUse use, Expression argument, boolean batch) {
        Value value = evaluator.read(argument);
        if (value instanceof Value.Closure setter) {
            setter.once(List.of(new Value.Prepared(use)));
            return;
        }
        if (batch) {
            evaluator.consume(value, argument.span(), true);
            if (value instanceof Value.Sequence || (value instanceof Value.Plain && isMany(argument))) {
                use.positions()
                        .addAll(value, evaluator.bound(value, argument.span()).at());
            }
            bindRows(use, value, argument.span());
            return;
        }
        if (value instanceof Value.Row row) {
            row.elements().forEach(each -> use.positions().add(evaluator.bound(each, argument.span())));
        } else if (value instanceof Value.Named named) {
            use.bindAll(named);
        } else if (value instanceof Value.Sequence || isMany(argument)) {
            use.positions()
                    .addAll(value, evaluator.bound(value, argument.span()).at());
        } else {
            use.positions().add(evaluator.bound(value, argument.span()));
        }
    }

    /** Whether an argument holds several values. A byte array is one value. */
    private boolean isMany(Expression argument) {
        boolean array = argument instanceof Expression.Call call && call.name().equals("toArray");
        return array
                || body.types()
                        .of(argument)
                        .filter(type -> (type.endsWith("[]") && !type.equals("byte[]")) || ValueListModel.isList(type))
                        .isPresent();
    }

    /** Removes casts and wrappers of bind values. */
    private Expression inside(Expression argument) {
        if (argument instanceof Expression.Cast cast && !cast.type().matches("[a-z]+")) {
            return inside(cast.value());
        }
        boolean hands = argument instanceof Expression.New made
                && made.body().isEmpty()
                && !made.arguments().isEmpty()
                && !(made.arguments().get(0) instanceof Expression.New)
                && Libraries.ALL.operations(body.qualified(made.type()), "<init>").stream()
                        .anyMatch(Operation.WrapsValues.class::isInstance);
        return hands
                ? ((Expression.New) argument).arguments().get(0)
                : evaluator.closures().resolve(argument);
    }

    /** Evaluates a callback that binds the statement, if the argument is one. */
    private boolean binder(Expression argument, SqlUse use) {
        if (argument instanceof Expression.Lambda lambda) {

            evaluator.closures().bind(lambda, new Value.Prepared(use));
            return true;
        }
        if (argument instanceof Expression.New made && made.body().isPresent()) {
            evaluator.closures().inner(made.body().get(), Optional.of(new Value.Prepared(use)));
            use.complete();
            return true;
        }
        if (bindsInMethod(argument, use)) {
            return true;
        }
        if (argument instanceof Expression.Reference) {
            evaluator.read(argument);
        }
        return argument instanceof Expression.Reference;
    }

    private boolean isMapper(Expression argument) {
        return argument instanceof Expression.ClassLiteral
                || argument instanceof Expression.New
                || body.types()
                        .of(argument)
                        .filter(type ->
                                type.endsWith("Mapper") || type.endsWith("Extractor") || type.endsWith("Handler"))
                        .isPresent();
    }

    /** Binds the arguments of a call on a prepared statement, and returns whether they had this form. */
    boolean one(Expression.Call call, SqlUse use, Values values) {
        List<Expression> arguments = call.arguments();
        if (values instanceof Values.One || values instanceof Values.OneFromZero) {
            if (arguments.size() < 2) {
                return false;
            }
            Value place = evaluator.read(arguments.get(0));
            Value value = evaluator.read(arguments.get(1));
            if (Sequences.holdsEpochsWithGaps(value)) {
                // No claim has the epoch null or 0, so such an element matches no row.
                use.mark(SqlUse.Trait.EPOCHS_WITH_GAPS);
                value = Value.claim();
            }
            SqlUse.Bound bound = evaluator.bound(call.name().endsWith("Null") ? Value.nothing() : value, whole(call));
            if (value.isClaim()) {
                use.rebinding()
                        .bindEpoch(
                                place.number()
                                        .map(String::valueOf)
                                        .or(place::string)
                                        .orElse(call.span().toString()),
                                body.memory());
            }
            if (place instanceof Value.Text || body.types().hasType(arguments.get(0), Names::isTextType)) {
                place.string()
                        .ifPresentOrElse(
                                name -> use.bind(name, bound),
                                () -> use.mayRebind(NamedParameterModel.mayEqual(evaluator.text(place, call.span()))));
            } else {
                bindAt(arguments.get(0), place, values instanceof Values.One ? 0 : 1, use.positions(), bound);
            }
            return true;
        }
        if (values instanceof Values.InOrder) {
            boolean map = arguments.size() == 1 && isNamed(arguments.get(0));
            if (map) {
                return false;
            }
            use.rebinding().append(body.memory());
            arguments.forEach(argument -> bindNext(use, argument, false));
            return true;
        }
        if (values instanceof Values.ByName && !arguments.isEmpty()) {
            Expression object = arguments.get(arguments.size() - 1);
            Value.Keyed held = given.named(object, evaluator.read(object));
            Optional<String> prefix = arguments.size() == 2
                    ? evaluator.read(arguments.get(0)).string().map(name -> name + ".")
                    : Optional.empty();
            use.bindAll(held, prefix.orElse(""));
            return true;
        }
        return false;
    }

    /** The arguments of a call in a chain: the statement that binds is long, its own part of it is not. */
    private static Span whole(Expression.Call call) {
        List<Expression> arguments = call.arguments();
        return new Span(arguments.get(0).span().start(), call.span().end());
    }

    private boolean isNamed(Expression argument) {
        return body.types().hasType(argument, NamedParameterModel::isMap);
    }

    private void bindAt(Expression index, Value value, int offset, PositionalBindings positions, SqlUse.Bound bound) {
        Optional<Integer> position = value.number().map(number -> number + offset);
        boolean counter = (index instanceof Expression.Operation operation
                        && operation.operator().contains("++"))
                || (index instanceof Expression.Name && isIncremented(index));
        if (counter) {
            positions.setNext(position, bound, body.memory());
        } else if (position.isEmpty()) {
            int lowest = offset + Indexes.lowest(index);
            if (Indexes.followsList(index)) {
                positions.setAfterList(lowest, bound);
            } else {
                positions.setAnywhere(lowest, bound);
            }
        } else if (index instanceof Expression.Concatenation) {
            positions.setComputed(position.get(), bound);
        } else {
            positions.set(position.get(), bound);
        }
    }

    private boolean isIncremented(Expression index) {
        BodySyntax syntax = body.syntax();
        return syntax.usesOf(index)
                .anyMatch(use -> syntax.change(use).orElse(null) instanceof Expression.Operation step
                        && step.operator().contains("++"));
    }

    /** Evaluates the method of a setter object, or a referenced method, that takes the statement. */
    private boolean bindsInMethod(Expression argument, SqlUse use) {
        Expression object = argument instanceof Expression.Reference reference ? reference.target() : argument;
        Optional<ProgramIndex.Known> type = body.types().ofReceiver(object).flatMap(body.module()::type);
        List<Method> setters = type.stream()
                .flatMap(known -> known.type().methods().stream())
                .filter(method -> method.name()
                        .equals(argument instanceof Expression.Reference reference ? reference.name() : "setValues"))
                .filter(method -> !method.parameters().isEmpty()
                        && method.parameters().get(0).type().endsWith("Statement"))
                .toList();
        if (setters.size() != 1 || !body.mayInline()) {
            return false;
        }
        evaluator.read(object);
        List<Value> arguments =
                new ArrayList<>(Collections.nCopies(setters.get(0).parameters().size(), Value.unknown()));
        arguments.set(0, new Value.Prepared(use));
        evaluator.invoke(type.orElseThrow(), setters.get(0), arguments, argument.span());
        use.complete();
        return true;
    }
}
