package dev.fencing.java.claims.steps;

import dev.fencing.finding.WriteContext;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.claims.transactions.RowStatement;
import dev.fencing.java.flow.locks.LockedValues;
import dev.fencing.java.flow.models.mybatis.MapperScripts;
import dev.fencing.java.flow.models.orm.EntityQueries;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.state.CallSite;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.summaries.BoundValueTracer;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.jobs.summaries.PassedConstants;
import dev.fencing.java.jobs.summaries.StatementContext;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.proof.claim.ClaimOutput;
import dev.fencing.sql.proof.claim.EpochQuery;
import dev.fencing.sql.proof.claim.Grant;
import dev.fencing.sql.proof.claim.RowKeys;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.check.ClaimStatements;
import dev.fencing.sqlrules.parse.BindParameters;
import dev.fencing.sqlrules.parse.ParsedSql;
import dev.fencing.sqlrules.parse.SqlParser;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the calls of a method that claim, lock, read or acknowledge a row of a claim table. */
public final class ClaimSteps {

    /**
     * A call that claims, itself or in its callee.
     *
     * @param uses the statements that the call executes itself
     * @param tickets the identities of the unique values that the claim stores
     * @param isBatch whether a library runs the statement once for each of several keys
     */
    public record Claim(
            Expression.Call call,
            Grant grant,
            List<SqlUse> uses,
            Set<String> tickets,
            RowKeys keys,
            ClaimOutput output,
            Set<String> inSession,
            boolean isBatch) {}

    /**
     * A call that reads the epoch, itself or in its callee.
     *
     * @param tickets the identities of the unique values by which it selects the row
     */
    public record Read(
            Expression.Call call,
            EpochQuery query,
            boolean givenEpoch,
            Set<String> tickets,
            RowKeys keys,
            boolean isSingle) {}

    /** A call that locks rows of a claim table, itself or in its callee. */
    public record Lock(Expression.Call call, RowKeys keys) {}

    /**
     * A call that changes the row of its own claim, itself or in its callee. {@code isLast} is set if that ends the
     * claim.
     */
    public record Acknowledgement(Expression.Call call, RowKeys keys, boolean isLast) {}

    public record Steps(
            List<Claim> claims, List<Read> reads, List<Lock> locks, List<Acknowledgement> acknowledgements) {
        Steps() {
            this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }
    }

    private final DeclaredSql declared;
    private final SqlParser parser;
    private final Declarations declarations;
    private final EntityQueries queries;
    private final MethodSummaries summaries;
    private final IdentityHashMap<MethodState, Steps> known = new IdentityHashMap<>();

    public ClaimSteps(
            DeclaredSql declared, Declarations declarations, EntityQueries queries, MethodSummaries summaries) {
        this.declared = declared;
        this.parser = declared.module().sql();
        this.declarations = declarations;
        this.queries = queries;
        this.summaries = summaries;
    }

    public SessionWrites sessionWrites() {
        return new SessionWrites(declared, summaries);
    }

    public boolean hasTables() {
        return !declarations.claims().isEmpty();
    }

    public Steps of(MethodState body) {
        // A recursive call finds no steps.
        Steps earlier = known.putIfAbsent(body, new Steps());
        if (earlier != null) {
            return earlier;
        }
        Steps found = new Steps();
        try {
            new BoundValueTracer(body).traced().filter(any -> hasTables()).ifPresent(values -> {
                for (Expression code : body.callsInOrder()) {
                    if (!(code instanceof Expression.New)) {
                        addSteps(body, code, values, found);
                    }
                }
            });
        } finally {
            known.remove(body);
        }
        known.put(body, found);
        return found;
    }

