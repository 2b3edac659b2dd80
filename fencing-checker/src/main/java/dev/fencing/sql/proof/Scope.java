package dev.fencing.sql.proof;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.BooleanExpression;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sql.writes.CompositeValues;
import dev.fencing.sql.writes.TableReference;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Resolves the names in a SQL clause to columns of the written row, columns of other rows, or the claim's epoch.
 *
 * @param target the alias or name of the written table
 * @param schema the written table's schema, if the statement specifies one
 * @param epoch the name of the written table's epoch column
 * @param sequence the name of the column that orders the writes of one claim, if the table has one
 * @param others the other tables that the statement reads
 * @param derived the derived tables by name, each mapping a column to its value in every row
 * @param epochNames recognises the claim's epoch
 */
public record Scope(
        String target,
        Optional<String> schema,
        String epoch,
        Optional<String> sequence,
        List<TableReference> others,
        Map<String, Map<String, List<Tokens>>> derived,
        EpochNames epochNames) {

    /**
     * The table name under which a scope keeps the row that a MySQL upsert tried to insert, which
     * {@code VALUES(column)} reads. The parentheses keep the name from clashing with a real table.
     */
    public static final String INCOMING = "values()";

    public Scope {
        others = List.copyOf(others);
        derived = Map.copyOf(derived);
    }

    public static Scope of(
            Write.ToTable write,
            String epoch,
            Optional<String> sequence,
            List<TableReference> others,
            ProofRules rules) {
        Target target = write.target();
        Optional<TableName> name = Target.tableOf(write);
        return new Scope(
                target.alias().or(() -> name.map(TableName::name)).orElse(""),
                target.alias().isPresent() ? Optional.empty() : name.flatMap(TableName::schema),
                epoch,
                sequence,
                others.stream().filter(other -> !isTarget(other, target, name)).toList(),
                derived(others, write.writeScope().loops()),
                new EpochNames(
                        write.writeScope().with(write.writeScope().variables().claiming(rules.claimTables())),
                        rules,
                        epoch));
    }

    /** Creates the scope of a query that reads the epoch from its source {@code name}. */
    public static Scope ofQuery(
            String name, String epoch, Map<String, Map<String, List<Tokens>>> derived, EpochNames epochNames) {
        return new Scope(name, Optional.empty(), epoch, Optional.empty(), List.of(), derived, epochNames);
    }

    public Wording wording() {
        return epochNames.rules().wording();
    }

    /** Returns the name by which messages refer to the epoch column. */
    public String epochInMessages() {
        return wording().column(epoch);
    }

    /** Returns a copy that also knows the derived table {@code name}, given the values of each of its columns. */
    public Scope with(String name, Map<String, List<Tokens>> columns) {
        Map<String, Map<String, List<Tokens>>> all = new HashMap<>(derived);
        all.put(name, columns);
        return new Scope(target, schema, epoch, sequence, others, all, epochNames);
    }

    /** Whether the term is the epoch column of the written row. */
    public boolean isEpoch(Term term) {
        return isColumn(term, epoch) && !(epochNames.isEpochVariable(epoch) && isUnqualified(term));
    }

    /** Whether the term is the written row's sequence number, the column that orders the writes of one claim. */
    boolean isSequence(Term term) {
        return sequence.isPresent() && isColumn(term, sequence.get());
    }

    /** Whether the term is the named column of the written row. */
    public boolean isColumn(Term term, String name) {
        return term instanceof Term.Column column && column.name().equals(name) && isTarget(column.qualifiers());
    }

    /** Parses a condition, in which {@code ||} may mean OR, as in MySQL. */
    public BooleanExpression condition(Tokens written) {
        return BooleanExpression.of(written, true);
    }

    /**
     * Whether the term has the epoch column's name but belongs to a table other than the written one, as
     * {@code o.writer_epoch} does in {@code UPDATE inventory i … FROM orders o}.
     */
    boolean isForeignEpoch(Term term) {
        return term instanceof Term.Column column && column.name().equals(epoch) && !isTarget(column.qualifiers());
    }

    /** Whether a column with these qualifiers ({@code r} in {@code r.epoch}) belongs to the table that is written. */
    public boolean isTarget(List<String> qualifiers) {
        if (qualifiers.isEmpty()) {
            // Treat an unqualified column as the written table's. If another table in the statement had a column of the
            // same name, every database would reject the statement as ambiguous.
            return true;
        }
        int last = qualifiers.size() - 1;
        if (!qualifiers.get(last).equals(target)) {
            return false;
        }
        if (last > 0 && schema.isPresent()) {
            return qualifiers.get(last - 1).equals(schema.get());
        }
        return others.stream().noneMatch(other -> Scope.exposedName(other).equals(Optional.of(target)));
    }

    /** Whether the term is a column of the written table or of another table in the statement. */
    public boolean isRow(Term term) {
        return term instanceof Term.Column column
                && (isTarget(column.qualifiers())
                        || others.stream()
                                .flatMap(other -> exposedName(other).stream())
                                .anyMatch(column.qualifiers()::contains));
    }

    /**
     * Returns the expressions that supply a derived table's column, one for each row. For {@code v.epoch} in
     * {@code (VALUES (:a), (:b)) v(epoch)}, these are {@code :a} and {@code :b}.
     */
    public Optional<List<Tokens>> derivedValues(Term.Column column) {
        if (column.qualifiers().size() == 1) {
            return derivedValues(column.qualifiers().get(0), column.name());
        }
        List<List<Tokens>> found = derived.values().stream()
                .filter(columns -> columns.containsKey(column.name()))
                .map(columns -> columns.get(column.name()))
                .toList();
        return column.qualifiers().isEmpty()
                        && found.size() == 1
                        && !column.name().equals(epoch)
                ? Optional.of(found.get(0))
                : Optional.empty();
    }

    public Optional<List<Tokens>> derivedValues(String row, String column) {
        Map<String, List<Tokens>> columns = derived.getOrDefault(row, Map.of());
        return Optional.ofNullable(columns.get(column))
                .or(() -> Optional.ofNullable(columns.get(CompositeValues.EVERY))
                        .map(rows -> rows.stream()
                                .map(whole -> CompositeValues.member(whole, column))
                                .toList()));
    }

    /** Returns the name by which the statement refers to a table: its alias, or else its own name. */
    public static Optional<String> exposedName(TableReference reference) {
        return reference.alias().or(() -> reference.name().map(TableName::name));
    }

    private static boolean isUnqualified(Term term) {
        return term instanceof Term.Column column && column.qualifiers().isEmpty();
    }

    private static boolean isTarget(TableReference other, Target target, Optional<TableName> name) {
        return name.isPresent() && other.name().equals(name) && other.alias().equals(target.alias());
    }

    /**
     * Collects the column values of the statement's derived tables, by table name. The record variable of an enclosing
     * {@code FOR r IN SELECT …} loop counts as a derived table, unless a table of the statement has the same name.
     */
    private static Map<String, Map<String, List<Tokens>>> derived(
            List<TableReference> references, List<TableReference> loops) {
        Map<String, Map<String, List<Tokens>>> derived = new HashMap<>();
        List<TableReference> all = new ArrayList<>(loops);
        all.removeIf(loop -> references.stream().anyMatch(r -> exposedName(r).equals(loop.alias())));
        all.addAll(references);
        for (TableReference reference : all) {
            Optional<String> name = exposedName(reference);
            if (name.isPresent() && !reference.columns().isEmpty()) {
                Map<String, List<Tokens>> columns = new HashMap<>();
                reference.columns().forEach(column -> columns.put(column.name(), column.values()));
                derived.put(name.get(), columns);
            }
        }
        return derived;
    }
}
