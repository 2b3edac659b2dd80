package dev.fencing.run.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.run.config.BuildModule;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class FirstGuardsTest extends MigratedProject {

    @ParameterizedTest
    @CsvSource({"postgresql, db/migration/V1__init.sql", "mysql-connector-j, schema.sql", "h2, notes.txt"})
    void guardsAreFirstMentionedByTheRunThatAddsThem(String driver, String schema) throws IOException {
        resource(schema, CREATE);
        write(
                "src/main/java/Job.java",
                "class Job { @dev.fencing.annotations.FencedJob(value = \"job\", transactions = dev.fencing.annotations.FencedJob.Transactions.ONE) public void run() {} }");

        assertThat(printed(MigrationRun.of(
                        List.of(new BuildModule(project().build(), () -> drivers(driver))),
                        MigrationOptions.of("none", null, null),
                        NOW)))
                .contains("Wrote")
                .doesNotContainIgnoringCase("guard");
        assertThat(printed(migrate(driver))).contains("the project's first guards", "=none");
        tables = "account";
        assertThat(printed(migrate(driver))).contains("Wrote").doesNotContain("first guards");
    }

    private static String printed(MigrationResult result) {
        StringBuilder text = new StringBuilder();
        result.print(text::append);
        return text.toString();
    }
}
