package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.finding.Rule;
import dev.fencing.run.config.TestConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SequenceEpochsTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            nextval('claims') | jobs       | 0
            lease_epoch + 1   | jobs       | 1
            nextval('claims') | jobs,mails | 2
            """)
    void onlyASequenceReplacesANullEpoch(String epoch, String tables, int expected) throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("db")).resolve("V1__jobs.sql"), """
                CREATE TABLE jobs (id bigint PRIMARY KEY, status text, lease_epoch bigint);
                CREATE TABLE mails (id bigint PRIMARY KEY, status text, lease_epoch bigint);
                """);
        Files.writeString(Files.createDirectory(folder.resolve("src")).resolve("Jobs.java"), """
                class Jobs {
                    String claim = "UPDATE jobs SET status = 'claimed', lease_epoch = %s WHERE status = 'pending'";
                }
                """.formatted(epoch));
        TestConfig config = TestConfig.in(folder)
                .withTables("", tables)
                .withMigrations("db")
                .withSources("src");

        assertThat(config.check().findings())
                .filteredOn(each -> each.rule() == Rule.EpochColumnNullable)
                .hasSize(expected);
    }
}
