package dev.fencing.java.flow.models.jdbc;

import dev.fencing.java.flow.models.jdk.NamedParameterModel;
import dev.fencing.java.flow.models.jdk.StringListModel;
import dev.fencing.java.flow.models.mybatis.InheritedWrites;
import dev.fencing.java.flow.models.mybatis.WrapperModel;
import dev.fencing.java.flow.models.orm.ImplicitWrites;
import dev.fencing.java.flow.models.orm.QueryParts;
import dev.fencing.java.flow.models.orm.ReadOnlyQueries;
import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.models.spi.LibraryModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Jooq;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.Library;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.Operation.Outcome;
import dev.fencing.java.libraries.Operation.Values;
import dev.fencing.java.libraries.SpringJdbc;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.TextExpression;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Applies the operations of the library tables to SQL strings and prepared statements. */
public final class StatementModel implements LibraryModel {

    private static final Set<String> TEXTS =
            Set.of("java.lang.String", "java.lang.CharSequence", "java.lang.StringBuilder");
    private static final Set<String> QUERIES =
            Set.of("jakarta.persistence.criteria.CriteriaQuery", "javax.persistence.criteria.CriteriaQuery");

    /** The arguments of a partial query are evaluated twice, which is exponential in nested calls. */
    private static final int MAX_NESTED_PARTS = 3;

    private final MethodState body;
    private final Evaluator evaluator;
    private final ImplicitWrites generated;
    private final NamedParameterModel given;
    private final WrapperModel wrappers;
    private final BoundArguments bound;
    private int parts;

    public StatementModel(MethodState body, Evaluator evaluator, NamedParameterModel given, WrapperModel wrappers) {
        this.given = given;
        this.wrappers = wrappers;
        this.body = body;
        this.evaluator = evaluator;
        this.generated = new ImplicitWrites(body, evaluator);
        this.bound = new BoundArguments(body, evaluator, given);
    }

    @Override
    public Optional<Value> onValue(Expression.Call call, Value receiver, Optional<String> owner) {
        List<SqlUse> uses = receiver instanceof Value.Building building
                ? building.statements().stream().map(evaluator::use).toList()
                : receiver instanceof Value.Prepared prepared ? prepared.uses() : List.of();
        return uses.isEmpty()
                ? Optional.empty()
                : Optional.of(body.memory().anyOf(uses, use -> onPrepared(call, use), call.span()));
    }

    @Override
    public Optional<Value> onCall(Expression.Call call, Optional<String> owner, List<Operation> operations) {
        if (operations.isEmpty()) {
            wrapped(call, owner);
        }
        boolean writesRow = operations.stream().anyMatch(Operation.WritesRow.class::isInstance);
        // A repository's @FencedWrite method is checked at its declaration, also if that is in another module.
        boolean fencedRepositoryMethod = operations.stream().anyMatch(Operation.WritesOwn.class::isInstance)
                && body.callees().calls(call, Callee::isFencedWrite);
        if (!fencedRepositoryMethod && new InheritedWrites(body.module()).isCalled(body, call)) {
            generated.own(call);
        }
        if (!operations.isEmpty() && body.callees().mayBeInherited(call)) {
            // The call is evaluated both as the library's and as the application's own.
            call(call, owner.orElse(""), operations);
        }
        return fencedRepositoryMethod || (!writesRow && body.callees().hasSource(call))
                ? Optional.empty()
                : call(call, owner.orElse(""), operations);
    }

    @Override
    public Optional<Value> onNew(Expression.New made, String type, List<Operation> operations) {
        Expression.Call call = LibraryModel.asCall(made);
        if (operations.contains(new Operation.WritesTypeArgument())) {
            generated.typeArgument(made);
            return Optional.of(evaluator.skip(call));
        }
        if (body.module().type(type).isEmpty() && writes(call, operations)) {
            return Optional.of(evaluator.opaque(made));
        }
        return operations.stream()
                        .anyMatch(each -> each instanceof Operation.Prepares || each instanceof Operation.WritesTable)
                ? Optional.of(call(call, type, operations).orElseGet(Value::unknown))
                : Optional.empty();
    }

