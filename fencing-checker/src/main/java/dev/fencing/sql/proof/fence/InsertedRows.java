package dev.fencing.sql.proof.fence;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.EpochBoundsInference;
import dev.fencing.sql.proof.EpochNames;
import dev.fencing.sql.proof.EpochUse;
import dev.fencing.sql.proof.Operand;
import dev.fencing.sql.proof.OperandParser;
import dev.fencing.sql.proof.ProofRules;
import dev.fencing.sql.proof.Reason;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.writes.TableReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks the epoch of each row that is inserted into a fenced table. It must be the claim's epoch, except that scripts
 * and migrations may start a new row at 0 or keep the epoch of a copied row.
 *
 * @param table the fenced table
 * @param scope resolves the names in the values
 * @param columns the inserted columns
 * @param rows the inserted values; a query has one row per branch
 * @param fresh whether the rows are certainly new, and not copies of rows that may already have an epoch
 */
public record InsertedRows(
        FencedTable table,
        Scope scope,
        List<String> columns,
        List<Select> rows,
        boolean fresh,
        ProofRules rules,
        Declarations declarations) {

    Verdict verdict() {
        int epoch = columns.indexOf(table.epochColumn());
        if (epoch < 0) {
            return fresh && rules.newRowsStartAtZero()
                    ? new Verdict.Fenced(List.of())
                    : notAdvanced(Reason.Kind.OMITTED.saying("it omits " + scope.epochInMessages()));
        }
        List<Verdict> verdicts = new ArrayList<>();
        for (Select row : rows) {
            verdicts.add(
                    row.values().size() == columns.size()
                            ? verdictOnEpoch(row, row.values().get(epoch))
                            : notAdvanced(Reason.Kind.STORES_UNKNOWN.saying("the value that it stores in "
                                    + scope.epochInMessages() + " cannot be determined")));
        }
        return Verdicts.mostSevere(verdicts);
    }

    /**
     * Maps each inserted column to its value in every inserted row. The map is empty if any row's values are unknown.
     */
    public Map<String, List<Tokens>> values() {
        return valuesOf(columns);
    }

    /**
     * Like {@link #values()}, but with {@code names} as the keys. MySQL's {@code VALUES (…) AS new(a, b)} renames the
     * inserted columns in this way.
     */
    Map<String, List<Tokens>> valuesOf(List<String> names) {
        return values(names, rows);
    }

    public static Map<String, List<Tokens>> values(List<String> columns, List<Select> rows) {
        Map<String, List<Tokens>> values = new HashMap<>();
        if (rows.isEmpty() || rows.stream().anyMatch(row -> row.values().size() != columns.size())) {
            return values;
        }
        for (int i = 0; i < columns.size(); i++) {
            int column = i;
            values.put(
                    columns.get(i),
                    rows.stream().map(row -> row.values().get(column)).toList());
        }
        return values;
    }

    private Verdict verdictOnEpoch(Select row, Tokens item) {
        Operand value = new OperandParser(scope).parse(item);
        if (value.epoch().isPresent()) {
            return new Verdict.Fenced(value.epoch().get().uses(EpochUse.Role.STORED));
        }
        Term term = value.term().withoutCasts(EpochNames::keepsEpoch);
        if (fresh && rules.newRowsStartAtZero() && (StoredEpoch.isZero(term) || term instanceof Term.Default)) {
            return new Verdict.Fenced(List.of());
        }
        if (term instanceof Term.Default) {
            return notAdvanced(Reason.Kind.STORES_DEFAULT.saying("it uses the default for " + scope.epochInMessages()));
        }
        if (term instanceof Term.Column column) {
            Optional<Verdict> requiredEqual = requiredEqual(row, column);
            if (requiredEqual.isPresent()) {
                return requiredEqual.get();
            }
            boolean reads = !fresh || !scope.others().isEmpty();
            if (rules.newRowsStartAtZero() && reads && isSameColumnOfSource(column)) {
                return new Verdict.Fenced(List.of());
            }
        }
        return StoredEpoch.otherValue(value, scope);
    }

    /**
     * Accepts {@code INSERT … SELECT j.epoch FROM jobs j WHERE j.epoch = :epoch}: the inserted epoch comes from a
     * column, but the WHERE clause requires that column to equal the claim's epoch. Returns empty if it does not.
     */
    private Optional<Verdict> requiredEqual(Select row, Term.Column column) {
        if (row.where().isEmpty() || column.qualifiers().size() > 1) {
            return Optional.empty();
        }
        // If the column is unqualified and the query reads one table, qualify it with that table's name, so that the
        // WHERE clause may refer to it either way.
        Optional<String> only =
                scope.others().size() == 1 ? Scope.exposedName(scope.others().get(0)) : Optional.empty();
        Scope sourceScope = Scope.ofQuery(
                column.qualifiers().stream().findFirst().or(() -> only).orElse(""),
                column.name(),
                scope.derived(),
                scope.epochNames());
        return new EpochBoundsInference(sourceScope)
                .where(row.where()).equal().values().stream().findFirst().map(Verdict.Fenced::new);
    }

    /**
     * Whether an {@code INSERT … SELECT} copies each row's epoch from a column of the same name in the table that it
     * reads. Copying from a claim table does not count, because a job's epoch is not the epoch of the copied data.
     */
    private boolean isSameColumnOfSource(Term.Column column) {
        return column.name().equals(table.epochColumn())
                && scope.others().stream()
                        .filter(source -> column.qualifiers().isEmpty()
                                || Scope.exposedName(source)
                                        .equals(Optional.of(column.qualifiers()
                                                .get(column.qualifiers().size() - 1))))
                        .noneMatch(this::isClaimTable);
    }

    private boolean isClaimTable(TableReference source) {
        return source.name().flatMap(declarations::claim).isPresent();
    }

    private static Verdict notAdvanced(Reason why) {
        return new Verdict.NotAdvanced(why, List.of());
    }
}
