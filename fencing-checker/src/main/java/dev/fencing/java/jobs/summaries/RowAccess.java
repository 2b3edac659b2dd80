package dev.fencing.java.jobs.summaries;

import dev.fencing.finding.Provenance;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.parse.BindParameters;
import dev.fencing.sqlrules.parse.ParsedSql;
import dev.fencing.sqlrules.parse.SqlParser;
import dev.fencing.sqlrules.parse.TableReads;
import dev.fencing.sqlrules.parse.UpdateParameters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * How a statement accesses a fenced table.
 *
 * @param locks whether it locks or stamps the rows
 * @param columns the columns that an update sets, or the attributes in lower case
 * @param stored where the values that an update stores are bound
 * @param compared where the expected old values of a compare-and-set are bound
 * @param keys where the values are bound that select the rows of an update
 * @param keyColumns the columns by which an update selects its rows
 * @param selected the columns that a query returns; empty unless it is known to return nothing else
 */
public record RowAccess(
        TableName table,
        boolean locks,
        Set<String> columns,
        List<Span> stored,
        List<Span> compared,
        List<Span> keys,
        Set<String> keyColumns,
        Set<String> selected) {

    public static RowAccess read(TableName table, boolean locks) {
        return read(table, locks, Set.of());
    }

    private static RowAccess read(TableName table, boolean locks, Set<String> selected) {
        return new RowAccess(table, locks, Set.of(), List.of(), List.of(), List.of(), Set.of(), selected);
    }

    /** Returns the accesses of a statement. {@code tables} gives the fenced table for a name in it. */
    public static List<RowAccess> of(SqlUse use, SqlParser parser, Function<TableName, Optional<FencedTable>> tables) {
        List<RowAccess> accesses = new ArrayList<>();
        for (Alternative text : Expansion.of(use.text())) {
            ParsedSql sql = parser.parse(text.atUse());
            for (UpdateParameters update : UpdateParameters.of(sql)) {
                tables.apply(update.table())
                        .ifPresent(table -> accesses.add(update(table.name(), update, use, BindParameters.in(sql))));
            }
            for (TableName read : TableReads.in(sql)) {
                tables.apply(read)
                        .ifPresent(table -> accesses.add(
                                read(table.name(), TableReads.locksRows(sql), TableReads.bareColumns(sql))));
            }
        }
        return accesses;
    }

    private static RowAccess update(TableName table, UpdateParameters update, SqlUse use, BindParameters placeholders) {
        List<Span> keys = new ArrayList<>();
        List<Span> others = new ArrayList<>();
        List<Span> stored = new ArrayList<>();
        List<Span> compared = new ArrayList<>();
        for (int i = 0; i < update.parameters().size(); i++) {
            UpdateParameters.Parameter parameter = update.parameters().get(i);
            List<Span> spans = switch (parameter.role()) {
                case STORED -> stored;
                case COMPARED -> compared;
                case KEY -> keys;
                case OTHER -> others;
            };
            use.bound(parameter.name(), i, placeholders)
                    .filter(bound -> !(bound.source() instanceof Provenance.Claim))
                    .ifPresent(bound -> spans.add(bound.at()));
        }
        // Values that are bound together, as one array, cannot be told from the key.
        stored.removeAll(keys);
        stored.removeAll(others);
        return new RowAccess(table, true, update.columns(), stored, compared, keys, update.keyColumns(), Set.of());
    }

    /** Whether it stores a tainted value without also comparing one, as a compare-and-set does. */
    public boolean overwrites(TableName read, Predicate<Span> tainted) {
        return table.equals(read)
                && stored.stream().anyMatch(tainted)
                && compared.stream().noneMatch(tainted);
    }
}