    private void addSteps(MethodState body, Expression code, LockedValues values, Steps found) {
        Expression.Call call = body.syntax().asCall(code);
        KeyNames names = new KeyNames(body);
        List<SqlUse> uses = new BoundValueTracer(body).executedBy(code);
        int reads = found.reads().size();
        // JPQL with a result class is not among those, because it cannot write. It may still read the claimed rows.
        List<SqlUse> typedQueries = body.executedBy(code).stream()
                .map(MethodState.Execution::use)
                .filter(use -> use.language() == Operation.Language.ENTITIES)
                .toList();
        for (SqlUse use : uses.isEmpty() ? typedQueries : uses) {
            WriteContext context = StatementContext.of(body, use);
            addStatement(
                    call,
                    use,
                    uses,
                    context,
                    keys -> names.withList(call, new BoundKeys(declared, use).in(body, values, keys)),
                    isBatch(body, call),
                    found);
        }
        callee(body, code).filter(any -> body.executedBy(code).isEmpty()).ifPresent(callee -> {
            for (Steps inner : inCallee(body, call, callee)) {
                Budget.spend(100L
                        * (inner.claims().size()
                                + inner.reads().size()
                                + inner.locks().size()));
                for (Claim claim : inner.claims()) {
                    found.claims()
                            .add(new Claim(
                                    call,
                                    atCallSite(claim.grant(), body, call, values),
                                    List.of(),
                                    tickets(arguments(call, values)),
                                    names.at(call, claim.keys()),
                                    claim.output(),
                                    claim.inSession(),
                                    claim.isBatch()));
                }
                for (Read read : mayReturnEpoch(callee) ? inner.reads() : List.<Read>of()) {
                    found.reads()
                            .add(new Read(
                                    call,
                                    read.query(),
                                    read.givenEpoch(),
                                    tickets(arguments(call, values)),
                                    names.at(call, read.keys()),
                                    read.isSingle()));
                }
                inner.locks().forEach(lock -> found.locks().add(new Lock(call, names.at(call, lock.keys()))));
            }
        });
        // Any string that is passed to a method which returns a count is taken for executed, even a status.
        callee(body, code).filter(any -> uses.isEmpty()).stream()
                .flatMap(callee -> acknowledgementsIn(body, call, callee))
                .forEach(each -> found.acknowledgements()
                        .add(new Acknowledgement(call, names.at(call, each.keys()), each.isLast())));
        if (found.reads().size() == reads) {
            GeneratedQuery.of(body, call, declarations)
                    .filter(any -> found.claims().stream()
                            .noneMatch(each -> each.call().span().equals(call.span())))
                    .ifPresent(query -> found.reads().add(query.read(values)));
        }
    }

    /**
     * Only the name of a library's method says what it does. One of the application must return a count for each key.
     */
    private static boolean isBatch(MethodState body, Expression.Call call) {
        return body.typed().targets(call).isEmpty()
                ? QueryResults.runsBatch(call.name())
                : Set.of("int[]", "int[][]", "long[]", "boolean[]")
                        .contains(body.types().type(call).name());
    }

    private Stream<Acknowledgement> acknowledgementsIn(MethodState body, Expression.Call call, Callee callee) {
        ProgramIndex module = body.module();
        // The summaries have no bodies for an interface with one method, which any lambda might implement.
        Stream<Steps> implementations = module.implementations().overrides(callee).stream()
                .filter(any -> summaries.bodies(callee).isEmpty()
                        && Lambdas.of(module).implementing(callee.owner()).isEmpty())
                .flatMap(each -> summaries.body(module.methods().callee(each)).stream())
                .map(this::of);
        List<Acknowledgement> all = Stream.concat(inCallee(body, call, callee).stream(), implementations)
                .flatMap(each -> each.acknowledgements().stream())
                .toList();
        Budget.spend(100L * all.size());
        return all.stream();
    }

    private boolean mayReturnEpoch(Callee callee) {
        return !Containers.isValue(callee.result())
                || EpochTypes.of(declared.module()).holdsEpoch(callee.result());
    }

    private List<Steps> inCallee(MethodState body, Expression.Call call, Callee callee) {
        Steps annotated = new Steps();
        for (SqlUse use : declared.uses(callee)) {
            WriteContext context = contextOf(body, callee, use);
            addStatement(
                    call,
                    use,
                    List.of(),
                    context,
                    keys -> new BoundKeys(declared, use).in(callee, keys),
                    isBatch(body, call),
                    annotated);
        }
        return Stream.concat(
                        Stream.of(annotated), summaries.bodies(callee).stream().map(this::of))
                .toList();
    }

    private void addStatement(
            Expression.Call call,
            SqlUse use,
            List<SqlUse> uses,
            WriteContext context,
            UnaryOperator<RowKeys> bound,
            boolean isBatch,
            Steps found) {
        in(use, context, ClaimStatements::claimsIn)
                .forEach(claim -> found.claims()
                        .add(new Claim(
                                call,
                                claim.grant(),
                                uses,
                                tickets(claim.stored().values().stream()),
                                bound.apply(claim.keys()),
                                claim.output(),
                                claim.inSession(),
                                isBatch)));
        Search<Boolean> ends = (statements, text, values) -> List.of(statements.endsClaim(
                use.language() == Operation.Language.ENTITIES ? queries.withLiterals(text) : text, values));
        in(use, context, ClaimStatements::acknowledgementsIn)
                .forEach(keys -> found.acknowledgements()
                        .add(new Acknowledgement(
                                call,
                                bound.apply(keys),
                                uses.stream()
                                                        .map(each -> Expansion.strings(each.text())
                                                                .toList())
                                                        .distinct()
                                                        .count()
                                                <= 1
                                        && in(use, context, ends).allMatch(each -> each))));
        in(use, context, ClaimStatements::readsIn)
                .forEach(read -> found.reads()
                        .add(new Read(
                                call,
                                read.query(),
                                read.givenEpoch(),
                                tickets(read.required().values().stream()),
                                bound.apply(read.keys()),
                                read.isSingle())));
        in(use, context, (statements, text, any) -> statements.locksIn(text))
                .forEach(keys -> found.locks().add(new Lock(call, bound.apply(keys))));
    }

