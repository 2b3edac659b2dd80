package dev.fencing.code.checks.claims;

import dev.fencing.budget.Budget;
import dev.fencing.code.checks.file.DeclaredSql;
import dev.fencing.code.library.Operation;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.models.mybatis.MapperScripts;
import dev.fencing.code.models.orm.EntityQueries;
import dev.fencing.code.state.CallSite;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.summary.ClaimContext;
import dev.fencing.code.summary.ClaimValues;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.code.transaction.LockedValues;
import dev.fencing.code.transaction.Locks;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.SqlUse;
import dev.fencing.proof.claim.EpochQuery;
import dev.fencing.proof.claim.Grant;
import dev.fencing.rule.WriteContext;
import dev.fencing.rule.check.ClaimStatements;
import dev.fencing.rule.parse.ParsedSql;
import dev.fencing.rule.parse.Placeholders;
import dev.fencing.rule.parse.SqlParser;
import dev.fencing.sql.BoundValue;
import dev.fencing.table.Declarations;
import dev.fencing.text.Expansion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the calls of a method that claim a row, and those that read the epoch of a claim table. */
final class ClaimSteps {

    /**
     * A call that claims, itself or in its callee.
     *
     * @param uses the statements that the call executes itself
     * @param tickets the identities of the unique values that the claim stores
     */
    record Claim(Expression.Call call, Grant grant, List<SqlUse> uses, Set<String> tickets) {}

    /**
     * A call that reads the epoch, itself or in its callee.
     *
     * @param tickets the identities of the unique values by which it selects the row
     */
    record Read(Expression.Call call, EpochQuery query, boolean givenEpoch, Set<String> tickets) {}

    private final DeclaredSql declared;
    private final SqlParser parser;
    private final Declarations declarations;
    private final EntityQueries queries;
    private final MethodSummaries summaries;

    ClaimSteps(DeclaredSql declared, Declarations declarations, EntityQueries queries, MethodSummaries summaries) {
        this.declared = declared;
        this.parser = declared.module().sql();
        this.declarations = declarations;
        this.queries = queries;
        this.summaries = summaries;
    }

    List<Claim> claims(MethodState body, LockedValues values) {
        List<Claim> claims = new ArrayList<>();
        for (Expression.Call call : calls(body)) {
            List<SqlUse> uses = new ClaimValues(body).executedBy(call);
            for (ClaimStatements.Claim claim : direct(body, call, ClaimStatements::claimsIn)) {
                claims.add(new Claim(call, claim.grant(), uses, tickets(claim.stored().values().stream())));
            }
            for (ClaimStatements.Claim claim : inCallee(body, call, ClaimStatements::claimsIn)) {
                claims.add(new Claim(
                        call,
                        atCallSite(claim.grant(), body, call, values),
                        List.of(),
                        tickets(arguments(call, values))));
            }
        }
        return claims;
    }

    List<Read> reads(MethodState body, LockedValues values) {
        List<Read> reads = new ArrayList<>();
        for (Expression.Call call : calls(body)) {
            int before = reads.size();
            for (ClaimStatements.Read read : direct(body, call, ClaimStatements::readsIn)) {
                reads.add(new Read(call, read.query(), read.givenEpoch(), tickets(read.required().values().stream())));
            }
            for (ClaimStatements.Read read : inCallee(body, call, ClaimStatements::readsIn)) {
                reads.add(new Read(call, read.query(), read.givenEpoch(), tickets(arguments(call, values))));
            }
            if (reads.size() == before && loadsEntity(body, call)) {
                reads.add(new Read(
                        call,
                        new EpochQuery(EpochQuery.Kind.ROW, Set.of(), Map.of()),
                        false,
                        tickets(arguments(call, values))));
            }
        }
        return reads;
    }

    /** One of the searches of {@link ClaimStatements}. */
    interface Search<T> {
        List<T> in(ClaimStatements statements, ParsedSql text, WriteContext context);
    }

    private <T> List<T> direct(MethodState body, Expression call, Search<T> search) {
        return new ClaimValues(body)
                .executedBy(call).stream()
                        .flatMap(use -> in(use, ClaimContext.of(body, use, WriteContext.NONE), search))
                        .toList();
    }

