package dev.fencing.java.flow.models.mybatis;

import dev.fencing.java.flow.models.builders.QueryBuilderModel;
import dev.fencing.java.flow.models.orm.QueryParts;
import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.models.spi.LibraryModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.Library;
import dev.fencing.java.libraries.MyBatisPlus;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.Operation.Outcome;
import dev.fencing.java.libraries.Operation.Verb;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.BuiltStatement;
import dev.fencing.java.values.RawSql;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.StatementParts;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Value.Fragment;
import dev.fencing.java.values.Wrapper;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Models the condition wrappers of MyBatis-Plus. */
public record WrapperModel(MethodState body, Evaluator evaluator, QueryBuilderModel builders) implements LibraryModel {

    private static final Library LIBRARY = Libraries.ALL.named("MyBatis-Plus");

    @Override
    public Optional<Value> onValue(Expression.Call call, Value receiver, Optional<String> owner) {
        return receiver instanceof Value.Wrapped wrapper ? Optional.of(on(call, wrapper)) : Optional.empty();
    }

    @Override
    public Optional<Value> onNew(Expression.New made, String type, List<Operation> operations) {
        return onCall(LibraryModel.asCall(made), Optional.of(type), operations);
    }

    /** Evaluates the creation of a wrapper. */
    @Override
    public Optional<Value> onCall(Expression.Call call, Optional<String> owner, List<Operation> operations) {
        // update(entity, wrapper) runs a statement, although an active record also names a table for a new wrapper.
        if (call.arguments().size() > 1 && operations.stream().anyMatch(Operation.RunsPart.class::isInstance)) {
            return Optional.empty();
        }
        Optional<Operation.CreatesWrapper> gathers = operations.stream()
                .filter(Operation.CreatesWrapper.class::isInstance)
                .map(Operation.CreatesWrapper.class::cast)
                .findFirst();
        List<String> tables = gathers.filter(Operation.CreatesWrapper::own).isPresent() ? own(call) : List.of();
        if (gathers.isEmpty() || (gathers.get().own() && tables.isEmpty())) {
            return Optional.empty();
        }
        Wrapper wrapper = new Wrapper(call.span(), body.memory(), LIBRARY);
        if (!gathers.get().own() && !call.arguments().isEmpty()) {
            // The attributes of an entity argument become conditions.
            wrapper.narrow();
        }
        return Optional.of(new Value.Wrapped(wrapper, tables));
    }

    /** Returns the tables of the entity that a class literal, a mapper or the receiver determines. */
    private List<String> own(Expression.Call call) {
        if (call.arguments().isEmpty()) {
            return tables(new QueryParts(body, evaluator).entity(call));
        }
        Expression first = call.arguments().get(0);
        Optional<String> named = body.types().classes(List.of(first)).stream()
                .findFirst()
                .or(() -> new Repositories(body.module()).entity(body.types().type(first)))
                .filter(type -> !type.isVariable())
                .map(StaticType::name);
        return tables(named.flatMap(Entities.of(body.module())::ofRows));
    }

    private static List<String> tables(Optional<Entity> entity) {
        return entity.stream()
                .flatMap(each -> each.rows().stream())
                .map(Object::toString)
                .toList();
    }

    /** Executes a wrapper argument on the receiver's table. */
    public Optional<Value> run(Expression.Call call, Verb verb) {
        if (call.arguments().isEmpty()) {
            return Optional.empty();
        }
        Expression last = call.arguments().get(call.arguments().size() - 1);
        if (!(evaluator.read(last) instanceof Value.Wrapped collected)) {
            return Optional.empty();
        }
        Optional<Entity> entity = new QueryParts(body, evaluator).entity(call).or(() -> named(last));
        if (entity.isEmpty()) {
            return Optional.empty();
        }
        Value.Wrapped all = new Value.Wrapped(collected.wrapper(), tables(entity));
        return Optional.of(run(
                call, all, verb, call.arguments().subList(0, call.arguments().size() - 1)));
    }

    /** The entity that a wrapper is for by its type, or by the getters that name its columns. */
    private Optional<Entity> named(Expression wrapper) {
        Stream<String> getters = Trees.find(wrapper, Expression.Reference.class)
                .flatMap(each -> body.types().named(each.target()).stream());
        return Stream.concat(body.types().elements(wrapper).stream(), getters)
                .flatMap(type -> Entities.of(body.module()).ofRows(type).stream())
                .findFirst();
    }

    /** @param entities objects whose attributes are stored as well */
    private Value run(Expression.Call call, Value.Wrapped collected, Verb verb, List<Expression> entities) {
        List<BuiltStatement> statements = collected.statements(verb, call.span());
        for (Expression entity : entities) {
            stored(entity, statements);
        }
        for (BuiltStatement statement : statements) {
            SqlUse use = evaluator.use(statement);
            if (collected.wrapper().isOfHelper()) {
                use.mark(SqlUse.Trait.OF_HELPER);
            }
            body.execute(call, use, Outcome.COUNT);
        }
        return evaluator.opaque(call);
    }

    private void stored(Expression entity, List<BuiltStatement> statements) {
        Value value = evaluator.read(entity);
        Span at = entity.span();
        if (value instanceof Value.Bean made) {
            String type = body.types().of(entity).orElse("");
            made.entries().all().forEach((name, bound) -> {
                Fragment column = Fragment.of(Entities.of(body.module()).column(type, name), at);
                boolean sure = made.entries().isDefinite(name);
                statements.forEach(each -> each.assign(column, Fragment.parameter("value_" + name, bound), sure));
            });
        } else if (!value.isNull()) {
            statements.forEach(each -> each.change(StatementParts::leaveOpen));
        }
    }

