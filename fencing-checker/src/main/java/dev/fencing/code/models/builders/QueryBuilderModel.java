package dev.fencing.code.models.builders;

import dev.fencing.code.library.Libraries;
import dev.fencing.code.library.Operation;
import dev.fencing.code.library.QueryDsl;
import dev.fencing.code.models.generated.BuilderNames;
import dev.fencing.code.models.jdk.ValueListModel;
import dev.fencing.code.spi.Evaluator;
import dev.fencing.code.spi.LibraryModel;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.value.NamedValues;
import dev.fencing.code.value.StatementParts;
import dev.fencing.code.value.Value;
import dev.fencing.code.value.Value.Fragment;
import dev.fencing.text.Formats;
import dev.fencing.text.TextExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Renders the calls of a query builder as SQL. */
public final class QueryBuilderModel implements LibraryModel {

    private static final Set<String> ROWS = Set.of("row", "of", "asList");

    private final MethodState body;
    private final Evaluator evaluator;
    private final BuilderNames names;
    private final BuilderTargets begun;

    public QueryBuilderModel(MethodState body, Evaluator evaluator) {
        this.body = body;
        this.evaluator = evaluator;
        this.names = new BuilderNames(body, evaluator);
        this.begun = new BuilderTargets(body, evaluator);
    }

    @Override
    public Optional<Value> onValue(Expression.Call call, Value receiver, Optional<String> owner) {
        if (receiver instanceof Value.Building building) {
            List<Operation> steps = building.statements().get(0).library().ofSteps(call.name());
            return steps.stream().anyMatch(Operation.Executes.class::isInstance)
                    ? Optional.empty()
                    : Optional.of(onBuilding(call, building, steps));
        }
        return receiver instanceof Fragment part ? onPart(call, part) : Optional.empty();
    }

    @Override
    public Optional<Value> onCall(Expression.Call call, Optional<String> owner, List<Operation> operations) {
        return onColumn(call)
                .or(() -> call(call, owner, operations))
                .or(() -> begun.byHelper(call, evaluator.callees().typeOf(call, owner)))
                .or(() -> owner.filter(evaluator.callees()::isKnown).isPresent()
                        ? Optional.empty()
                        : call(call, Optional.empty(), begun.ofUnknown(call)));
    }

    /** Whether a call on an unknown receiver has the name and the first argument of a builder's method. */
    public boolean takesTable(Expression.Call call) {
        return !begun.ofUnknown(call).isEmpty();
    }

    @Override
    public Optional<Value> onNew(Expression.New made, String type, List<Operation> operations) {
        return call(LibraryModel.asCall(made), Optional.of(type), operations);
    }

    /** A call that begins a statement, or that gives a part of one, by what the library's class says of it. */
    Optional<Value> call(Expression.Call call, Optional<String> owner, List<Operation> operations) {
        boolean ofPart = owner.isPresent()
                && body.module().withSupertypes(owner.get()).stream().anyMatch(Libraries.ALL::isPart);
        Optional<Fragment> receiver = call.receiver()
                .filter(each -> ofPart && !names.isPath(each))
                .map(each -> Fragment.unknown(each.span()));
        for (Operation operation : operations) {
            if (operation instanceof Operation.Builds builds && call.arguments().size() > builds.table()) {
                return begin(call, owner, builds);
            }
            Optional<Value> part = part(call, receiver, operation);
            if (part.isPresent()) {
                gathered(call, part.get());
                return part;
            }
        }
        return Optional.empty();
    }

    private Optional<Value> begin(Expression.Call call, Optional<String> owner, Operation.Builds builds) {
        Optional<Value> statement = begun.by(call, owner, builds);
        if (statement.isPresent() && statement.get() instanceof Value.Building building) {
            List<Fragment> columns = fragments(call.arguments()
                    .subList(builds.table() + 1, call.arguments().size()));
            building.change(each -> each.columns(columns));
        }
        return statement;
    }

    /** A call on a statement that is being put together. */
    Value onBuilding(Expression.Call call, Value.Building building, List<Operation> steps) {
        List<Expression> arguments = call.arguments();
        for (Operation step : steps) {
            if (step instanceof Operation.Assigns) {
                assigned(arguments, building, call.span());
            } else if (step instanceof Operation.AddsColumns) {
                List<Fragment> columns = fragments(arguments);
                building.change(each -> each.columns(columns));
            } else if (step instanceof Operation.AddsValues) {
                List<Fragment> row = arguments.stream().map(this::value).toList();
                building.change(each -> each.row(row));
            } else if (step instanceof Operation.BeginsRow) {
                building.change(each -> each.nextRow());
            } else if (step instanceof Operation.Batches) {
                building.statements().forEach(each -> each.batch(body.uses()::add));
            } else if (step instanceof Operation.Restricts restricts) {
                restricted(arguments, restricts.joiner(), building);
            } else if (step instanceof Operation.Joins) {
                return joined(arguments, building);
            } else if (step instanceof Operation.OnExisting existing) {
                building.change(each -> each.onExisting(existing.updates()));
            } else if (step instanceof Operation.Narrows) {
                arguments.forEach(evaluator::read);
                building.change(each -> each.narrow());
            } else if (step instanceof Operation.Keeps) {
                arguments.forEach(evaluator::read);
            } else {
                continue;
            }
            return building;
        }
        arguments.forEach(evaluator::read);
        building.change(each -> each.widen());
        return building;
    }

