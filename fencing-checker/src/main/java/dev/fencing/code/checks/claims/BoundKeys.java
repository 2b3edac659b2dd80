package dev.fencing.code.checks.claims;

import dev.fencing.code.checks.file.DeclaredSql;
import dev.fencing.code.locks.LockedValues;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.Span;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.SqlUse;
import dev.fencing.proof.claim.RowKeys;
import dev.fencing.rule.parse.Placeholders;
import dev.fencing.table.ClaimTable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Gives the keys of a statement the {@linkplain KeyNames names} of the Java values that are bound to them. */
record BoundKeys(DeclaredSql declared, SqlUse use) {

    /** For a statement that a body executes. */
    RowKeys in(MethodState body, LockedValues values, RowKeys keys) {
        List<Placeholders> forms =
                declared.texts(use).map(Placeholders::in).distinct().toList();
        return keys.bound((name, ordinal) -> forms.stream()
                .map(form -> use.bound(name, ordinal, form)
                        .flatMap(bound -> values.argumentAt(bound.at()))
                        .map(value -> value instanceof Expression.Array all
                                        && all.elements().size() == form.count()
                                ? all.elements().get(ordinal)
                                : value)
                        .map(new KeyNames(body)::of)
                        .orElse(RowKeys.UNKNOWN))
                .reduce((one, other) -> one.equals(other) ? one : RowKeys.UNKNOWN)
                .orElse(RowKeys.UNKNOWN));
    }

    /** For the statement of a mapper's or repository's method. */
    RowKeys in(Callee callee, RowKeys keys) {
        List<Parameter> parameters = declared.module()
                .methods()
                .signature(callee)
                .map(each -> each.method().parameters())
                .orElse(List.of());
        List<Span> places = parameters.stream().map(Parameter::span).toList();
        return keys.bound((name, ordinal) -> use.bound(name, ordinal, new Placeholders(callee.parameters()))
                .map(bound -> places.indexOf(bound.at()))
                .filter(position ->
                        position >= 0 && position < callee.parameterTypes().size())
                .map(position -> {
                    String type = callee.parameterTypes().get(position);
                    boolean isProperty = name.contains(".")
                            || (!name.equals(parameters.get(position).name())
                                    && declared.module().field(type, name).isPresent());
                    return "{" + position + "}"
                            + (isProperty
                                    ? "." + Names.property(Names.simple(name).replace("()", ""))
                                    : "");
                })
                .orElse(RowKeys.UNKNOWN));
    }

    /** For a call that loads entities by their id, or by the attributes in its name. */
    static RowKeys ofFinder(MethodState body, Expression.Call call, ClaimTable table) {
        List<String> criteria = criteria(call);
        boolean isList = call.arguments().stream()
                .anyMatch(each -> KeyNames.isCollection(body.types().type(each).name()));
        boolean hasKey = !call.name().contains("By")
                || criteria.contains("id")
                || criteria.containsAll(table.keyColumns())
                || (table.declaredKey().isEmpty()
                        && !KeyNames.isCollection(body.types().type(call).name()));
        List<String> names = call.arguments().stream()
                .flatMap(each -> body.types().syntax().initialValue(each).orElse(each) instanceof Expression.New id
                        ? Stream.concat(Stream.of(each), id.arguments().stream())
                        : Stream.of(each))
                .map(new KeyNames(body)::of)
                .toList();
        return new RowKeys(
                table,
                hasKey && !names.isEmpty() ? Map.of(RowKeys.ANY_COLUMN, names) : Map.of(),
                isList,
                Set.of(List.of(RowKeys.UNKNOWN)));
    }

    /** Returns the columns that a derived query such as {@code findByIdInAndStatus} requires to have given values. */
    static List<String> criteria(Expression.Call call) {
        String condition = call.name().replaceFirst("OrderBy.*", "").replaceFirst(".*?By", "");
        return condition.matches(".*Or[A-Z].*")
                ? List.of()
                : Stream.of(condition.split("And(?=[A-Z])", -1))
                        .map(each -> Names.snakeCase(Names.property("get" + each.replaceFirst("In$", ""))))
                        .toList();
    }
}
