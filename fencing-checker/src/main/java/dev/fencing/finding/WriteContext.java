package dev.fencing.finding;

import dev.fencing.sql.BoundValue;
import dev.fencing.sql.tables.RowLock;
import dev.fencing.sql.tables.TableName;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Facts about a SQL statement that are known from the Java code around it.
 *
 * @param inFencedTransaction whether it is executed on the connection of a {@code FencedTransaction}
 * @param generated whether Fencing made up the SQL to represent a library call, such as {@code repository.save(row)},
 *     whose real SQL is generated at run time
 * @param nonJobTables the tables named by a {@code @NonJobWriter} on the enclosing code, each with the annotation's
 *     reason
 * @param configuredTables the tables named by a {@code @ConfiguredTable} on the enclosing code
 * @param values the values of the statement's bind parameters
 */
public record WriteContext(
        boolean inFencedTransaction,
        boolean generated,
        Map<TableName, String> nonJobTables,
        List<TableName> configuredTables,
        Values values) {

    public static final WriteContext NONE = new WriteContext(false, false, Map.of());

    public WriteContext {
        nonJobTables = Map.copyOf(nonJobTables);
        configuredTables = List.copyOf(configuredTables);
    }

    public WriteContext(boolean inFencedTransaction, boolean generated, Map<TableName, String> nonJobTables) {
        this(inFencedTransaction, generated, nonJobTables, List.of(), (name, ordinal) -> Optional.empty());
    }

    /** Looks up the value of a bind parameter by its name (empty for {@code ?}) and its zero-based position. */
    @FunctionalInterface
    public interface Values {
        Optional<BoundValue> boundTo(String name, int ordinal);

        /** Whether these values select the row that a claim check of the transaction holds. */
        default RowLock selectHeldRow() {
            return RowLock.NONE;
        }

        /** Whether they commit only together with a successful check of their claim. */
        default boolean commitWithCheck() {
            return false;
        }

        /** Whether the user assumes that their statement checks a claim, if it can. */
        default boolean areOfAssumedCheck() {
            return false;
        }

        /** Whether they select rows without a lock, which are then deleted by their keys. */
        default boolean selectFirst() {
            return false;
        }
    }

    public WriteContext with(List<TableName> configured, Values bound) {
        return new WriteContext(inFencedTransaction, generated, nonJobTables, configured, bound);
    }

    /** Returns the reason given in the {@code @NonJobWriter} that covers this table here, if there is one. */
    public Optional<String> nonJobReason(TableName table) {
        return nonJobTables.entrySet().stream()
                .filter(entry -> entry.getKey().matches(table))
                .map(Map.Entry::getValue)
                .min(Comparator.naturalOrder());
    }
}
