package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A printed fix that is pasted with its placeholder gives no reason. */
final class PlaceholderReasonsTest extends CheckedFolder {

    @ParameterizedTest
    @CsvSource({
        "<reason>, false",
        "…, false",
        "..., false",
        "<reason>., false",
        "no worker runs <OPS-12>, true",
        "盘点, true"
    })
    void eachKindOfReasonNeedsWords(String reason, boolean isValid) throws IOException {
        write("db/V1__clear.sql", "-- fencing:allow inventory because " + reason + "\n" + STALE);
        write("src/Tools.java", """
                import dev.fencing.annotations.*;
                class Tools {
                    org.springframework.jdbc.core.JdbcTemplate jdbc;
                    @UnfencedWriteAllowed(tables = "inventory", reason = "%1$s")
                    void clear() { jdbc.update("DELETE FROM inventory"); }
                    @NonJobWriter(tables = "inventory", reason = "%1$s")
                    void edit() { jdbc.update("UPDATE inventory SET quantity = 1"); }
                    @FencingAssumption(premises = FencingAssumption.Premise.SAME_JOB, reason = "%1$s")
                    void finish() {}
                }
                """.formatted(reason));

        List<String> invalid = findings(both()).stream()
                .filter(each -> each.endsWith("InvalidAllowance"))
                .toList();

        assertThat(invalid).hasSize(isValid ? 0 : 4);
    }

    @ParameterizedTest
    @CsvSource({"because <reason>, has a placeholder instead of a reason", "'', gives no reason"})
    void theMessageTellsAPlaceholderFromAMissingReason(String ending, String message) throws IOException {
        write("db/V1__clear.sql", "-- fencing:allow inventory " + ending + "\n" + STALE);

        assertThat(config().check().findings())
                .singleElement()
                .satisfies(each -> assertThat(each.finding().message()).contains(message));
    }
}
