package dev.fencing.input;

import dev.fencing.input.config.Setting;
import dev.fencing.input.flyway.FlywayLayout;
import dev.fencing.input.liquibase.RootChangelog;
import java.util.List;
import java.util.Optional;

/**
 * Where a module keeps its Flyway and Liquibase migrations. Maven goals that generate a migration use this to choose
 * its folder and name.
 *
 * @param leaseTable the setting {@code fencing.runtime.lease-table}
 * @param sharedCounter the setting {@code fencing.runtime.shared-counter}
 * @param createsLeaseTable whether {@code fencing.runtime.create-lease-table} is set to anything but {@code false}
 * @param initScripts the paths of the scripts that the {@code spring.sql.init} settings name
 */
public record MigrationTools(
        FlywayLayout flyway,
        List<RootChangelog> changelogs,
        Optional<Setting> leaseTable,
        Optional<Setting> sharedCounter,
        boolean createsLeaseTable,
        List<String> initScripts) {}