    /** A column and its value, as many as stand in two rows, or those in a map; of a record, nobody can say. */
    private void assigned(List<Expression> arguments, Value.Building building, Span at) {
        List<Expression> columns = arguments.isEmpty() ? List.of() : row(arguments.get(0));
        boolean many = !arguments.isEmpty()
                && evaluator
                        .types()
                        .of(arguments.get(0))
                        .filter(ValueListModel::isList)
                        .isPresent();
        if (arguments.size() == 2 && columns.isEmpty() && !many) {
            assign(building, fragment(arguments.get(0)), value(arguments.get(1)), true);
            return;
        }
        List<Expression> values = arguments.size() == 2 ? row(arguments.get(1)) : List.of();
        if (!columns.isEmpty() && columns.size() == values.size()) {
            for (int i = 0; i < columns.size(); i++) {
                assign(building, fragment(columns.get(i)), value(values.get(i)), true);
            }
        } else if (arguments.size() == 1 && evaluator.read(arguments.get(0)) instanceof Value.Named named) {
            assigned(named.values(), building, at);
        } else {
            arguments.forEach(evaluator::read);
            building.change(StatementParts::leaveOpen);
        }
    }

    private void assigned(NamedValues values, Value.Building building, Span at) {
        values.all().forEach((name, value) -> {
            if (values.isSure(name)) {
                assign(building, Fragment.of(name, at), Fragment.parameter(parameter(name), value), true);
            }
        });
        if (values.isOpen() || values.all().isEmpty()) {
            building.change(StatementParts::leaveOpen);
        }
    }

    private void assign(Value.Building building, Fragment column, Fragment value, boolean sure) {
        building.statements().forEach(each -> each.assign(column, value, sure));
    }

    /** {@code row(A, B)}, {@code List.of(A, B)} */
    private static List<Expression> row(Expression expression) {
        return expression instanceof Expression.Call call && ROWS.contains(call.name()) ? call.arguments() : List.of();
    }

    private static String parameter(String written) {
        return "value_" + written.replaceAll("\\W+", "_");
    }

    private void restricted(List<Expression> arguments, String joiner, Value.Building building) {
        boolean named = arguments.size() > 1
                && arguments.get(0) instanceof Expression.Select operator
                && operator.target() instanceof Expression.Name type
                && type.name().equals("Operator");
        boolean widens = named && !((Expression.Select) arguments.get(0)).name().equals("AND");
        Optional<Fragment> written = written(arguments);
        List<Fragment> conditions = written.map(List::of)
                .orElseGet(() -> fragments(named ? arguments.subList(1, arguments.size()) : arguments));
        building.statements().forEach(each -> each.restrict(conditions, widens ? "OR" : joiner));
    }

    /** {@code "writer_epoch < ?", epoch}: a part as text, with what is bound to its parameters. */
    public Optional<Fragment> written(List<Expression> arguments) {
        if (arguments.isEmpty() || !(evaluator.read(arguments.get(0)) instanceof Value.Text text)) {
            return Optional.empty();
        }
        List<Fragment> values = arguments.stream().skip(1).map(this::value).toList();
        TextExpression filled = Formats.filled(
                text.text(),
                values.stream().map(Fragment::text).toList(),
                arguments.get(0).span().start());
        return Optional.of(Fragment.of(filled)
                .binding(Fragment.listed(values, arguments.get(0).span())));
    }

    /** Another table; or what criteria call the root: the statement's own entity. */
    private Value joined(List<Expression> arguments, Value.Building building) {
        if (arguments.isEmpty() || arguments.get(0) instanceof Expression.ClassLiteral) {
            return Fragment.NONE;
        }
        Expression table = arguments.get(0);
        Fragment other = names.table(table).orElseGet(() -> Fragment.unknown(table.span()));
        building.change(each -> each.join(other));
        return building;
    }

    /** A call on a part of a statement. */
    Optional<Value> onPart(Expression.Call call, Fragment receiver) {
        Optional<Value> made = Libraries.ALL.onPart(call.name()).stream()
                .flatMap(operation -> part(call, Optional.of(receiver), operation).stream())
                .findFirst();
        made.ifPresent(condition -> gathered(call, condition));
        return made.or(() -> names.aliased(call, receiver));
    }

    /** What is called on a builder of conditions changes it, and gives it back. */
    private void gathered(Expression.Call call, Value condition) {
        body.variables()
                .find(Trees.root(call))
                .filter(variable -> call.receiver().map(Trees::chain).orElse(List.of()).stream()
                        .noneMatch(step -> step.name().equals("getValue")))
                .filter(variable -> variable.type().equals(QueryDsl.BUILDER))
                .ifPresent(variable -> variable.set(condition));
    }

