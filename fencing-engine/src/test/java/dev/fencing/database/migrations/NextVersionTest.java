package dev.fencing.database.migrations;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NextVersionTest {

    @ParameterizedTest
    @CsvSource({
        "1, 2",
        "9, 10",
        "007, 008",
        "1.2, 1.3",
        "1_0_09, 1_0_10",
        "2024, 2025",
        "20150805125054, 20300203040506",
        "201508051250, 203002030405",
        "2015.08.05.12.50, 2030.02.03.04.05",
        "20150805, 20300203",
        "20150805_07, 20300203_01",
        "20300203_07, 20300203_08",
        "20990101000000, 20990101000001"
    })
    void continuesTheNumbering(String latest, String next) {
        assertThat(NextVersion.after(latest, LocalDateTime.of(2030, 2, 3, 4, 5, 6)))
                .isEqualTo(next);
    }
}
