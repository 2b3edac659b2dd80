package dev.fencing.rule.context;

import dev.fencing.rule.JavaPlace;
import dev.fencing.rule.parse.ParsedScript;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.table.TableName;
import dev.fencing.table.Wording;
import dev.fencing.write.Assignment;
import dev.fencing.write.Write;
import dev.fencing.write.WriteScope;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * An update, upsert or insert of a declared table, from which the survey infers job tables.
 *
 * @param statement the whole statement, whose WITH clause may choose the rows
 * @param onlyInserts whether the assignments are the values of a new row
 * @param isOfEntity whether it names attributes instead of columns
 * @param method the mapper's or repository's method that declares it
 */
public record SeenUpdate(
        String table,
        String path,
        int start,
        Tokens statement,
        List<Assignment> assignments,
        boolean onlyInserts,
        boolean isOfEntity,
        Optional<String> method,
        Function<Token, Optional<BoundValue>> bound) {

    /** Returns nothing for other writes, and for those that a migration makes once. */
    public static Optional<SeenUpdate> of(
            ParsedScript.Step step, Write write, TableName table, SqlOrigin origin, EpochBindings bindings) {
        boolean isTopLevel = write.writeScope().kind() == WriteScope.Kind.SCRIPT;
        List<Assignment> changes = assignments(write);
        List<Assignment> assignments = changes.isEmpty() ? inserted(write) : changes;
        if (assignments.isEmpty() || (isTopLevel && !origin.canBindEpoch(step.hasParameters()))) {
            return Optional.empty();
        }
        Wording wording = origin.wording(table);
        return Optional.of(new SeenUpdate(
                wording.table(table),
                step.script().path(),
                ParsedScript.start(write.at()),
                isTopLevel ? step.statement().tokens() : write.at(),
                assignments,
                changes.isEmpty(),
                wording.mappedTable().isPresent(),
                origin instanceof SqlOrigin.Code code
                        ? code.java().method().map(JavaPlace.InterfaceMethod::name)
                        : Optional.empty(),
                token -> bindings.value(token, origin.context())));
    }

    public boolean returnsRow() {
        return statement.hasAny("RETURNING");
    }

    private static List<Assignment> inserted(Write write) {
        if (!(write instanceof Write.Insert insert)
                || !(insert.source() instanceof Write.Source.Values values)
                || values.rows().isEmpty()) {
            return List.of();
        }
        List<String> columns = insert.columns().orElse(List.of());
        List<Tokens> row = values.rows().get(0);
        return IntStream.range(0, Math.min(columns.size(), row.size()))
                .mapToObj(i -> new Assignment(Optional.empty(), columns.get(i), row.get(i)))
                .toList();
    }

    private static List<Assignment> assignments(Write write) {
        if (write instanceof Write.Insert insert && insert.onExisting() instanceof Write.OnExisting.Upsert upsert) {
            return upsert.assignments();
        }
        return write instanceof Write.Update update ? update.assignments() : List.of();
    }
}