    /** A callee of a callee is checked where it is called, if it claims. */
    private <T> List<T> inCallee(MethodState body, Expression call, Search<T> search) {
        Optional<Callee> callee =
                callee(body, call).filter(any -> body.executedBy(call).isEmpty());
        Stream<T> annotated = callee.stream()
                .flatMap(each -> declared.uses(each).stream())
                .flatMap(use -> in(
                        use,
                        WriteContext.NONE.with(
                                List.of(),
                                (name, ordinal) -> parameter(body, callee.orElseThrow(), use, name, ordinal)),
                        search));
        Stream<T> executed = callee.stream()
                .flatMap(each -> summaries.bodies(each).stream())
                .flatMap(inner -> calls(inner).stream().flatMap(each -> direct(inner, each, search).stream()));
        return Stream.concat(annotated, executed).toList();
    }

    <T> Stream<T> in(SqlUse use, WriteContext context, Search<T> search) {
        ClaimStatements statements = new ClaimStatements(
                use.language() == Operation.Language.ENTITIES ? queries.declarations() : declarations);
        return Expansion.of(use.text()).stream()
                .flatMap(text -> MapperScripts.of(text, use.language()).orElse(List.of()).stream())
                .flatMap(text -> {
                    Budget.spend(500 + 10L * text.atUse().length());
                    return search.in(statements, parser.parse(text.atUse()), context).stream();
                });
    }

    /** Identifies a parameter of a statement in an annotation by the method parameter that is bound to it. */
    private static Optional<BoundValue> parameter(
            MethodState body, Callee callee, SqlUse use, String name, int ordinal) {
        return use.bound(name, ordinal, new Placeholders(callee.parameters()))
                .filter(any -> !name.contains("."))
                .flatMap(bound -> parameters(body, callee).stream()
                        .filter(each -> each.span().equals(bound.at()))
                        .findFirst())
                .map(each -> body.module()
                        .methods()
                        .signature(callee)
                        .flatMap(method -> Locks.of(body.module()).boundIn(method, name, ordinal))
                        .orElseGet(() -> BoundValue.named(each.name())));
    }

    /** Translates a grant that speaks of the callee's parameters to the arguments of a call. */
    private static Grant atCallSite(Grant grant, MethodState body, Expression.Call call, LockedValues values) {
        List<Parameter> parameters = parameters(body, callee(body, call).orElseThrow());
        List<BoundValue> arguments = arguments(call, values).toList();
        Function<BoundValue, Stream<BoundValue>> inCallee =
                value -> IntStream.range(0, Math.min(parameters.size(), arguments.size()))
                        .filter(i -> arguments.get(i).identity().equals(value.identity())
                                && arguments.get(i).increment() <= value.increment())
                        .mapToObj(i -> BoundValue.named(parameters.get(i).name())
                                .plus(value.increment() - arguments.get(i).increment()));
        return new Grant(
                grant.certain(),
                value -> inCallee.apply(value).anyMatch(grant.isNewEpoch()),
                value -> inCallee.apply(value).anyMatch(grant.isOldEpoch()),
                Map.of());
    }

    private boolean loadsEntity(MethodState body, Expression.Call call) {
        boolean loads = call.name().matches("(find|get|read|query)([A-Z].*)?")
                && !call.arguments().isEmpty();
        return loads
                && Entities.of(body.module())
                        .of(body.types().type(call).content().name())
                        .stream()
                        .flatMap(entity -> entity.rows().stream())
                        .anyMatch(table -> declarations.claim(table).isPresent());
    }

    static Optional<Callee> callee(MethodState body, Expression call) {
        return Optional.ofNullable(body.calls().get(call)).flatMap(CallSite::callee);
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

    private static Set<String> tickets(Stream<BoundValue> values) {
        return values.filter(value -> value.kind() == BoundValue.Kind.UNIQUE)
                .map(BoundValue::identity)
                .collect(Collectors.toSet());
    }

    /** Returns the calls in the order of their execution, apart from loops. */
    private static List<Expression.Call> calls(MethodState body) {
        return body.callsInOrder().stream()
                .filter(Expression.Call.class::isInstance)
                .map(Expression.Call.class::cast)
                .toList();
    }
}
