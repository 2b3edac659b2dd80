package dev.fencing.run.database;

import dev.fencing.database.migrations.LeaseTable;
import dev.fencing.input.Inputs;
import dev.fencing.input.MigrationTools;
import dev.fencing.input.config.Setting;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.runtime.JobTable;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The lease table and the shared counters, as an operator has named them. The application's configuration supplies what
 * is left out.
 *
 * @param counters a list of entries, each the counter of the lease table, or {@code table:counter}
 */
public record LeaseSettings(Optional<String> table, Optional<String> counters) {

    /** @param inSources finds the counter with which the sources build a job table */
    JobTable leaseTable(ApplicationTables tables, Function<String, Optional<String>> inSources) throws SQLException {
        List<MigrationTools> tools =
                tables.modules().stream().map(Inputs::tools).toList();
        String name = table.or(() -> configured(tools, "lease-table", MigrationTools::leaseTable))
                .orElse(LeaseTable.DEFAULT_NAME);
        Optional<String> counter = counterOf(name)
                .or(() -> entries().filter(entry -> !entry.contains(":")).findFirst())
                .or(() -> configured(tools, "shared-counter", MigrationTools::sharedCounter))
                .or(() -> inSources.apply(name));
        return located(name, counter, tables).build();
    }

    static JobTable.Builder located(String name, Optional<String> counter, ApplicationTables tables)
            throws SQLException {
        // Validate the names before they are used in SQL.
        JobTable.Builder named = JobTable.newBuilder(name);
        JobTable.Builder found = JobTable.newBuilder(tables.find(
                counter.map(named::sharedCounter).orElse(named).build().name()));
        return counter.isPresent() ? found.sharedCounter(tables.find(counter.get())) : found;
    }

    Optional<String> counterOf(String jobTable) {
        return entries()
                .filter(entry -> entry.startsWith(jobTable + ":"))
                .map(entry -> entry.substring(jobTable.length() + 1))
                .findFirst();
    }

    Stream<String> entries() {
        return counters.stream().flatMap(list -> Stream.of(list.split(",", -1))).map(String::strip);
    }

    private static Optional<String> configured(
            List<MigrationTools> tools, String property, Function<MigrationTools, Optional<Setting>> setting) {
        List<String> values = tools.stream()
                .flatMap(each -> setting.apply(each).stream())
                .map(Setting::withDefaults)
                .distinct()
                .toList();
        if (values.size() > 1) {
            throw new ConfigurationException("The modules set fencing.runtime." + property + " to "
                    + String.join(" and ", values) + ": choose one with the option of that name.");
        }
        return values.stream().findFirst();
    }
}
