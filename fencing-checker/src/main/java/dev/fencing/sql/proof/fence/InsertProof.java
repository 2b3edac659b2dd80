package dev.fencing.sql.proof.fence;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.EpochBounds;
import dev.fencing.sql.proof.EpochBoundsInference;
import dev.fencing.sql.proof.ProofRules;
import dev.fencing.sql.proof.Reason;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.writes.CompositeValues;
import dev.fencing.sql.writes.TableReference;
import dev.fencing.sql.writes.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Proves that an INSERT is fenced, checking the rows that it adds and, for an upsert, the rows that it updates. */
public record InsertProof(Write.Insert insert, FencedTable table, ProofRules rules, Declarations declarations) {

    Verdict verdict() {
        if (insert.columns().isEmpty() && !hasNoValues()) {
            return new Verdict.NotAdvanced(
                    Reason.Kind.INSERT_WITHOUT_COLUMNS.saying("it has no column list, so the value of "
                            + rules.wording().column(table.epochColumn()) + " cannot be determined"),
                    List.of());
        }
        Optional<List<Select>> rows = rows(insert.source());
        if (rows.isEmpty()) {
            return new Verdict.NotAdvanced(
                    Reason.Kind.QUERY_STORES_UNKNOWN.saying("the value that its query stores in "
                            + rules.wording().column(table.epochColumn()) + " cannot be determined"),
                    List.of());
        }
        Scope sourceScope = FenceProof.scope(insert, table, rules, sources());
        InsertedRows inserted = new InsertedRows(
                table,
                sourceScope,
                insert.columns().orElse(List.of()),
                rows.get(),
                isFresh(rows.get()),
                rules,
                declarations);
        return Verdicts.mostSevere(List.of(inserted.verdict(), existing(inserted)));
    }

    private Verdict existing(InsertedRows inserted) {
        Write.OnExisting onExisting = insert.onExisting();
        if (onExisting instanceof Write.OnExisting.Updates updates) {
            Scope scope = inserted.scope().with(updates.incoming(), inserted.values());
            EpochBounds facts = new EpochBoundsInference(scope).where(updates.condition());
            return FenceProof.update(scope, facts, updates.assignments(), table);
        }
        if (onExisting instanceof Write.OnExisting.Assigns assigns) {
            Map<String, List<Tokens>> values = inserted.values();
            Scope scope = inserted.scope().with(Scope.INCOMING, values);
            Scope named = assigns.incoming()
                    .map(row -> scope.with(row.name(), inserted.valuesOf(row.columns(inserted.columns()))))
                    .orElse(scope);
            return new DuplicateKeyProof(named, table).verdict(assigns.assignments());
        }
        return new Verdict.Fenced(List.of());
    }

    private boolean hasNoValues() {
        return insert.source() instanceof Write.Source.Values values
                && values.rows().isEmpty();
    }

    public static Optional<List<Select>> rows(Write.Source source) {
        if (source instanceof Write.Source.Values values) {
            return Optional.of(values.rows().stream().map(InsertProof::row).toList());
        }
        if (!(source instanceof Write.Source.Query query)) {
            return Optional.empty();
        }
        Optional<List<Select>> branches = Query.of(query.query())
                .knownBranches()
                .map(each -> each.size() == 1 ? expandStar(each.get(0), query.from()) : each);
        return query.itemsOutside()
                ? branches.map(each -> each.stream()
                        .map(branch -> branch.withValues(query.items()))
                        .toList())
                : branches;
    }

    /**
     * Maps each column of an insert to its value in every row. The map is empty for other writes, and if any value is
     * unknown.
     */
    public static Map<String, List<Tokens>> values(Write write) {
        return write instanceof Write.Insert insert && insert.columns().isPresent()
                ? InsertedRows.values(
                        insert.columns().get(), rows(insert.source()).orElse(List.of()))
                : Map.of();
    }

    /**
     * Replaces {@code SELECT *} from a derived table with the values that it returns. For example, {@code SELECT * FROM
     * (VALUES (1, :a), (2, :b)) v(id, epoch)} gives the rows {@code (1, :a)} and {@code (2, :b)}. If the values are
     * unknown, returns the query unchanged.
     */
    private static List<Select> expandStar(Select select, List<TableReference> from) {
        List<TableReference.Column> columns =
                select.values().isEmpty() && from.size() == 1 ? from.get(0).columns() : List.of();
        int count = columns.isEmpty() ? 0 : columns.get(0).values().size();
        boolean known = columns.stream()
                .allMatch(column ->
                        column.values().size() == count && !column.name().equals(CompositeValues.EVERY));
        if (count == 0 || !known) {
            return List.of(select);
        }
        List<Select> rows = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int row = i;
            List<Tokens> items =
                    columns.stream().map(column -> column.values().get(row)).toList();
            rows.add(select.withValues(items));
        }
        return rows;
    }

    private static Select row(List<Tokens> values) {
        return Select.row(values.isEmpty() ? Tokens.none(SqlText.of("")) : values.get(0), values);
    }

    private List<TableReference> sources() {
        return insert.source() instanceof Write.Source.Query query ? query.from() : List.of();
    }

    private boolean isFresh(List<Select> rows) {
        TablelessQuery tableless = new TablelessQuery(sources());
        // The rows that expandStar makes from one SELECT * all share its FROM clause, so check that clause only once.
        for (int i = 0; i < rows.size(); i++) {
            boolean repeated = i > 0
                    && rows.get(i).from().tokens() == rows.get(i - 1).from().tokens();
            if (!repeated && !tableless.readsNoTable(rows.get(i).from())) {
                return false;
            }
        }
        return true;
    }
}
