package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.program.types.FreshValues;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.sql.proof.claim.TicketQuery;
import dev.fencing.sqlrules.parse.BindParameters;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Gives the rows that are selected by the claim's ticket the origin of that ticket. A successor's row has another. */
record TicketRows(MethodState body, ExpressionEvaluator evaluator) {

    Optional<Value> of(Expression.Call call, List<Value> arguments) {
        // What a claim method may read back is decided by the checks of its result.
        if (body.place().claims()) {
            return Optional.empty();
        }
        boolean isOwn = body.callees()
                .of(call)
                .flatMap(EpochTypes.of(body.module())::ticketOf)
                .map(ticket ->
                        ticket < arguments.size() && arguments.get(ticket).isClaim())
                .orElseGet(() -> mapsOwnRows(call));
        if (!isOwn) {
            return Optional.empty();
        }
        return Optional.of(
                evaluator
                                .objects()
                                .isUnmarkedRow(body.types().type(call).content().name())
                        ? Value.claim()
                        : evaluator.opaque(call));
    }

    private boolean mapsOwnRows(Expression.Call call) {
        List<MethodState.Execution> queries = body.executedBy(call);
        return !queries.isEmpty()
                && queries.stream()
                        .allMatch(each -> labels(each.use())
                                .filter(labels -> call.arguments().stream()
                                        .anyMatch(mapper -> copiesTicket(body.types(), mapper, labels)))
                                .isPresent());
    }

    /** Returns the result columns that hold the claim's ticket. */
    private Optional<Set<String>> labels(SqlUse use) {
        List<Alternative> texts = Expansion.of(use.text());
        if (texts.size() != 1) {
            return Optional.empty();
        }
        ParsedSql sql = body.module().sql().parse(texts.get(0).atUse());
        return EpochTypes.of(body.module()).tables().stream()
                .flatMap(table -> TicketQuery.of(sql.tokens(), table).stream())
                .filter(query -> use.bound(query.parameter(), query.ordinal(), BindParameters.in(sql))
                        .filter(bound -> bound.source() instanceof Provenance.Claim)
                        .isPresent())
                .map(TicketQuery::labels)
                .findFirst();
    }

    /** Whether a row mapper takes the ticket of its object from one of those columns. */
    private boolean copiesTicket(BodyTypes types, Expression mapper, Set<String> labels) {
        if (mapper instanceof Expression.Lambda lambda) {
            return copiesTicket(types, lambda, lambda.parameters(), labels);
        } else if (mapper instanceof Expression.Reference) {
            List<Member> bodies =
                    types.callees().of(mapper).map(body.methods()::bodies).orElse(List.of());
            return !bodies.isEmpty()
                    && bodies.stream()
                            .allMatch(each -> copiesTicket(
                                    BodyTypes.in(body.module(), each),
                                    each.method(),
                                    each.method().parameters(),
                                    labels));
        }
        return types.field(mapper)
                .filter(known -> known.field().isFinal()
                        && known.field()
                                .initializer()
                                .filter(Trees::isFunction)
                                .filter(value -> copiesTicket(
                                        BodyTypes.in(body.module(), known.in(), Optional.empty()), value, labels))
                                .isPresent())
                .isPresent();
    }

    private static boolean copiesTicket(BodyTypes types, Object code, List<Parameter> parameters, Set<String> labels) {
        BodySyntax syntax = types.syntax();
        List<Expression> results = syntax.results(code).stream()
                .flatMap(each -> syntax.sources().ends(each).stream())
                .toList();
        return !parameters.isEmpty()
                && !results.isEmpty()
                && results.stream().allMatch(result -> {
                    if (!(result instanceof Expression.New made)) {
                        return false;
                    }
                    Set<Integer> epochs =
                            types.callees().of(made).map(Callee::epochs).orElse(Set.of());
                    return !epochs.isEmpty()
                            && epochs.stream()
                                    .map(made.arguments()::get)
                                    .flatMap(argument -> syntax.sources().ends(argument).stream())
                                    .allMatch(ticket -> isColumn(types, ticket, parameters.get(0), labels));
                });
    }

    private static boolean isColumn(BodyTypes types, Expression value, Parameter row, Set<String> labels) {
        if (!(value instanceof Expression.Call call) || types.syntax().isReassigned(row)) {
            return false;
        }
        Optional<Expression> converted = FreshValues.converted(types, call);
        if (converted.isPresent()) {
            return isColumn(types, converted.get(), row, labels);
        }
        return QueryResults.readsColumn(call.name())
                && BodySyntax.position(types.syntax().uses(row), types.receiver(call)) >= 0
                && call.arguments().stream()
                        .limit(1)
                        .anyMatch(label -> labels.stream()
                                .anyMatch(each -> Trees.isLiteral(label, each)
                                        || (label instanceof Expression.Text text
                                                && text.text().text().equalsIgnoreCase(each))));
    }
}