    Optional<Value> call(Expression.Call call, String owner, List<Operation> operations) {
        for (Operation operation : operations) {
            if (operation instanceof Operation.RunsEach && takesOnlyTexts(call, owner)) {
                call.arguments()
                        .forEach(text ->
                                body.execute(call, use(call, text, owner, Operation.Language.SQL), Outcome.COUNT));
                return Optional.of(evaluator.opaque(call));
            }
            if (operation instanceof Operation.Runs runs
                    && prepared(call, runs.text()).isPresent()) {
                SqlUse use = prepared(call, runs.text()).get();
                others(call, -1);
                body.execute(call, use, runs.outcome());
                return Optional.of(outcome(call, use));
            }
            if (operation instanceof Operation.Runs runs && takesText(call, runs.text(), runs.overloaded())) {
                return Optional.of(run(call, owner, runs));
            }
            if (operation instanceof Operation.Prepares prepares
                    && (takesText(call, prepares.text(), false) || takesBuilt(call, prepares.text()))) {
                SqlUse use = use(
                        call,
                        call.arguments().get(prepares.text()),
                        owner,
                        prepares.language(),
                        onlyReads(call, prepares));
                if (prepares.values() instanceof Values.None) {
                    others(call, prepares.text());
                } else {
                    bound.all(call, use, prepares.values(), false);
                }
                return Optional.of(new Value.Prepared(use));
            }
            if (operation instanceof Operation.RunsPart part && parts < MAX_NESTED_PARTS) {
                parts++;
                Optional<Value> run = part(call, part);
                parts--;
                if (run.isPresent()) {
                    return run;
                }
            }
            if (operation instanceof Operation.WritesTable writes
                    && call.arguments().size() > writes.table()) {
                generated.table(call, owner, writes);
                return Optional.of(evaluator.opaque(call));
            }
            if (operation instanceof Operation.ReturnsQuery) {
                others(call, -1);
                int at = body.seen(call.span()).start();
                return Optional.of(new Value.Text(
                        TextExpression.literal("SELECT * FROM ", at).then(TextExpression.hole(at))));
            }
            if (operation instanceof Operation.ReturnsName returns
                    && call.arguments().size() > returns.name()) {
                others(call, returns.name());
                return Optional.of(
                        new Value.Text(evaluator.text(call.arguments().get(returns.name()))));
            }
        }
        if (operations.stream().anyMatch(Operation.WrapsValues.class::isInstance)
                && !call.arguments().isEmpty()) {
            return Optional.of(given.unwrap(call.arguments().get(0)));
        }
        if (operations.stream().anyMatch(Operation.Lists.class::isInstance)) {
            return Optional.of(evaluator.row(call.arguments()));
        }
        if (writes(call, operations)) {
            return Optional.of(evaluator.opaque(call));
        }
        return given.call(call, owner);
    }

    private Optional<Value> part(Expression.Call call, Operation.RunsPart part) {
        Optional<TextExpression> query =
                takesText(call, 0, true) ? new QueryParts(body, evaluator).whole(call, part.verb()) : Optional.empty();
        return query.map(text -> part(call, text)).or(() -> wrappers.run(call, part.verb()));
    }

    /** Records a write with generated SQL, and returns whether the call is one. */
    public boolean writes(Expression.Call call, List<Operation> operations) {
        for (Operation operation : operations) {
            if (operation instanceof Operation.WritesEntity writes && passesEntity(call, writes)) {
                others(call, -1);
                generated.arguments(call, writes);
                return true;
            }
            if (operation instanceof Operation.WritesRow) {
                others(call, -1);
                if (!onlyDelegates(call)) {
                    generated.row(call);
                }
                return true;
            }

            if (operation instanceof Operation.MayWrite) {
                // The call is still evaluated as an unknown one, so that the SQL among its arguments is checked.
                new PossibleWrites(body, evaluator).of(call);
            }
            if (operation instanceof Operation.WritesOwn
                    || (operation instanceof Operation.ReturnsWriter writer
                            && !writer.readers()
                                    .contains(body.syntax().lastOfChain(call).name()))) {
                others(call, -1);
                generated.own(call);
                return true;
            }
        }
        return false;
    }

    /** Returns the statement in a variable, also for {@code factory.newPreparedStatementCreator(values)}. */
    private Optional<SqlUse> prepared(Expression.Call call, int at) {
        if (call.arguments().size() <= at) {
            return Optional.empty();
        }
        Expression argument = call.arguments().get(at);
        Optional<Expression> holder =
                argument instanceof Expression.Call made ? made.receiver() : Optional.of(argument);
        return holder.map(body.variables()::valueOf).orElse(null) instanceof Value.Prepared statement
                ? Optional.of(statement.uses().get(0))
                : Optional.empty();
    }

