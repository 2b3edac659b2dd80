package dev.fencing.rule;

import dev.fencing.sql.Tokens;
import dev.fencing.table.TableName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is to be said of a place, before the allowances are looked at.
 *
 * @param statement the index of its statement in the unit
 * @param start where it stands in the source
 * @param end where the words that a finding points at end
 * @param extents the SQL concerned; several if dynamic SQL has alternatives
 * @param tables the declared tables concerned; several if it may be any of them, none if nothing is known
 * @param kind the kind of statement, if it writes
 * @param fault what is wrong; empty for a write that is right
 */
record Draft(
        Unit unit,
        int statement,
        int start,
        int end,
        List<Extent> extents,
        List<TableName> tables,
        Optional<String> kind,
        Optional<Fault> fault) {

    Draft {
        extents = List.copyOf(extents);
        tables = List.copyOf(tables);
    }

    Draft(
            Unit.Step step,
            int start,
            int end,
            Tokens extent,
            List<TableName> tables,
            Optional<String> kind,
            Optional<Fault> fault) {
        this(step.unit(), step.index(), start, end, List.of(Extent.of(extent)), tables, kind, fault);
    }

    Draft with(Optional<String> newKind, Optional<Fault> newFault) {
        return new Draft(unit, statement, start, end, extents, tables, newKind, newFault);
    }

    /** Merges two results for the same write: the first violation wins, and covers the SQL of both. */
    Draft or(Draft other) {
        if (!isWrong() || !other.isWrong()) {
            return isWrong() ? this : other;
        }
        return new Draft(
                unit,
                statement,
                start,
                end,
                Stream.concat(extents.stream(), other.extents.stream())
                        .distinct()
                        .toList(),
                tables,
                kind,
                fault);
    }

    /** Two places are two, even if the same is to be said of both. */
    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }

    boolean isWrong() {
        return fault.isPresent();
    }

    /** The table that the finding names: only if there is no doubt which it is. */
    Optional<TableName> table() {
        return tables.size() == 1 ? Optional.of(tables.get(0)) : Optional.empty();
    }
}
