package dev.fencing.java.flow.models.orm;

import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.mapping.StoredRecords;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.FencedTable;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether storing a jOOQ record leaves the row's epoch unchanged. jOOQ writes only the columns that were set,
 * so that is true if the record is a local variable, is passed to no other code, and never has its epoch set.
 */
public record RecordColumns(ProgramIndex module, BodyTypes types, FencedTable table) {

    /** Whether the call at this position writes a record whose epoch and sequence were never set. */
    public boolean keepsEpoch(Span write) {
        BodySyntax syntax = types.syntax();
        return syntax.calls().stream()
                .filter(call -> call.span().equals(write)
                        && !syntax.isReference(call)
                        && call.arguments().size() <= 1
                        && isWrite(call))
                .map(call -> call.arguments().isEmpty()
                        ? types.receiver(call)
                        : call.arguments().get(0))
                .anyMatch(record -> !syntax.isReassigned(record)
                        && syntax.variable(record)
                                .filter(variable -> variable.declaration() instanceof Statement.Local)
                                .filter(this::isLeftAlone)
                                .flatMap(LocalVariable::initialValue)
                                .filter(this::isUnchanged)
                                .isPresent());
    }

    private boolean isUnchanged(Expression value) {
        if (value instanceof Expression.New created) {
            return created.arguments().isEmpty()
                    && created.body().isEmpty()
                    && StoredRecords.isOne(types.type(created).name(), module);
        }
        // newRecord(TABLE, object) sets every column from the object, possibly including the epoch, so accept only
        // newRecord(TABLE).
        return value instanceof Expression.Call call
                && (call.name().equals("newRecord")
                        ? call.arguments().size() == 1
                        : LibraryTypes.returnsRecords(call.name(), false))
                && !types.callees().hasSource(call);
    }

    private boolean isLeftAlone(LocalVariable record) {
        return types.syntax().uses(record.declaration()).stream()
                .allMatch(use -> isHarmless(use)
                        || types.syntax().container(use).orElse(null) instanceof Statement.Return
                        || (types.syntax().container(use).orElse(null) instanceof Expression.Operation test
                                && (test.operator().equals("==")
                                        || test.operator().equals("!="))));
    }

    private boolean isHarmless(Expression record) {
        if (!(types.syntax().parent(record).orElse(null) instanceof Expression.Call call)) {
            return false;
        } else if (isWrite(call)) {
            return true;
        } else if (types.syntax().consumer(record).isPresent()) {
            return false;
        } else if (call.name().startsWith("get")) {
            return true;
        }
        // The call must set a column other than the epoch. A fluent setter returns the record, so also check what
        // happens to its result.
        return column(call).filter(this::isData).isPresent() && (!types.syntax().isUsed(call) || isHarmless(call));
    }

    private static Optional<String> column(Expression.Call call) {
        if (call.name().equals("set") && call.arguments().size() == 2) {
            return Optional.of(Trees.nameOf(call.arguments().get(0)))
                    .filter(name -> !name.isEmpty() && name.equals(name.toUpperCase(Locale.ROOT)));
        }
        return call.name().matches("set\\p{Lu}.*") && call.arguments().size() == 1
                ? Optional.of(Names.property(call.name()))
                : Optional.empty();
    }

    private boolean isData(String name) {
        return Stream.concat(Stream.of(table.epochColumn()), table.sequenceColumn().stream())
                .noneMatch(column -> column.replace("_", "").equalsIgnoreCase(name.replace("_", "")));
    }

    /**
     * Whether the call stores a record and writes only the columns that were set. jOOQ's {@code merge()} does not
     * qualify, because it also writes the other columns.
     */
    private boolean isWrite(Expression.Call call) {
        return !call.name().toLowerCase(Locale.ROOT).contains("merge")
                && types.callees().operations(call).stream()
                        .anyMatch(each -> each instanceof Operation.WritesEntity
                                || (each instanceof Operation.WritesOwn
                                        && call.arguments().isEmpty()));
    }
}
