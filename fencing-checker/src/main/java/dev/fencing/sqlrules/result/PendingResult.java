package dev.fencing.sqlrules.result;

import dev.fencing.finding.Indirection;
import dev.fencing.finding.WriteSite.Effect;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.message.Diagnostic;
import dev.fencing.sqlrules.message.WriteKindNames;
import dev.fencing.sqlrules.parse.Extent;
import dev.fencing.sqlrules.parse.ParsedScript;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result for one write or schema change, before allowances are applied.
 *
 * @param statement the index of its statement in the script
 * @param start the source offset at which a finding starts
 * @param end the source offset at which a finding ends
 * @param extents the ranges of SQL that are hashed to identify the finding in a baseline; several if dynamic SQL has
 *     several possible texts
 * @param tables the declared tables that it may affect; empty if the target is unknown
 * @param kind the statement kind, if it is a write
 * @param diagnostic the violation; empty if the write is correct
 * @param indirection the foreign keys and triggers that it concerns
 * @param setsEpoch whether it is an update that assigns the table's epoch or sequence column
 * @param effect what it does to existing rows
 */
public record PendingResult(
        ParsedScript script,
        int statement,
        int start,
        int end,
        List<Extent> extents,
        List<TableName> tables,
        Optional<String> kind,
        Optional<Diagnostic> diagnostic,
        Optional<Indirection> indirection,
        boolean setsEpoch,
        Effect effect) {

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
            Optional<Diagnostic> diagnostic,
            Effect effect) {
        this(
                step.script(),
                step.index(),
                start,
                end,
                List.of(Extent.of(extent)),
                tables,
                kind,
                diagnostic,
                Optional.empty(),
                false,
                effect);
    }

    /** Creates the result for a write. Its range runs from the verb to the end of the table name. */
    public static PendingResult ofWrite(
            ParsedScript.Step step, Write write, List<TableName> tables, Optional<Diagnostic> diagnostic) {
        Tokens last = write.at().part(0, Math.min(1, write.at().size()));
        Optional<String> kind = Optional.empty();
        if (write instanceof Write.ToTable toTable) {
            kind = Optional.of(WriteKindNames.of(toTable));
            last = toTable.target().written().isEmpty()
                    ? last
                    : toTable.target().written();
        }
        int start = ParsedScript.start(write.at());
        int end = Math.max(start, ParsedScript.end(last));
        Tokens extent = step.statement().extentOf(write);
        return new PendingResult(step, start, end, extent, tables, kind, diagnostic, effect(write));
    }

    private static Effect effect(Write write) {
        if (write instanceof Write.Update) {
            return Effect.UPDATE;
        }
        // REPLACE deletes the row that it replaces.
        if (write instanceof Write.Delete || write.at().is(0, "REPLACE")) {
            return Effect.DELETE;
        }
        if (write instanceof Write.ToTable toTable && WriteKindNames.isDdl(toTable)) {
            return write.at().is(0, "TRUNCATE") ? Effect.TRUNCATE : Effect.DDL;
        }
        return Effect.OTHER;
    }

    /** Creates the result for a schema change. Its range covers the first three tokens. */
    public static PendingResult ofChange(
            ParsedScript.Step step, Tokens at, TableName table, Optional<Diagnostic> diagnostic) {
        int end = ParsedScript.end(at.part(0, Math.min(3, at.size())));
        return new PendingResult(
                step, ParsedScript.start(at), end, at, List.of(table), Optional.empty(), diagnostic, Effect.OTHER);
    }

    public PendingResult with(Optional<String> newKind, Optional<Diagnostic> newDiagnostic) {
        return new PendingResult(
                script, statement, start, end, extents, tables, newKind, newDiagnostic, indirection, setsEpoch, effect);
    }

    public PendingResult through(Indirection other) {
        return new PendingResult(
                script,
                statement,
                start,
                end,
                extents,
                tables,
                kind,
                diagnostic,
                Optional.of(other),
                setsEpoch,
                effect);
    }

    public PendingResult settingEpoch(boolean sets) {
        return new PendingResult(
                script, statement, start, end, extents, tables, kind, diagnostic, indirection, sets, effect);
    }

    /**
     * Merges two results for the same write, and prefers a violation to a correct result. If both are violations, the
     * merged result keeps this result's diagnostic and covers the SQL of both.
     */
    PendingResult or(PendingResult other) {
        if (!isViolation() || !other.isViolation()) {
            return isViolation() ? this : other;
        }
        return new PendingResult(
                script,
                statement,
                start,
                end,
                Stream.concat(extents.stream(), other.extents.stream())
                        .distinct()
                        .toList(),
                tables,
                kind,
                diagnostic,
                Indirection.ofAll(Stream.of(indirection, other.indirection)),
                setsEpoch && other.setsEpoch,
                effect);
    }

    /** Compares by identity, because two separate writes may have the same result. */
    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }

    public boolean isViolation() {
        return diagnostic.isPresent();
    }

    /**
     * Returns the table that the finding names. It is empty if the write may reach several tables, or an unknown one.
     */
    public Optional<TableName> table() {
        return tables.size() == 1 ? Optional.of(tables.get(0)) : Optional.empty();
    }
}
