package dev.fencing.sqlrules.context;

import dev.fencing.finding.JavaPlace;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.WriteScope;
import dev.fencing.sql.writes.Writes;
import dev.fencing.sqlrules.parse.ParsedScript;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A write from which the survey infers job tables.
 *
 * @param table empty if its name is computed
 * @param statement the whole statement, whose WITH clause may choose the rows
 * @param onlyInserts whether the assignments are the values of a new row
 * @param isGenerated whether it stands for the call of a library
 * @param method the mapper's or repository's method that declares it
 */
public record SeenUpdate(
        Optional<TableName> table,
        String path,
        int start,
        Tokens statement,
        List<Assignment> assignments,
        boolean onlyInserts,
        boolean isGenerated,
        Optional<String> method,
        Function<Token, Optional<BoundValue>> bound) {

    /** Returns nothing for other writes, and for those that a migration makes once. */
    public static Optional<SeenUpdate> of(
            ParsedScript.Step step, Write write, Optional<TableName> table, SqlOrigin origin, EpochBindings bindings) {
        boolean isTopLevel = write.writeScope().kind() == WriteScope.Kind.SCRIPT;
        List<Assignment> changes = Writes.assignments(write);
        List<Assignment> assignments = changes.isEmpty() ? inserted(write) : changes;
        if ((assignments.isEmpty() && !Writes.deletes(write))
                || (isTopLevel && !origin.canBindEpoch(step.hasParameters()))) {
            return Optional.empty();
        }

        return Optional.of(new SeenUpdate(
                table.map(name -> origin.wording(name)
                        .mappedTable()
                        .or(() -> Target.tableOf(write).filter(name::matches))
                        .orElse(name)),
                step.script().path(),
                ParsedScript.start(write.at()),
                isTopLevel ? step.statement().tokens() : write.at(),
                assignments,
                changes.isEmpty() && write instanceof Write.Insert,
                origin.context().generated(),
                origin instanceof SqlOrigin.Code code
                        ? code.java().method().map(JavaPlace.InterfaceMethod::name)
                        : Optional.empty(),
                token -> bindings.value(token, origin.context())));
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
}
