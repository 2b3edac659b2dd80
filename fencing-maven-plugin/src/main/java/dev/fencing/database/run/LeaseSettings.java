package dev.fencing.database.run;

import dev.fencing.driver.ConfigurationException;
import dev.fencing.driver.LoadedModule;
import dev.fencing.driver.ModuleConfig;
import dev.fencing.input.MigrationTools;
import dev.fencing.input.config.Setting;
import dev.fencing.migration.LeaseTable;
import dev.fencing.runtime.JobTable;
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

    JobTable leaseTable(List<ModuleConfig> modules) {
        List<MigrationTools> tools = modules.stream()
                .filter(ModuleConfig::checked)
                .map(module -> LoadedModule.read(module.config()).tools())
                .toList();
        String name = table.or(() -> configured(tools, "lease-table", MigrationTools::leaseTable))
                .orElse(LeaseTable.DEFAULT_NAME);
        Optional<String> counter = counterOf(name)
                .or(() -> entries().filter(entry -> !entry.contains(":")).findFirst())
                .or(() -> configured(tools, "shared-counter", MigrationTools::sharedCounter));
        JobTable.Builder builder = JobTable.newBuilder(name);
        return counter.map(builder::sharedCounter).orElse(builder).build();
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
