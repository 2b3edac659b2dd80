package dev.fencing.java.flow.models.jdbc;

import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.models.spi.LibraryModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.SpringBatch;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Models the {@code JdbcBatchItemWriter} of Spring Batch, which takes its SQL and its bindings in any order. */
public final class BatchWriterModel implements LibraryModel {
    private record Writer(List<SqlUse> statements, List<Expression.Call> settings) {}

    private final MethodState body;
    private final Evaluator evaluator;
    private final Map<Span, Writer> writers = new HashMap<>();

    public BatchWriterModel(MethodState body, Evaluator evaluator) {
        this.body = body;
        this.evaluator = evaluator;
    }

    @Override
    public Optional<Value> onCall(Expression.Call call, Optional<String> owner, List<Operation> operations) {
        if (call.arguments().size() != (call.name().equals("beanMapped") ? 0 : 1)
                || owner.filter(SpringBatch::isJdbcWriter).isEmpty()) {
            return Optional.empty();
        }
        // A writer is identified by its creation. One in a variable that is reassigned has no known bindings.
        BodySyntax syntax = body.syntax();
        Expression origin = syntax.chain(call)
                .takeWhile(each -> !syntax.isReassigned(each))
                .reduce(call, (nearer, further) -> further);
        Writer writer = writers.computeIfAbsent(origin.span(), key -> new Writer(new ArrayList<>(), new ArrayList<>()));
        if (operations.stream().anyMatch(Operation.Prepares.class::isInstance)) {
            SqlUse use = evaluator
                    .model(StatementModel.class)
                    .use(call, call.arguments().get(0), owner.orElseThrow(), Operation.Language.SQL);
            writer.statements().add(use);
            writer.settings().forEach(setting -> apply(setting, use));
        } else {
            call.arguments().forEach(evaluator::read);
            writer.settings().add(call);
            writer.statements().forEach(use -> apply(call, use));
        }
        return Optional.of(evaluator.opaque(call));
    }

    private void apply(Expression.Call setting, SqlUse use) {
        if (setting.arguments().isEmpty()) {
            String item = body.types().type(Trees.root(setting)).element().name();
            use.bindOthers(name -> evaluator
                    .property(item, name, name)
                    .filter(Provenance.Claim.class::isInstance)
                    .map(source -> new SqlUse.Bound(source, body.seen(setting.span()))));
            return;
        }
        Expression argument = evaluator.closures().resolve(setting.arguments().get(0));
        switch (Names.property(setting.name())) {
            case "itemPreparedStatementSetter", "itemSqlParameterSourceProvider" -> {
                if (!(argument instanceof Expression.Lambda lambda)) {
                    use.rebinding().share();
                } else if (evaluator.closures().once(lambda, List.of(Value.other("the item"), new Value.Prepared(use)))
                        instanceof Value.Named source) {
                    use.bindAll(source);
                }
                use.complete();
            }
            case "assertUpdates" -> {
                // By default the writer throws if an item changes no row.
                if (!Trees.isLiteral(argument, "true")) {
                    use.discardCount(body.seen(setting.span()));
                }
            }
            default -> {}
        }
    }
}