    /** Evaluates a call on a wrapper. */
    Value on(Expression.Call call, Value.Wrapped collected) {
        Wrapper wrapper = collected.wrapper();
        List<Operation> steps = LIBRARY.ofSteps(call.name());
        if (steps.isEmpty()) {
            call.arguments().forEach(evaluator::read);
            wrapper.escape();
            return collected;
        }
        Operation step = steps.get(0);
        if (step instanceof Operation.RunsPart runs) {
            return run(call, collected, runs.verb(), call.arguments());
        }
        List<Expression> arguments = call.arguments();
        // A leading boolean argument makes the step optional.
        boolean asks =
                arguments.size() > 1 && !isColumn(arguments.get(0)) && !(arguments.get(0) instanceof Expression.Lambda);
        if (asks) {
            evaluator.read(arguments.get(0));
        }
        List<Expression> rest = asks ? arguments.subList(1, arguments.size()) : arguments;
        if (!addRaw(call, rest, wrapper, !asks)) {
            add(step, rest, wrapper, !asks, call.span());
        }
        return collected;
    }

    /** Accounts for the text that a step pastes into the statement. Returns whether that is all that it does. */
    private boolean addRaw(Expression.Call call, List<Expression> arguments, Wrapper wrapper, boolean sure) {
        Span at = call.span();
        switch (call.name()) {
            case "apply" -> wrapper.paste(builders.written(arguments).orElseGet(() -> Fragment.unknown(at)), sure);
            case "not" -> {
                condition(arguments, wrapper, at);
                wrapper.narrow();
            }
            case "last" -> wrapper.endWith(builders.written(arguments).orElseGet(() -> Fragment.unknown(at)));
            case "setIncrBy", "setDecrBy" ->
                arguments.stream()
                        .limit(1)
                        .forEach(each -> wrapper.assign(column(each).then(" = ", at), Fragment.unknown(at)));
            default -> {
                int query = MyBatisPlus.subquery(call.name());
                for (int i = 0; i < Math.min(arguments.size(), Math.max(1, query + 1)); i++) {
                    Expression argument = arguments.get(i);
                    Fragment sql = argument instanceof Expression.Lambda ? Fragment.NONE : column(argument);
                    if (!call.name().equals("setSql") && RawSql.isLoose((i == query ? sql.enclosed(at) : sql).text())) {
                        wrapper.escape();
                    }
                }
                return false;
            }
        }
        return true;
    }

    private void add(Operation step, List<Expression> arguments, Wrapper wrapper, boolean sure, Span at) {
        if (step instanceof Operation.Assigns && arguments.size() > 1) {
            Fragment value = builders.value(arguments.get(1));
            wrapper.assign(column(arguments.get(0)).then(" = ", at), sure ? value : Fragment.unknown(at));
        } else if (step instanceof Operation.Writes) {
            wrapper.assign(
                    Fragment.NONE,
                    builders.written(arguments).filter(any -> sure).orElseGet(() -> Fragment.unknown(at)));
        } else if (step instanceof Operation.Compares compares && arguments.size() == compares.operands()) {
            Fragment so = column(arguments.get(0)).then(" " + compares.operator() + " ", at);
            restrict(wrapper, arguments.size() < 2 ? so : so.then(builders.value(arguments.get(1))), sure);
        } else if (step instanceof Operation.Restricts restricts) {
            if (restricts.joiner().equals("OR")) {
                wrapper.nextGroup();
            }
            if (!arguments.isEmpty()) {
                restrict(wrapper, condition(arguments, wrapper, at), sure);
            }
        } else {
            arguments.forEach(evaluator::read);
            if (!(step instanceof Operation.NoEffect)) {
                wrapper.narrow();
            }
        }
    }

    private static void restrict(Wrapper wrapper, Fragment condition, boolean sure) {
        if (sure) {
            wrapper.restrict(condition);
        } else {
            wrapper.narrow();
        }
    }

    /** Evaluates a lambda that adds nested conditions. */
    private Fragment condition(List<Expression> arguments, Wrapper outer, Span at) {
        if (arguments.get(0) instanceof Expression.Lambda lambda) {
            Wrapper inner = new Wrapper(at, body.memory(), LIBRARY);
            evaluator.closures().once(lambda, List.of(new Value.Wrapped(inner, List.of())));
            if (inner.hasSuffix()) {
                // It follows the nested parentheses, among the outer conditions.
                outer.escape();
            }
            return inner.condition().orElseGet(() -> Fragment.unknown(at));
        }
        return builders.written(arguments).orElseGet(() -> Fragment.unknown(at));
    }

    /** Resolves a column from a string or a getter. */
    private Fragment column(Expression expression) {
        return attribute(expression)
                .map(name -> Fragment.of(name, expression.span()))
                .orElseGet(() -> evaluator.read(expression) instanceof Value.Text text
                        ? Fragment.of(text.text())
                        : Fragment.unknown(expression.span()));
    }

    private boolean isColumn(Expression expression) {
        return attribute(expression).isPresent() || evaluator.read(expression) instanceof Value.Text;
    }

    private Optional<String> attribute(Expression expression) {
        if (expression instanceof Expression.Reference reference) {
            String type = body.types().named(reference.target()).orElse("");
            return Optional.of(Entities.of(body.module()).column(type, Names.property(reference.name())));
        }
        if (expression instanceof Expression.Lambda lambda
                && lambda.body() instanceof Statement.Return returned
                && returned.value().isPresent()) {
            Expression given = returned.value().get();
            return given instanceof Expression.Select select
                    ? Optional.of(Names.snakeCase(select.name()))
                    : given instanceof Expression.Call call && call.arguments().isEmpty()
                            ? Optional.of(Names.snakeCase(Names.property(call.name())))
                            : Optional.empty();
        }
        return Optional.empty();
    }
}