    /** A call on what looks like a column of a generated class. */
    Optional<Value> onColumn(Expression.Call call) {
        Optional<Expression> receiver = call.receiver();
        boolean compares = receiver.orElse(null) instanceof Expression.Select
                && Libraries.ALL.onPart(call.name()).stream().anyMatch(Operation.Compares.class::isInstance);
        return compares && receiver.isPresent()
                ? names.column(receiver.get()).flatMap(column -> onPart(call, column))
                : Optional.empty();
    }

    private Optional<Value> part(Expression.Call call, Optional<Fragment> receiver, Operation operation) {
        Span at = call.span();
        List<Expression> arguments = call.arguments();
        if (operation instanceof Operation.Names named && !arguments.isEmpty()) {
            Fragment name = names.named(arguments.get(0), named.prefix(), receiver);
            // DSL.name("app", "inventory"); what else takes a name has other things behind it.
            for (Expression part : arguments.subList(1, isQualified(call) ? arguments.size() : 1)) {
                name = names.named(part, "", Optional.of(name));
            }
            return Optional.of(name);
        } else if (operation instanceof Operation.Writes) {
            return written(arguments).map(Value.class::cast);
        } else if (operation instanceof Operation.Same && !arguments.isEmpty()) {
            return Optional.of(value(arguments.get(0)));
        } else if (operation instanceof Operation.Compares compares) {
            return Optional.of(compared(operands(receiver, arguments, true), compares, at));
        } else if (operation instanceof Operation.Combines combines) {
            return Optional.of(combined(operands(receiver, arguments, false), combines.joiner(), at));
        } else if (operation instanceof Operation.Says says) {
            return Optional.of(Fragment.of(says.text(), at));
        } else if (operation instanceof Operation.Negates) {
            List<Fragment> operands = operands(receiver, arguments, false);
            Fragment of = operands.isEmpty() ? Fragment.unknown(at) : operands.get(0);
            return Optional.of(Fragment.of("NOT ", at).then(of.enclosed(at)));
        }
        return Optional.empty();
    }

    /** @param values whether what follows the first is a value to compare with, rather than a condition */
    private List<Fragment> operands(Optional<Fragment> receiver, List<Expression> arguments, boolean values) {
        List<Fragment> all = new ArrayList<>(receiver.stream().toList());
        for (Expression argument : arguments) {
            all.add(values && !all.isEmpty() ? value(argument) : fragment(argument));
        }
        return all;
    }

    private static Fragment compared(List<Fragment> operands, Operation.Compares compares, Span at) {
        if (operands.size() != compares.operands()) {
            return Fragment.unknown(at);
        }
        Fragment so = operands.get(0).then(" " + compares.operator() + " ", at);
        return operands.size() < 2 ? so : so.then(operands.get(1));
    }

    private static Fragment combined(List<Fragment> operands, String joiner, Span at) {
        if (operands.isEmpty()) {
            return Fragment.of(joiner.equals("AND") ? "TRUE" : "FALSE", at);
        }
        Fragment all = operands.get(0).enclosed(at);
        for (Fragment each : operands.subList(1, operands.size())) {
            all = all.then(" " + joiner + " ", at).then(each.enclosed(at));
        }
        return all;
    }

    private List<Fragment> fragments(List<Expression> expressions) {
        List<Fragment> all = new ArrayList<>();
        for (Expression expression : expressions) {
            Optional<Fragment> column = names.column(expression);
            Value value = column.isPresent() ? column.get() : evaluator.read(expression);
            List<Value> parts = value instanceof Value.Row row ? row.elements() : List.of(value);
            parts.forEach(each -> all.add(fragment(each, expression.span())));
        }
        return all;
    }

    /** A column or a condition; a hole, if it is known to be neither. */
    private Fragment fragment(Expression expression) {
        Optional<Fragment> column = names.column(expression);
        if (column.isPresent()) {
            return column.get();
        }
        return fragment(evaluator.read(expression), expression.span());
    }

    private static Fragment fragment(Value value, Span at) {
        if (value instanceof Fragment fragment) {
            return fragment;
        }
        return value instanceof Value.Text text ? Fragment.of(text.text()) : Fragment.unknown(at);
    }

    private static boolean isQualified(Expression.Call call) {
        return call.name().equals("name") || call.name().endsWith("quotedName");
    }

    /** A value that the library binds; a column or an expression stands for itself. */
    public Fragment value(Expression expression) {
        Optional<Fragment> column = names.column(expression);
        if (column.isPresent()) {
            return column.get();
        }
        Value value = evaluator.read(expression);
        if (value instanceof Fragment fragment) {
            return fragment;
        }
        String written = evaluator.written(expression.span());
        return Fragment.parameter(parameter(written), evaluator.bound(value, expression.span()));
    }
}
