package dev.fencing.maven;

import dev.fencing.database.guards.GuardMode;
import dev.fencing.database.guards.GuardScript;
import dev.fencing.run.config.ReportFiles;
import dev.fencing.run.guards.GuardRun;
import dev.fencing.run.migration.MigrationOptions;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/**
 * Generates a script with triggers that reject unfenced writes, and a script that removes them. The dialect is that of
 * the JDBC driver, unless {@code fencing.dialect} is set. With Flyway or Liquibase, use the goal {@code migration}.
 */
@Mojo(name = "guards", threadSafe = true, requiresProject = false)
final class GuardsMojo extends AbstractFencingMojo {

    /**
     * The migration to generate, such as {@code src/main/resources/db/migration/V42__guards.sql}. The default is
     * {@code target/fencing/guards.sql}.
     */
    @Parameter(property = "fencing.guards")
    private @Nullable String guards;

    /**
     * The undo script to generate. The default is {@code U42__guards.sql} or {@code guards-undo.sql}, next to the
     * migration.
     */
    @Parameter(property = "fencing.guardsUndo")
    private @Nullable String guardsUndo;

    /** {@code enforce}, or {@code observe} for guards that refuse nothing and record what they would have refused. */
    @Parameter(property = "fencing.guardMode")
    private @Nullable String guardMode;

    @Override
    void run(List<AbstractFencingMojo> goals) {
        List<GuardsMojo> all = goals.stream().map(GuardsMojo.class::cast).toList();
        all.stream()
                .collect(Collectors.groupingBy(
                        goal -> MigrationOptions.mode(goal.guardMode).orElse(GuardMode.ENFORCE),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .forEach((mode, same) -> {
                    List<GuardScript> scripts = GuardRun.of(withDependencies(List.copyOf(same)), mode);
                    for (int i = 0; i < same.size(); i++) {
                        same.get(i).write(scripts.get(i));
                    }
                });
    }

    private void write(GuardScript script) {
        Path install = output("fencing.guards", guards, "guards.sql");
        Path undo = Optional.ofNullable(guardsUndo)
                .map(named -> output("fencing.guardsUndo", named, ""))
                .orElseGet(() -> GuardRun.undoBeside(install));
        ReportFiles.write(install, script.install());
        ReportFiles.write(undo, script.undo());
        getLog().info("Guards: " + install);
        getLog().info("Undo script: " + undo);
    }
}
