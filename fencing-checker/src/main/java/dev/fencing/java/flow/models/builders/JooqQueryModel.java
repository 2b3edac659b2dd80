package dev.fencing.java.flow.models.builders;

import dev.fencing.java.flow.models.generated.BuilderNames;
import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.models.spi.LibraryModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Jooq;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Value.Fragment;
import java.util.List;
import java.util.Optional;

/** Renders the jOOQ queries that the proofs about claim tables need: subqueries, and the queries of a claim method. */
public record JooqQueryModel(MethodState body, Evaluator evaluator, QueryBuilderModel builders)
        implements LibraryModel {

    /** Marks a fragment as a whole query. Combining it with another fragment removes the mark. */
    private static final Optional<String> QUERY = Optional.of("<query>");

    static boolean isQuery(Fragment fragment) {
        return fragment.qualifier().equals(QUERY);
    }

    @Override
    public Optional<Value> onCall(Expression.Call call, Optional<String> owner, List<Operation> operations) {
        return owner.filter(type ->
                        Jooq.selects(type, call.name()) && !call.arguments().isEmpty())
                .filter(type -> Jooq.isDetached(type) || body.place().claims())
                .map(type -> query(Fragment.of("SELECT ", call.span())
                        .then(Fragment.listed(builders.fragments(call.arguments()), call.span()))));
    }

    @Override
    public Optional<Value> onValue(Expression.Call call, Value receiver, Optional<String> owner) {
        if (!(receiver instanceof Fragment query) || !isQuery(query)) {
            return Optional.empty();
        }
        if (call.name().startsWith("fetch")) {
            // It writes nothing, so it is recorded for the call, but not checked.
            SqlUse use = new SqlUse(query.text(), call.span(), true, Optional.empty(), Operation.Language.SQL);
            query.bound().forEach(use::bind);
            body.execute(call, use, Operation.Outcome.ROWS);
            return Optional.empty();
        }
        // Any other step, such as or() or a join, leaves the query unknown.
        return Jooq.clause(call.name())
                .<Value>map(clause ->
                        query(query.then(" " + clause + " ", call.span()).then(arguments(clause, call))))
                .or(() -> {
                    call.arguments().forEach(evaluator::read);
                    return Optional.of(Value.unknown());
                });
    }

    private Fragment arguments(String clause, Expression.Call call) {
        Span at = call.span();
        if (clause.equals("FROM")) {
            return Fragment.listed(
                    call.arguments().stream()
                            .map(table -> new BuilderNames(body, evaluator)
                                    .table(table)
                                    .orElseGet(() -> Fragment.unknown(at)))
                            .toList(),
                    at);
        }
        if (clause.equals("WHERE") || clause.equals("AND")) {
            return builders
                    .written(call.arguments())
                    .map(List::of)
                    .orElseGet(() -> builders.fragments(call.arguments()))
                    .stream()
                    .map(condition -> condition.enclosed(at))
                    .reduce((all, next) -> all.then(" AND ", at).then(next))
                    .orElseGet(() -> Fragment.of("TRUE", at));
        }
        // The order and the limit do not matter to a proof.
        call.arguments().forEach(evaluator::read);
        return call.arguments().isEmpty() ? Fragment.NONE : Fragment.of("1", at);
    }

    private static Fragment query(Fragment text) {
        return new Fragment(text.text(), text.bound(), QUERY, Optional.empty());
    }
}
