package dev.fencing.maven;

import dev.fencing.run.migration.MigrationOptions;
import dev.fencing.run.migration.MigrationRun;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/**
 * Writes the lease table, missing epoch columns and the guards as the next Flyway version or as a Liquibase changelog,
 * and prints what remains to be done. The databases are those of the JDBC drivers, unless {@code fencing.dialect} is
 * set. It writes only what the existing migrations lack, and never changes a file.
 */
@Mojo(name = "migration", threadSafe = true, requiresProject = false)
final class MigrationMojo extends AbstractFencingMojo {

    /**
     * {@code observe} writes guards that refuse nothing and record what they would have refused. {@code enforce} writes
     * guards that refuse it. {@code none} writes only the columns, counters and tables that the code needs. By default,
     * existing guards keep their mode and new ones enforce.
     */
    @Parameter(property = "fencing.guardMode")
    private @Nullable String guardMode;

    /** The tables to which {@code guardMode} applies, separated by commas. By default it applies to all. */
    @Parameter(property = "fencing.guardTables")
    private @Nullable String guardTables;

    /** Declared tables that exist although no migration creates them, separated by commas. */
    @Parameter(property = "fencing.existingTables")
    private @Nullable String existingTables;

    /**
     * Undeclared tables that lose their guards even if this run has not read everything that could declare them,
     * separated by commas.
     */
    @Parameter(property = "fencing.removeGuards")
    private @Nullable String removeGuards;

    @Override
    void run(List<AbstractFencingMojo> goals) {
        MigrationRun.of(
                        withDependencies(goals),
                        MigrationOptions.of(guardMode, guardTables, existingTables)
                                .removing(
                                        removeGuards, NotLoaded.declarations(reactor(), session(), searchesModules())),
                        LocalDateTime.now(ZoneOffset.UTC))
                .print(getLog()::info, getLog()::warn);
    }
}