    /** Whether a decorator of a library type only delegates, so that its callers are checked instead. */
    private boolean onlyDelegates(Expression.Call call) {
        boolean same = body.place()
                .isMethod(method -> method.name().equals(call.name())
                        && method.parameters().size() == call.arguments().size());
        return same
                && body.module().withSupertypes(body.place().className()).stream()
                        .anyMatch(type ->
                                !Libraries.ALL.operations(type, call.name()).isEmpty());
    }

    /** Records an entity that a class without source passes to the provider, judging by the method's name. */
    void wrapped(Expression.Call call, Optional<String> owner) {
        boolean delegates = call.receiver().isPresent()
                && call.arguments().size() == 1
                && LibraryTypes.isWrapped(call.name())
                && owner.filter(this::isDescribed).isEmpty();
        if (delegates
                && body.types()
                        .of(call.arguments().get(0))
                        .filter(type -> !type.equals(Names.OBJECT))
                        .filter(type -> !Entities.of(body.module()).below(type).isEmpty())
                        .isPresent()) {
            generated.arguments(call, new Operation.WritesEntity(0));
        }
    }

    private boolean isDescribed(String type) {
        return body.module().type(type).isPresent()
                || Libraries.ALL.knows(type)
                || type.startsWith("java.")
                || LibraryTypes.isOfOtherStore(type);
    }

    /** Whether an argument may be the entity, rather than the entity name before it. */
    private boolean passesEntity(Expression.Call call, Operation.WritesEntity writes) {
        int more = call.arguments().size() - writes.entity();
        return more == 1 || (more > 1 && !takesText(call, writes.entity(), true));
    }

    /** No overload that takes values has a string as its second argument, or an array of them as its only one. */
    private boolean takesOnlyTexts(Expression.Call call, String owner) {
        List<Expression> arguments = call.arguments();
        if (arguments.size() == 1) {
            // Only jOOQ has another overload with one argument, for its queries.
            return !body.module().hasSupertype(owner, type -> type.startsWith("org.jooq."))
                    || body.types().hasType(arguments.get(0), "java.lang.String[]"::equals);
        }
        return arguments.size() > 1
                && (arguments.get(1) instanceof Expression.Concatenation
                        || body.types().hasType(arguments.get(1), TEXTS::contains));
    }

    private boolean takesText(Expression.Call call, int at, boolean overloaded) {
        if (call.arguments().size() <= at) {
            return false;
        }
        Expression argument = call.arguments().get(at);
        if (Trees.isFunction(argument)) {
            return false;
        }
        // A guess must not hide SQL.
        Optional<String> type = argument.facts()
                .type()
                .or(() -> body.types()
                        .of(argument)
                        .filter(any -> !body.types().type(argument).guessed()));
        if (overloaded) {
            return type.map(TEXTS::contains)
                    .orElseGet(() -> body.syntax().sources().ends(argument).stream()
                                    .anyMatch(each -> Jooq.returnsSql(Trees.methodOf(each)))
                            || Value.DeclaredText.textOf(evaluator.read(argument))
                                    .isPresent());
        }
        boolean made = argument instanceof Expression.New;
        return type.map(known -> TEXTS.contains(known) || (!made && !known.contains(".")))
                .orElse(!made);
    }

    private boolean takesBuilt(Expression.Call call, int at) {
        return call.arguments().size() > at
                && call.arguments().get(at) instanceof Expression.Name name
                && evaluator.read(name) instanceof Value.Building;
    }

    /** A query with a result class can only read (Jakarta Persistence 3.1, EntityManager.createQuery). */
    private boolean onlyReads(Expression.Call call, Operation.Prepares prepares) {
        return prepares.language() == Operation.Language.ENTITIES
                && (call.arguments().size() == 2
                        || body.types().hasType(call.arguments().get(prepares.text()), QUERIES::contains)
                        || new ReadOnlyQueries(body.module()).isOne(body.types(), call));
    }

    SqlUse use(Expression.Call call, Expression text, String owner, Operation.Language language) {
        return use(call, text, owner, language, false);
    }

    private SqlUse use(
            Expression.Call call, Expression text, String owner, Operation.Language language, boolean reads) {
        Value value = evaluator.read(text);
        if (value instanceof Value.Building building) {
            return building.statements().stream().map(evaluator::use).toList().get(0);
        }
        Optional<Library> library = Libraries.ALL.of(body.module().withSupertypes(owner));
        Optional<Value> kept = value instanceof Value.Row row
                ? Value.DeclaredText.anyOf(row.elements())
                : value instanceof Value.StringList list
                        ? StringListModel.element(list)
                        : Optional.of(value).filter(Value.DeclaredText.class::isInstance);
        SqlUse use =
                new SqlUse(evaluator.text(kept.orElse(value), text.span()), call.span(), !reads, library, language);
        kept.ifPresent(elsewhere -> use.mark(SqlUse.Trait.CHECKED_ELSEWHERE));
        if (value instanceof Value.DeclaredText given && given.ofSubclasses()) {
            use.mark(SqlUse.Trait.FROM_SUBCLASSES);
        }
        body.uses().add(use);
        return use;
    }

