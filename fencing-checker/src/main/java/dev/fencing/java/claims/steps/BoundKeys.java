package dev.fencing.java.claims.steps;

import dev.fencing.java.flow.locks.LockedValues;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.proof.claim.RowKeys;
import dev.fencing.sqlrules.parse.BindParameters;
import java.util.List;

/** Gives the keys of a statement the {@linkplain KeyNames names} of the Java values that are bound to them. */
record BoundKeys(DeclaredSql declared, SqlUse use) {

    /** For a statement that a body executes. */
    RowKeys in(MethodState body, LockedValues values, RowKeys keys) {
        List<BindParameters> forms =
                declared.texts(use).map(BindParameters::in).distinct().toList();
        return keys.bound((name, ordinal) -> forms.stream()
                .map(form -> use.bound(name, ordinal, form)
                        .flatMap(bound -> values.argumentAt(bound.at()))
                        .map(value -> value instanceof Expression.Array all
                                        && all.elements().size() == form.count()
                                ? all.elements().get(ordinal)
                                : value)
                        .map(new KeyNames(body)::of)
                        .map(KeyName::text)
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
        return keys.bound((name, ordinal) -> use.bound(name, ordinal, new BindParameters(callee.parameters()))
                .map(bound -> places.indexOf(bound.at()))
                .filter(position ->
                        position >= 0 && position < callee.parameterTypes().size())
                .map(position -> {
                    String type = callee.parameterTypes().get(position);
                    boolean isProperty = name.contains(".")
                            || (!name.equals(parameters.get(position).name())
                                    && declared.module().field(type, name).isPresent());
                    KeyName parameter = KeyName.parameter(position);
                    return isProperty
                            ? parameter.property(
                                    Names.property(Names.simple(name).replace("()", "")))
                            : parameter;
                })
                .map(KeyName::text)
                .orElse(RowKeys.UNKNOWN));
    }
}
