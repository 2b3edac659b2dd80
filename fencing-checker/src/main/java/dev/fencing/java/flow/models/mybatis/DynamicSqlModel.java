package dev.fencing.java.flow.models.mybatis;

import dev.fencing.java.flow.models.builders.QueryBuilderModel;
import dev.fencing.java.flow.models.orm.ImplicitWrites;
import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.models.spi.LibraryModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.MyBatisDynamicSql;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.BuiltStatement;
import dev.fencing.java.values.RawSql;
import dev.fencing.java.values.StatementParts;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Value.Fragment;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Renders the statements of MyBatis Dynamic SQL, so that they are proved like any other SQL. */
public record DynamicSqlModel(MethodState body, Evaluator evaluator) implements LibraryModel {

    @Override
    public Optional<Value> onCall(Expression.Call call, Optional<String> owner, List<Operation> operations) {
        if (call.name().equals("into")
                && call.arguments().size() == 1
                && call.receiver()
                        .map(body.calls()::get)
                        .filter(site -> site.owner().equals(MyBatisDynamicSql.BUILDER))
                        .isPresent()) {
            return unmodelled(call, call.arguments().get(0));
        }
        if (operations.isEmpty()
                || !(operations.get(0) instanceof Operation.Builds builds)
                || owner.filter(MyBatisDynamicSql.LIBRARY.types()::contains).isEmpty()
                || call.arguments().isEmpty()) {
            return Optional.empty();
        }
        if (owner.get().equals(MyBatisDynamicSql.UTILITIES)) {
            return unmodelled(
                    call, call.arguments().get(Math.max(0, call.arguments().size() - 2)));
        }
        if (builds.verb() == Operation.Verb.INSERT && !call.name().equals("insertInto")) {
            return Optional.of(Value.unknown());
        }
        return Optional.of(new Value.Building(List.of(new BuiltStatement(
                        call.span(),
                        body.memory(),
                        builds.verb(),
                        name(call.arguments().get(0)),
                        MyBatisDynamicSql.LIBRARY,
                        Operation.Language.SQL)
                .withoutParentheses())));
    }

    /** A statement that is mapped from a record, or completed by a callback, proves nothing. */
    private Optional<Value> unmodelled(Expression.Call call, Expression table) {
        call.arguments().forEach(evaluator::read);
        ImplicitWrites.add(body, name(table).text(), call.span(), call.name()).amongAll();
        return Optional.of(Value.unknown());
    }

    @Override
    public Optional<Value> onValue(Expression.Call call, Value receiver, Optional<String> owner) {
        if (!(receiver instanceof Value.Building building)
                || !building.statements().get(0).library().name().equals(MyBatisDynamicSql.LIBRARY.name())) {
            return Optional.empty();
        }
        for (BuiltStatement statement : building.statements()) {
            if (call.receiver().orElse(null) instanceof Expression.Call set
                    && set.name().equals("set")
                    && set.arguments().size() == 1) {
                boolean bound = Set.of("equalTo", "toValue").contains(call.name())
                        && call.arguments().size() == 1;
                statement.assign(
                        name(set.arguments().get(0)),
                        bound ? value(call.arguments().get(0)) : Fragment.unknown(call.span()),
                        true);
            } else if (call.name().equals("where") || call.name().equals("and")) {
                if (call.name().equals("where")) {
                    // A second call replaces the first condition.
                    statement.restrict(List.of(), "");
                }
                if (call.arguments().stream()
                        .flatMap(each -> Trees.expressionsIn(each).stream())
                        .anyMatch(column -> RawSql.isLoose(name(column).text()))) {
                    statement.change(StatementParts::loosen);
                }
                condition(call)
                        .ifPresentOrElse(
                                each -> statement.restrict(List.of(each), "AND"),
                                () -> statement.change(StatementParts::narrow));
            } else if (!Set.of("set", "build", "render", "limit", "orderBy", "configureStatement")
                    .contains(call.name())) {
                statement.change(StatementParts::loosen);
            }
        }
        return Optional.of(building);
    }

    private Optional<Fragment> condition(Expression.Call call) {
        if (call.arguments().size() != 2
                || !(call.arguments().get(1) instanceof Expression.Call test)
                || test.arguments().size() != 1) {
            return Optional.empty();
        }
        return Optional.ofNullable(MyBatisDynamicSql.COMPARISONS.get(test.name()))
                .map(operator -> name(call.arguments().get(0))
                        .then(" " + operator + " ", call.span())
                        .then(value(test.arguments().get(0))));
    }

    private Fragment value(Expression value) {
        return new QueryBuilderModel(body, evaluator).value(value);
    }

    /**
     * Returns the name in {@code column("id")}, {@code SqlTable.of("stock")} or the table class's
     * {@code super("stock")}.
     */
    private Fragment name(Expression reference) {
        return definition(reference, evaluator, new HashSet<>())
                .map(name -> Fragment.of(name, reference.span()))
                .orElse(Fragment.unknown(reference.span()));
    }

    private Optional<String> definition(Expression expression, Evaluator scope, Set<String> visited) {
        if (expression instanceof Expression.Call call
                && Set.of("column", "of", "super").contains(call.name())) {
            return call.arguments().stream().findFirst().map(scope::read).flatMap(Value::string);
        }
        Optional<String> ofField = scope.body()
                .types()
                .field(expression)
                .filter(field -> field.field().isFinal() && visited.add(field.qualifiedName()))
                .flatMap(field ->
                        field.field().initializer().flatMap(value -> definition(value, scope.in(field.in()), visited)));
        return ofField.or(() -> scope.body()
                .types()
                .of(expression)
                .flatMap(body.module()::type)
                .flatMap(type -> body.methods().of(type, "<init>").stream()
                        .flatMap(constructor -> Trees.find(constructor, Expression.Call.class))
                        .filter(call -> call.name().equals("super"))
                        .findFirst()
                        .flatMap(call -> definition(call, scope.in(type), visited))));
    }
}