    private void others(Expression.Call call, int text) {
        for (int i = 0; i < call.arguments().size(); i++) {
            if (i != text) {
                evaluator.read(call.arguments().get(i));
            }
        }
    }

    private Value run(Expression.Call call, String owner, Operation.Runs runs) {
        SqlUse use = use(call, call.arguments().get(runs.text()), owner, runs.language());
        boolean rows = runs.outcome() == Outcome.ROWS;

        bound.all(call, use, runs.values(), rows);
        boolean runByCallback =
                runs.outcome() == Outcome.NOTHING && call.arguments().size() > runs.text() + 1;
        if (runs.outcome() != Outcome.LATER && !runByCallback) {
            body.execute(call, use, runs.outcome());
        }
        // The result of a claim statement holds the new epoch.
        return rows
                        && (body.place().claims() || mapsClaim(call))
                        && !call.name().equals("executeQuery")
                ? Value.unknown()
                : outcome(call, use);
    }

    /** Whether a row mapper builds a list from the claim, which may then be a batch. */
    private boolean mapsClaim(Expression.Call call) {
        return call.name().equals("query")
                && call.arguments().stream()
                        .filter(Expression.Lambda.class::isInstance)
                        .flatMap(body.variables()::usedIn)
                        .anyMatch(each -> each.value().isClaim() || evaluator.holdsEpoch(each.type()));
    }

    private Value part(Expression.Call call, TextExpression query) {
        SqlUse use = new SqlUse(query, call.span(), true, Optional.empty(), Operation.Language.ENTITIES);
        body.uses().add(use);
        bound.all(call, use, new Values.InOrder(1), false);
        body.execute(call, use, Outcome.COUNT);
        return evaluator.opaque(call);
    }

    /** A result set can update the table that it came from. */
    private Value outcome(Expression.Call call, SqlUse use) {
        return call.name().equals("executeQuery") ? new Value.Read(use.text()) : evaluator.opaque(call);
    }

    /** A call on a prepared statement. */
    Value onPrepared(Expression.Call call, SqlUse use) {

        if (SpringJdbc.replacesSql(call.name(), call.arguments().size())) {
            SqlUse other = use(call, call.arguments().get(0), "", Operation.Language.SQL);
            bound.all(call, other, new Values.InOrder(1), false);
            return new Value.Prepared(other);
        }
        List<Operation> operations = onStatement(call, use);
        for (Operation operation : operations) {
            if (operation instanceof Operation.Binds binds && bound.one(call, use, binds.values())) {
                return new Value.Prepared(use);
            }
            if (operation instanceof Operation.BindsRows rows) {
                call.arguments().forEach(each -> bound.row(each, use.addRow(), rows.several()));
                return new Value.Prepared(use);
            }
            if (operation instanceof Operation.Executes executes) {
                if (executes.values() instanceof Values.None) {
                    others(call, -1);
                } else {
                    bound.all(call, use, executes.values(), false);
                }

                body.execute(call, use, executes.outcome());
                return outcome(call, use);
            }
            if (operation instanceof Operation.Batches) {
                use.rebinding().batch();
                use.complete();
            }
            if (operation instanceof Operation.FetchesResult) {
                use.mark(SqlUse.Trait.COUNT_QUERIED);
                boolean onlyCount = call.name().endsWith("UpdateCount")
                        && body.calls().keySet().stream()
                                .anyMatch(each ->
                                        body.executedBy(each).contains(new MethodState.Execution(use, Outcome.FLAG)));
                if (onlyCount) {
                    body.execute(call, use, Outcome.COUNT);
                }
                return evaluator.opaque(call);
            }
        }
        for (Expression argument : call.arguments()) {
            evaluator.consume(evaluator.read(argument), argument.span(), false);
        }
        return new Value.Prepared(use);
    }

    /** Callbacks receive a JDBC statement, whichever library prepared it. */
    private static List<Operation> onStatement(Expression.Call call, SqlUse use) {
        List<Operation> own =
                use.library().map(library -> library.ofStatements(call.name())).orElse(List.of());
        return own.isEmpty() ? Libraries.ALL.named("JDBC").ofStatements(call.name()) : own;
    }
}
