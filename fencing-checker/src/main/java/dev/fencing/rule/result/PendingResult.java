package dev.fencing.rule.result;

import dev.fencing.rule.context.ParsedScript;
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
public record PendingResult(
        ParsedScript unit,
        int statement,
        int start,
        int end,
        List<Extent> extents,
        List<TableName> tables,
        Optional<String> kind,
        Optional<Diagnostic> fault) {

    public PendingResult {
        extents = List.copyOf(extents);
        tables = List.copyOf(tables);
    }

    public PendingResult(
            ParsedScript.Step step,
            int start,
            int end,
            Tokens extent,
            List<TableName> tables,
            Optional<String> kind,
            Optional<Diagnostic> fault) {
        this(step.unit(), step.index(), start, end, List.of(Extent.of(extent)), tables, kind, fault);
    }

    public PendingResult with(Optional<String> newKind, Optional<Diagnostic> newFault) {
        return new PendingResult(unit, statement, start, end, extents, tables, newKind, newFault);
    }

    /** Merges two results for the same write: the first violation wins, and covers the SQL of both. */
    PendingResult or(PendingResult other) {
        if (!isWrong() || !other.isWrong()) {
            return isWrong() ? this : other;
        }
        return new PendingResult(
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

    public boolean isWrong() {
        return fault.isPresent();
    }

    /** The table that the finding names: only if there is no doubt which it is. */
    public Optional<TableName> table() {
        return tables.size() == 1 ? Optional.of(tables.get(0)) : Optional.empty();
    }
}
