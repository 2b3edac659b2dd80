package dev.fencing.java.claims.steps;

import dev.fencing.java.flow.locks.LockedValues;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.DerivedQuery;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.proof.claim.EpochQuery;
import dev.fencing.sql.proof.claim.RowKeys;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A call for which a library generates a query of a claim table. Its types show that, whatever its name is.
 *
 * @param columns those that it requires to have given values, as far as they are known
 * @param values the values by which it selects
 */
public record GeneratedQuery(
        MethodState body, Expression.Call call, ClaimTable table, List<String> columns, List<Expression> values) {

    static Optional<GeneratedQuery> of(MethodState body, Expression.Call call, Declarations declarations) {
        return rowType(body, call).flatMap(Entities.of(body.module())::ofRows).stream()
                .flatMap(entity -> entity.rows().stream())
                .flatMap(table -> declarations.claim(table).stream())
                .findFirst()
                .map(table -> of(body, call, table));
    }

    /** Returns the class of the objects that a library loads for a call. */
    public static Optional<String> rowType(MethodState body, Expression.Call call) {
        TypedBody typed = body.typed();
        StaticType result = typed.type(call).content();
        Optional<StaticType> stored = typed.stored(typed.type(typed.receiver(call)));
        boolean isOfDatabase = stored.isPresent()
                || typed.targets(call).stream().anyMatch(each -> !each.hasSourceBody())
                || Libraries.ALL.accessesDatabase(typed.owner(call))
                || body.module().withSupertypes(typed.owner(call)).stream()
                        .anyMatch(type -> ManagedEntities.isFinder(type, call.name()));
        if (!isOfDatabase || !returnsLoadedRows(typed, call)) {
            return Optional.empty();
        }
        // Without a class path, only the receiver shows what an inherited method returns.
        return Containers.isValue(result.name())
                        || body.module().type(result.name()).isPresent()
                        || stored.isEmpty()
                ? Optional.of(result.name())
                : stored.map(StaticType::name);
    }

    private static boolean returnsLoadedRows(TypedBody body, Expression.Call call) {
        if (body.targetsWithBody(call).stream().anyMatch(each -> !each.isCompiled())) {
            // The queries of a method in the sources are found in its body.
            return false;
        }
        boolean passesOnOrWrites = body.operations(call).stream()
                .anyMatch(each -> each instanceof Operation.Passes
                        || each instanceof Operation.WritesOwn
                        || each instanceof Operation.WritesEntity);
        boolean hasCallback = call.arguments().stream().anyMatch(Trees::isFunction);
        return !passesOnOrWrites && !hasCallback && body.syntax().isUsed(call);
    }

    ClaimSteps.Read read(LockedValues traced) {
        RowKeys keys = keys();
        return new ClaimSteps.Read(
                call,
                new EpochQuery(EpochQuery.Kind.ROW, Set.of(), Map.of()),
                columns.contains(table.epochColumn()),
                ClaimSteps.tickets(values.stream().map(each -> traced.of(each, List.of()))),
                keys,
                keys.selectsOneRow());
    }

    private static GeneratedQuery of(MethodState body, Expression.Call call, ClaimTable table) {
        BodySyntax syntax = body.syntax();
        List<Expression.Call> steps = Stream.concat(Stream.of(syntax.lastOfChain(call)), call.arguments().stream())
                .flatMap(syntax::chain)
                .filter(Expression.Call.class::isInstance)
                .map(Expression.Call.class::cast)
                .toList();
        List<Expression.Call> equalities = steps.stream()
                .filter(each -> each.name().equals("eq") && each.arguments().size() == 2)
                .toList();
        if (equalities.isEmpty() || steps.stream().anyMatch(each -> each.name().equals("or"))) {
            return new GeneratedQuery(body, call, table, criteria(call, table), call.arguments());
        }
        return new GeneratedQuery(
                body,
                call,
                table,
                equalities.stream()
                        .map(each -> each.arguments().get(0))
                        .map(column -> column instanceof Expression.Text text
                                ? text.text().text()
                                : Names.snakeCase(Names.property(Trees.methodOf(column))))
                        .toList(),
                equalities.stream().map(each -> each.arguments().get(1)).toList());
    }

    /** Returns the columns of a derived query such as {@code findByIdInAndStatus}. Any other is given its key. */
    private static List<String> criteria(Expression.Call call, ClaimTable table) {
        return DerivedQuery.ofKnownQuery(call.name())
                .map(query -> query.requiredParts().stream()
                        .map(GeneratedQuery::column)
                        .toList())
                .orElseGet(table::keyColumns);
    }

    private static String column(String part) {
        return Names.snakeCase(Names.property("get" + part.replaceFirst("In$|(?<=^Id)s$", "")));
    }

    private RowKeys keys() {
        boolean isList = values.stream()
                .anyMatch(each -> KeyNames.isCollection(body.types().type(each).name()));
        boolean hasKey = columns.contains("id")
                || columns.containsAll(table.keyColumns())
                || (table.declaredKey().isEmpty()
                        && !KeyNames.isCollection(body.types().type(call).name()));
        List<String> names = values.stream()
                .flatMap(each -> body.syntax().initialValue(each).orElse(each) instanceof Expression.New id
                        ? Stream.concat(Stream.of(each), id.arguments().stream())
                        : Stream.of(each))
                .map(new KeyNames(body)::of)
                .map(KeyName::text)
                .toList();
        return new RowKeys(
                table,
                hasKey && !names.isEmpty() ? Map.of(RowKeys.ANY_COLUMN, names) : Map.of(),
                isList,
                Set.of(List.of(RowKeys.UNKNOWN)));
    }
}
