package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.finding.Rule;
import dev.fencing.report.ReportedFinding;
import dev.fencing.run.config.TestConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A job that clears its routing key at the end of a chain of helpers, and then writes. */
final class RoutingDepthTest {

    private static final String PROGRAM = """
            import dev.fencing.annotations.*;
            import org.springframework.jdbc.core.JdbcTemplate;
            class Router extends AbstractRoutingDataSource {
                static final ThreadLocal<String> KEY = new ThreadLocal<>();
                protected Object determineCurrentLookupKey() { return KEY.get(); }
            }
            @FencedTable(value = "parcel", fence = Fence.TRANSACTION)
            @Service class Purge {
                JdbcTemplate jdbc;
                @FencedJob(value = "purge", transactions = FencedJob.Transactions.ONE) public void run() { Helpers.step0(); jdbc.update("DELETE FROM parcel"); }
            }
            class Helpers {
                %s
                static void step%d() { Router.KEY.remove(); }
            }
            """;

    @TempDir
    Path folder;

    @Test
    void aChainWithinTheLimitIsFollowed() throws IOException {
        assertThat(rules(50)).isEmpty();
    }

    @Test
    void aChainBeyondTheLimitMaySetAnyKey() throws IOException {
        assertThat(rules(150)).containsExactly(Rule.UnverifiableDatabase);
    }

    private List<Rule> rules(int depth) throws IOException {
        String helpers = IntStream.range(0, depth)
                .mapToObj(i -> "static void step%d() { step%d(); }".formatted(i, i + 1))
                .collect(Collectors.joining("\n"));
        Files.writeString(
                Files.createDirectory(folder.resolve("app")).resolve("Purge.java"), PROGRAM.formatted(helpers, depth));
        return TestConfig.in(folder).withSources("app").check().findings().stream()
                .map(ReportedFinding::rule)
                .toList();
    }
}
