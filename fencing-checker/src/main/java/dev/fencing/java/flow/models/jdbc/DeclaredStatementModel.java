package dev.fencing.code.models.jdbc;

import dev.fencing.code.library.FencingRuntime;
import dev.fencing.code.library.Libraries;
import dev.fencing.code.library.Operation;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.spi.Evaluator;
import dev.fencing.code.spi.LibraryModel;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.code.value.SqlUse;
import dev.fencing.code.value.Value;
import dev.fencing.text.Expansion;
import dev.fencing.text.TextExpression;
import java.util.List;
import java.util.Optional;

/** Prepares the statements whose SQL is declared elsewhere: named queries and {@code FencedStatement} constants. */
public record DeclaredStatementModel(MethodState body, Evaluator evaluator) implements LibraryModel {

    @Override
    public Optional<Value> onCall(Expression.Call call, Optional<String> owner, List<Operation> operations) {
        if (!call.arguments().isEmpty() && operations.contains(new Operation.PreparesNamed())) {
            return named(call);
        }
        return call.arguments().size() == 1
                        && owner.filter(FencingRuntime.STATEMENT::equals).isPresent()
                ? fenced(call)
                : Optional.empty();
    }

    private Optional<Value> named(Expression.Call call) {
        List<SqlUse> uses = Expansion.of(evaluator.text(call.arguments().get(0))).stream()
                .flatMap(
                        name -> NamedQueries.of(body.module()).find(name.atUse().text()).stream())
                .map(query -> use(call, query.text(), "JPA", query.language()))
                .toList();
        uses.forEach(body::useDeclared);
        return Optional.of(uses.isEmpty() ? evaluator.opaque(call) : new Value.Prepared(uses));
    }

    /**
     * The runtime binds the epoch, so the statement needs no further check. Its other values matter to
     * {@code UnlockedRead}.
     */
    private Optional<Value> fenced(Expression.Call call) {
        Optional<KnownField> field = call.receiver().flatMap(body.types()::field);
        if (!(field.flatMap(each -> each.field().initializer()).orElse(null) instanceof Expression.Call factory)
                || factory.arguments().size() < 2) {
            return Optional.empty();
        }
        call.arguments().forEach(evaluator::read);
        String sql = String.join(
                "",
                body.module()
                        .strings(factory.arguments().get(0), field.orElseThrow().in()));
        return Optional.of(new Value.Prepared(use(call, sql, "Fencing", Operation.Language.SQL)));
    }

    private SqlUse use(Expression.Call call, String sql, String library, Operation.Language language) {
        Span at = body.seen(call.span());
        return new SqlUse(
                TextExpression.literal(sql, at.start()), at, true, Optional.of(Libraries.ALL.named(library)), language);
    }
}