    /** Returns the tables in which a statement claims a job, also if it names them by their entities. */
    public List<TableName> claimedBy(SqlUse use, WriteContext context) {
        return in(use, context, ClaimStatements::claimsIn)
                .map(claim -> claim.keys().table().name())
                .map(name -> use.language() == Operation.Language.ENTITIES
                        ? queries.claimTable(name).orElse(name)
                        : name)
                .distinct()
                .toList();
    }

    /** One of the searches of {@link ClaimStatements}. */
    public interface Search<T> {
        List<T> in(ClaimStatements statements, ParsedSql text, WriteContext context);
    }

    public <T> Stream<T> in(SqlUse use, WriteContext context, Search<T> search) {
        ClaimStatements statements = new ClaimStatements(
                use.language() == Operation.Language.ENTITIES ? queries.declarations() : declarations);
        return Expansion.of(use.text()).stream()
                .flatMap(text -> MapperScripts.of(text, use.language()).orElse(List.of()).stream())
                .flatMap(text -> {
                    Budget.spend(500 + 10L * text.atUse().length());
                    return search.in(statements, parser.parse(text.atUse()), context).stream();
                });
    }

    public static WriteContext contextOf(MethodState body, Callee callee, SqlUse use) {
        return WriteContext.NONE.with(
                List.of(),
                (name, ordinal) -> body.module()
                        .methods()
                        .signature(callee)
                        .flatMap(method -> PassedConstants.of(body.module()).boundIn(method, use, name, ordinal))
                        .or(() -> parameter(body, callee, use, name, ordinal)));
    }

    /** Identifies a parameter of a statement in an annotation by the method parameter that is bound to it. */
    private static Optional<BoundValue> parameter(
            MethodState body, Callee callee, SqlUse use, String name, int ordinal) {
        if (name.contains(".")) {
            return Optional.empty();
        }
        return use.bound(name, ordinal, new BindParameters(callee.parameters()))
                .flatMap(bound -> parameters(body, callee).stream()
                        .filter(each -> each.span().equals(bound.at()))
                        .findFirst())
                .map(each -> BoundValue.named(each.name()));
    }

    /** Translates a grant that speaks of the callee's parameters to the arguments of a call. */
    private static Grant atCallSite(Grant grant, MethodState body, Expression.Call call, LockedValues values) {
        List<Parameter> parameters = parameters(body, callee(body, call).orElseThrow());
        List<BoundValue> arguments = arguments(call, values).toList();
        Function<BoundValue, Stream<BoundValue>> passed =
                value -> IntStream.range(0, Math.min(parameters.size(), arguments.size()))
                        .filter(i -> arguments.get(i).identity().equals(value.identity())
                                && arguments.get(i).increment() <= value.increment())
                        .mapToObj(i -> BoundValue.named(parameters.get(i).name())
                                .plus(value.increment() - arguments.get(i).increment()));
        // The callee knows a locked column by its query, whether or not it is passed.
        Function<BoundValue, Stream<BoundValue>> inCallee = value -> Stream.concat(
                passed.apply(value), value.selected().map(any -> LockedValues.asParameter("@caller", value)).stream());
        return new Grant(
                grant.certain(),
                value -> inCallee.apply(value).anyMatch(grant.isNewEpoch()),
                value -> inCallee.apply(value).anyMatch(grant.isOldEpoch()),
                Map.of());
    }

    /** The call may stand for a method reference. */
    public static Optional<Callee> callee(MethodState body, Expression call) {
        return body.site(call)
                .or(() -> body.calls().keySet().stream()
                        .filter(each -> each.span().equals(call.span()))
                        .findFirst()
                        .map(body.calls()::get))
                .flatMap(CallSite::callee);
    }

    private static List<Parameter> parameters(MethodState body, Callee callee) {
        return body.module()
                .methods()
                .declaration(callee)
                .map(Method::parameters)
                .orElse(List.of());
    }

    private static Stream<BoundValue> arguments(Expression.Call call, LockedValues values) {
        return call.arguments().stream().map(argument -> values.of(argument, List.of()));
    }

    static Set<String> tickets(Stream<BoundValue> values) {
        return values.filter(value -> value.kind() == BoundValue.Kind.UNIQUE)
                .map(BoundValue::identity)
                .collect(Collectors.toSet());
    }

    public <T> Stream<T> in(RowStatement statement, Search<T> search) {
        return search
                .in(
                        new ClaimStatements(statement.namesEntity() ? queries.declarations() : declarations),
                        parser.parse(SqlText.of(statement.sql())),
                        WriteContext.NONE)
                .stream();
    }
}
