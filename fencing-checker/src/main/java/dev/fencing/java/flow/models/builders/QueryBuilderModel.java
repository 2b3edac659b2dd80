package dev.fencing.java.flow.models.builders;

import dev.fencing.java.flow.models.generated.BuilderNames;
import dev.fencing.java.flow.models.jdk.ValueListModel;
import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.models.spi.LibraryModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.QueryDsl;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.BuiltStatement;
import dev.fencing.java.values.Entries;
import dev.fencing.java.values.RawSql;
import dev.fencing.java.values.StatementParts;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Value.Fragment;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.Formats;
import dev.fencing.java.values.strings.TextExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Renders the calls of a query builder as SQL. */
public final class QueryBuilderModel implements LibraryModel {

    private static final Set<String> ROWS = Set.of("row", "of", "asList");

    private final MethodState body;
    private final Evaluator evaluator;

    public QueryBuilderModel(MethodState body, Evaluator evaluator) {
        this.body = body;
        this.evaluator = evaluator;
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
                .or(() -> new BuilderTargets(body, evaluator)
                        .byHelper(call, body.types().of(call)))
                .or(() -> owner.filter(body.callees()::isKnown).isPresent()
                        ? Optional.empty()
                        : call(call, Optional.empty(), new BuilderTargets(body, evaluator).ofUnknown(call)));
    }

    /** Whether a call on an unknown receiver has the name and the first argument of a builder's method. */
    public boolean takesTable(Expression.Call call) {
        return !new BuilderTargets(body, evaluator).ofUnknown(call).isEmpty();
    }

    @Override
    public Optional<Value> onNew(Expression.New made, String type, List<Operation> operations) {
        return call(LibraryModel.asCall(made), Optional.of(type), operations);
    }

    /** Evaluates a call that starts a statement or returns a fragment. */
    Optional<Value> call(Expression.Call call, Optional<String> owner, List<Operation> operations) {
        boolean ofPart = owner.isPresent() && body.module().hasSupertype(owner.get(), Libraries.ALL::isPart);
        Optional<Fragment> receiver = call.receiver()
                .filter(each -> ofPart && !names().isPath(each))
                .map(each -> Fragment.unknown(each.span()));
        for (Operation operation : operations) {
            if (operation instanceof Operation.Builds builds && call.arguments().size() > builds.table()) {
                return begin(call, owner, builds);
            }
            Optional<Value> part = part(call, receiver, operation);
            if (part.isPresent()) {
                collected(call, part.get());
                return part;
            }
        }
        return Optional.empty();
    }

    private Optional<Value> begin(Expression.Call call, Optional<String> owner, Operation.Builds builds) {
        Optional<Value> statement = new BuilderTargets(body, evaluator).by(call, owner, builds);
        if (statement.isPresent() && statement.get() instanceof Value.Building building) {
            List<Fragment> columns = fragments(call.arguments()
                    .subList(builds.table() + 1, call.arguments().size()));
            building.change(each -> each.columns(columns));
        }
        return statement;
    }

