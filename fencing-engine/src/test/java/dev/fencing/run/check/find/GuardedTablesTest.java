package dev.fencing.run.check.find;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.run.check.read.Build;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.TestConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Findings must not offer {@code requestsMayWrite} for the tables that have guards. */
final class GuardedTablesTest {

    @Test
    void onlyTheGuardsThatOutlastTheMigrationsCount(@TempDir Path folder) throws IOException {
        Path db = Files.createDirectory(folder.resolve("db"));
        Files.writeString(db.resolve("V1__guards.sql"), """
                CREATE TRIGGER zz_fencing_guard_insert BEFORE INSERT ON public.account FOR EACH ROW EXECUTE FUNCTION f();
                CREATE TRIGGER zz_fencing_guard_insert BEFORE INSERT ON ledger FOR EACH ROW EXECUTE FUNCTION f();
                """);
        Files.writeString(db.resolve("V2__removal.sql"), "DROP TRIGGER zz_fencing_guard_insert ON ledger;");
        TestConfig config = TestConfig.in(folder)
                .withTables("account:-:TRANSACTION,ledger:-:TRANSACTION,seat:-:TRANSACTION", "")
                .withMigrations("db");

        try (Build build = new Build(List.of(ModuleConfig.alone(config.build())))) {
            assertThat(ProgramCheck.guardedTables(
                            build.modules(), build.declarations(build.modules().get(0))))
                    .containsExactly("account");
        }
    }
}
