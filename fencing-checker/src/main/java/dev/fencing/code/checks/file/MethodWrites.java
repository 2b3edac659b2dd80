package dev.fencing.code.checks.file;

import dev.fencing.budget.Worklist;
import dev.fencing.code.library.Operation;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.SqlUse;
import dev.fencing.table.TableName;
import dev.fencing.write.Target;
import dev.fencing.write.Write;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the statements by which a method and its callees write. It serves warnings, and proves nothing. */
public record MethodWrites(DeclaredSql declared, MethodSummaries summaries) {

    /** A write. {@code tables} has the names that its target may have, and is empty if that is computed. */
    public record Found(Write write, List<TableName> tables) {}

    /** Returns a method and those that it reaches by calls. */
    public Set<Callee> reachedFrom(Callee method) {
        return Worklist.closure(
                List.of(method), next -> summaries.bodies(next).stream().flatMap(MethodSummaries::callees));
    }

    /** Returns the writes of the method itself, in its body, its annotations or its mapper file. */
    public Stream<Found> in(Callee method) {
        Stream<SqlUse> inBody = summaries.bodies(method).stream().flatMap(body -> body.uses().stream());
        return Stream.concat(declared.uses(method).stream(), inBody).flatMap(this::in);
    }

    public Stream<Found> in(SqlUse use) {
        return declared.texts(use)
                .flatMap(sql -> sql.writes().stream())
                .map(write -> new Found(write, tablesOf(write, use)));
    }

    private List<TableName> tablesOf(Write write, SqlUse use) {
        List<TableName> named = Target.tableOf(write).stream().toList();
        if (!named.isEmpty()
                && Set.of(Operation.Language.ENTITIES, Operation.Language.UNKNOWN)
                        .contains(use.language())) {
            for (Entity entity : Entities.of(declared.module()).all()) {
                if (entity.name().equalsIgnoreCase(named.get(0).name())) {
                    return entity.rows();
                }
            }
        }
        return named;
    }
}
