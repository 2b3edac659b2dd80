package dev.fencing.code.summary;

import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Method;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.WriteContext;
import dev.fencing.table.TableName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Adds to the context of a statement its configured table and the origin of its bound values. */
public final class ClaimContext {

    private ClaimContext() {}

    public static WriteContext of(MethodState body, SqlUse use, WriteContext context) {
        ClaimValues values = new ClaimValues(body);
        return context.with(
                tables(body.module(), body.place().in(), body.place().method()),
                (name, ordinal) -> values.boundTo(use, name, ordinal));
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
}
