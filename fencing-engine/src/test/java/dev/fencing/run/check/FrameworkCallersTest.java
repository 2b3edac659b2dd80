package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.run.config.TestConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Methods that a framework calls, in sources without a class path. */
final class FrameworkCallersTest {

    private static final String STORE = """
            import dev.fencing.annotations.*;
            import org.springframework.jdbc.core.JdbcTemplate;
            import org.springframework.web.bind.annotation.*;
            @FencedTable(value = "parcel", fence = Fence.TRANSACTION, requestsMayWrite = true)
            @Service class Store {
                JdbcTemplate jdbc;
                public void clear() { jdbc.update("DELETE FROM parcel"); }
            }
            """;

    @TempDir
    Path folder;

    @Test
    void anOwnInterfaceDoesNotHideTheMethodOfAnUnknownLibrary() throws IOException {
        assertThat(messages("""
                interface Task extends org.vendor.Runner {
                    @Override void run(String name);
                    void preview(String name);
                }
                @Service class Purge implements Task {
                    Store store;
                    @Override public void run(String name) { store.clear(); }
                    @Override public void preview(String name) { store.clear(); }
                }
                @RestController class Desk {
                    Task task;
                    @PostMapping public void now() { task.run("a"); task.preview("a"); }
                }
                """)).singleElement().asString().contains("Purge.run");
    }

    @Test
    void anAspectIsNoRequestHandler() throws IOException {
        assertThat(messages("""
                @Aspect @Component class Audit {
                    Store store;
                    @org.aspectj.lang.annotation.After("execution(* *.run(..))") public void record() { store.clear(); }
                }
                """)).singleElement().asString().contains("for an aspect, outside a @NonJobWriter");
    }

    @ParameterizedTest
    @CsvSource({"instead, false", "forgotten, true"})
    void aFallbackIsNotCalledUnused(String writer, boolean isUnused) throws IOException {
        List<String> messages = messages("""
                @Service class Prices {
                    Store store;
                    @CircuitBreaker(name = "prices", fallbackMethod = "instead") public void fetch() {}
                    void %s(Exception cause) { store.clear(); }
                }
                """.formatted(writer));

        assertThat(messages).singleElement().matches(each -> each.contains("Nothing calls") == isUnused);
    }

    private List<String> messages(String code) throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("app")).resolve("Store.java"), STORE + code);
        return TestConfig.in(folder).withSources("app").check().findings().stream()
                .map(each -> each.finding().message())
                .toList();
    }
}
