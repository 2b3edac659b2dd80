package dev.fencing.code.summary;

import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.transaction.LockedValues;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.WriteContext;
import dev.fencing.rule.parse.Placeholders;
import dev.fencing.sql.BoundValue;
import dev.fencing.table.TableName;
import dev.fencing.text.Expansion;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Adds to the context of a statement its configured table and the origin of its bound values. */
public final class ClaimContext {

    private ClaimContext() {}

    public static WriteContext of(MethodState body, SqlUse use, WriteContext context) {
        return context.with(
                tables(body.module(), body.place().in(), body.place().method()),
                (name, ordinal) -> value(body, use, name, ordinal));
    }

    /** Adds only the configured table, for a method that has no body. */
    public static WriteContext configured(
            ProgramIndex module, Known in, Optional<Method> method, WriteContext context) {
        return context.with(tables(module, in, method), context.values());
    }

    /** Returns the tables of the innermost {@code @ConfiguredTable}. */
    private static List<TableName> tables(ProgramIndex module, Known in, Optional<Method> method) {
        return Stream.concat(
                        method.stream().map(Method::annotations),
                        module.withEnclosing(in).stream()
                                .map(each -> each.type().annotations()))
                .flatMap(annotations -> module.names(in.file()).ours(annotations, "ConfiguredTable").stream())
                .limit(1)
                .flatMap(annotation -> module.strings(annotation, "value", in).stream())
                .map(Names::table)
                .toList();
    }

    private static Optional<BoundValue> value(MethodState body, SqlUse use, String name, int ordinal) {
        List<Integer> counts = Expansion.of(use.text()).stream()
                .map(each ->
                        Placeholders.in(body.module().sql().parse(each.atUse())).count())
                .distinct()
                .toList();
        Optional<Method> method =
                body.place().method().filter(each -> each.body().isPresent());
        if (counts.size() != 1 || method.isEmpty()) {
            return Optional.empty();
        }
        // An array, list or bean binds several parameters at one position in the source.
        return use.bound(name, ordinal, new Placeholders(counts.get(0)))
                .filter(bound -> IntStream.range(0, counts.get(0))
                                .filter(other -> use.bound("", other, new Placeholders(counts.get(0)))
                                        .filter(each -> each.at().equals(bound.at()))
                                        .isPresent())
                                .count()
                        <= 1)
                .flatMap(bound -> new LockedValues(
                                body.file(),
                                body.place().in().type(),
                                method.get(),
                                body.module().sql(),
                                call -> executed(body, call))
                        .at(bound.at(), use));
    }

    private static List<SqlUse> executed(MethodState body, Expression call) {
        return body.executedBy(call).stream()
                .map(MethodState.Execution::use)
                .filter(SqlUse::isRun)
                .toList();
    }
}