    /** Evaluates a step of a builder. */
    Value onBuilding(Expression.Call call, Value.Building building, List<Operation> steps) {
        List<Expression> arguments = call.arguments();
        for (Operation step : steps) {
            if (step instanceof Operation.Assigns && call.name().equals("setNull") && arguments.size() == 1) {
                assign(building, fragment(arguments.get(0)), Fragment.of("NULL", call.span()));
            } else if (step instanceof Operation.Assigns) {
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
                building.statements().forEach(evaluator::use);
                building.statements().forEach(BuiltStatement::batch);
            } else if (step instanceof Operation.Restricts restricts) {
                restricted(arguments, restricts.joiner(), building);
            } else if (step instanceof Operation.Joins) {
                return joined(arguments, building);
            } else if (step instanceof Operation.OnExisting existing) {
                building.change(each -> each.onExisting(existing.updates()));
            } else if (step instanceof Operation.Narrows) {
                building.change(
                        fragments(arguments).stream().anyMatch(Fragment::loose)
                                ? StatementParts::loosen
                                : StatementParts::narrow);
            } else if (step instanceof Operation.NoEffect) {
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

    /** Assigns one column, a row of columns or a map. The columns of a record are unknown. */
    private void assigned(List<Expression> arguments, Value.Building building, Span at) {
        List<Expression> columns = arguments.isEmpty() ? List.of() : row(arguments.get(0));
        boolean many = !arguments.isEmpty() && body.types().hasType(arguments.get(0), ValueListModel::isList);
        if (arguments.size() == 2 && columns.isEmpty() && !many) {
            assign(building, fragment(arguments.get(0)), value(arguments.get(1)));
            return;
        }
        List<Expression> values = arguments.size() == 2 ? row(arguments.get(1)) : List.of();
        if (!columns.isEmpty() && columns.size() == values.size()) {
            for (int i = 0; i < columns.size(); i++) {
                assign(building, fragment(columns.get(i)), value(values.get(i)));
            }
        } else if (arguments.size() == 1 && evaluator.read(arguments.get(0)) instanceof Value.Named named) {
            assigned(named.entries(), building, at);
        } else {
            arguments.forEach(evaluator::read);
            building.change(StatementParts::leaveOpen);
        }
    }

    private void assigned(Entries values, Value.Building building, Span at) {
        values.all().forEach((name, value) -> {
            if (values.isDefinite(name)) {
                assign(building, Fragment.of(name, at), Fragment.parameter(parameter(name), value));
            }
        });
        if (values.isOpen() || values.all().isEmpty()) {
            building.change(StatementParts::leaveOpen);
        }
    }

    private void assign(Value.Building building, Fragment column, Fragment value) {
        building.statements().forEach(each -> each.assign(column, value, true));
    }

    /** {@code row(A, B)}, {@code List.of(A, B)} */
    static List<Expression> row(Expression expression) {
        return expression instanceof Expression.Call call && ROWS.contains(call.name()) ? call.arguments() : List.of();
    }

    /** Returns the name of the parameter to which an expression is bound. */
    public static String parameter(String written) {
        return "value_" + written.replaceAll("\\W+", "_");
    }

    private void restricted(List<Expression> arguments, String joiner, Value.Building building) {
        boolean named = arguments.size() > 1
                && arguments.get(0) instanceof Expression.Select operator
                && operator.target() instanceof Expression.Name type
                && type.name().equals("Operator");
        boolean widens = named && !((Expression.Select) arguments.get(0)).name().equals("AND");
        Optional<Fragment> written = written(arguments);
        List<Fragment> conditions = written.map(sql -> List.of(sql.looseIf(
                        RawSql.isLoose(sql.enclosed(arguments.get(0).span()).text()))))
                .orElseGet(() -> fragments(named ? arguments.subList(1, arguments.size()) : arguments));
        Supplier<List<Fragment>> operands = () -> written.isPresent()
                ? conditions
                : arguments.stream().map(new BuilderTerms(body, this)::operands).toList();
        building.statements().forEach(each -> each.restrict(conditions, operands, widens ? "OR" : joiner));
    }

    /** Evaluates plain SQL with its parameters: {@code "writer_epoch < ?", epoch}. */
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

    /** Joins a table, or returns the root of a criteria statement. */
    private Value joined(List<Expression> arguments, Value.Building building) {
        if (arguments.isEmpty() || arguments.get(0) instanceof Expression.ClassLiteral) {
            return Fragment.NONE;
        }
        Expression table = arguments.get(0);
        Fragment other = names().table(table).orElseGet(() -> Fragment.unknown(table.span()));
        building.change(each -> each.join(other));
        return building;
    }

    /** A call on a part of a statement. */
    Optional<Value> onPart(Expression.Call call, Fragment receiver) {
        Optional<Value> made = Libraries.ALL.onPart(call.name()).stream()
                .flatMap(operation -> part(call, Optional.of(receiver), operation).stream())
                .findFirst();
        made.ifPresent(condition -> collected(call, condition));
        return made.map(each -> each instanceof Fragment part ? part.looseIf(receiver.loose()) : each)
                .or(() -> names().aliased(call, receiver))
                .or(() -> receiver.loose()
                        ? Optional.of(Fragment.unknown(call.span()).looseIf(true))
                        : Optional.empty());
    }

    /** A call on a mutable condition also changes its variable. */
    private void collected(Expression.Call call, Value condition) {
        body.variables()
                .find(Trees.root(call))
                .filter(variable -> call.receiver().map(Trees::chain).orElse(List.of()).stream()
                        .noneMatch(step -> step.name().equals("getValue")))
                .filter(variable -> variable.type().equals(QueryDsl.BUILDER))
                .ifPresent(variable -> variable.set(condition));
    }

    /** Evaluates a comparison on a column of a generated class. */
    Optional<Value> onColumn(Expression.Call call) {
        Optional<Expression> receiver = call.receiver();
        boolean compares = receiver.orElse(null) instanceof Expression.Select
                && Libraries.ALL.onPart(call.name()).stream()
                        .anyMatch(each -> each instanceof Operation.Compares
                                || each instanceof Operation.Calculates
                                || each instanceof Operation.TestsMembership);
        return compares && receiver.isPresent()
                ? names().column(receiver.get()).flatMap(column -> onPart(call, column))
                : Optional.empty();
    }

    private Optional<Value> part(Expression.Call call, Optional<Fragment> receiver, Operation operation) {
        Span at = call.span();
        List<Expression> arguments = call.arguments();
        if (operation instanceof Operation.Names named && !arguments.isEmpty()) {
            Fragment name = names().named(arguments.get(0), named.prefix(), receiver);
            // Only DSL.name("app", "inventory") takes several parts of a name.
            for (Expression part : arguments.subList(1, isQualified(call) ? arguments.size() : 1)) {
                name = names().named(part, "", Optional.of(name));
            }
            return Optional.of(name.looseIf(RawSql.isLoose(name.text())));
        } else if (operation instanceof Operation.Writes) {
            // jOOQ encloses plain SQL, and QueryDSL does not.
            boolean isPasted = QueryDsl.isTemplate(call.name());
            return written(arguments)
                    .or(() -> isPasted ? Optional.of(Fragment.unknown(at)) : Optional.empty())
                    .map(sql -> sql.looseIf(RawSql.isLoose((isPasted ? sql : sql.enclosed(at)).text())
                            || (isPasted && Expansion.strings(sql.text()).anyMatch(Alternative::isUnknown))))
                    .or(() -> fragments(arguments).stream()
                            .filter(Fragment::loose)
                            .findFirst())
                    .map(Value.class::cast);
        } else if (operation instanceof Operation.Same && !arguments.isEmpty()) {
            return Optional.of(value(arguments.get(0)));
        } else if (operation instanceof Operation.Compares compares) {
            return Optional.of(compared(operands(receiver, arguments, true), compares, at));
        } else if (operation instanceof Operation.Calculates calculates) {
            return Optional.of(new BuilderTerms(body, this).calculated(receiver, arguments, calculates.operator(), at));
        } else if (operation instanceof Operation.TestsMembership lists && receiver.isPresent()) {
            return Optional.of(new BuilderTerms(body, this).listed(receiver.get(), arguments, lists.operator(), at));
        } else if (operation instanceof Operation.Combines combines) {
            return Optional.of(combined(operands(receiver, arguments, false), combines.joiner(), at));
        } else if (operation instanceof Operation.Narrows && receiver.isPresent()) {
            boolean loose = fragments(arguments).stream().anyMatch(Fragment::loose);
            return Optional.of(
                    combined(List.of(receiver.get(), Fragment.unknown(at).looseIf(loose)), "AND", at));
        } else if (operation instanceof Operation.ConstantFragment says) {
            return Optional.of(Fragment.of(says.text(), at));
        } else if (operation instanceof Operation.Negates) {
            List<Fragment> operands = operands(receiver, arguments, false);
            Fragment of = operands.isEmpty() ? Fragment.unknown(at) : operands.get(0);
            // Hibernate's criteria can lose the second of two negations.
            if (Expansion.strings(of.text()).anyMatch(text -> text.matches("(?s)\\(*+NOT .*"))) {
                return Optional.of(Fragment.unknown(at).looseIf(of.loose()));
            }
            return Optional.of(Fragment.of("NOT ", at).then(of.enclosed(at)));
        }
        return Optional.empty();
    }

    /** {@code values} is whether the operands after the first are values rather than conditions. */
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
        return operands.size() < 2
                ? so
                : so.then(
                        JooqQueryModel.isQuery(operands.get(1))
                                ? operands.get(1).enclosed(at)
                                : operands.get(1));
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

    List<Fragment> fragments(List<Expression> expressions) {
        List<Fragment> all = new ArrayList<>();
        for (Expression expression : expressions) {
            Value value = read(expression);
            List<Value> parts = value instanceof Value.Row row ? row.elements() : List.of(value);
            parts.forEach(each -> all.add(fragment(each, expression.span())));
        }
        return all;
    }

    /** A column or a condition; a hole, if it is known to be neither. */
    private Fragment fragment(Expression expression) {
        return fragment(read(expression), expression.span());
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

    /** Returns a bind parameter for a value, and a column or expression unchanged. */
    public Fragment value(Expression expression) {
        Value value = read(expression);
        if (value instanceof Fragment fragment) {
            return fragment;
        }
        String written = evaluator.written(expression.span());
        return Fragment.parameter(parameter(written), evaluator.bound(value, expression.span()));
    }

    /** Returns the column that an expression names, or else its value. */
    Value read(Expression expression) {
        Optional<Fragment> column = names().column(expression);
        return column.isPresent() ? column.get() : evaluator.read(expression);
    }

    private BuilderNames names() {
        return new BuilderNames(body, evaluator);
    }
}
