package dev.fencing.java.flow.models.jdbc;

import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.models.spi.LibraryModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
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
