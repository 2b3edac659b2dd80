package dev.fencing.rule;

import dev.fencing.sql.BoundValue;
import dev.fencing.table.TableName;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Facts about a SQL statement that are known from the Java code around it.
 *
 * @param inFencedTransaction whether it is executed on the connection of a {@code FencedTransaction}
 * @param generated whether the SQL is a stand-in that Fencing made up for row writes whose real SQL a library generates
 * @param nonJobTables the tables that {@code @NonJobWriter} declares here, each with the reason
 * @param configuredTables the tables that {@code @ConfiguredTable} declares here
 * @param values what is bound to the parameters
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

    /** Looks up the value of a parameter, which is identified as in {@link Bindings#boundTo}. */
    @FunctionalInterface
    public interface Values {
        Optional<BoundValue> boundTo(String name, int ordinal);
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
