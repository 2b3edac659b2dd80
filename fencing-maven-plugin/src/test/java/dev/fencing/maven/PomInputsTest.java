package dev.fencing.maven;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PomInputsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            C:\\shop\\target\\classes/db/migration | C:\\shop\\target\\classes | db/migration
            C:\\shop\\target/classes              | C:\\shop\\target\\classes | ''
            db\\migration\\                       | C:\\shop\\target\\classes | db/migration
            /shop/out/db                         | /shop/out               | db
            /shop/outside/db                     | /shop/out               | /shop/outside/db
            ./db/                                | /shop/out               | db
            """)
    void aTargetPathIsAFolderOfTheClassPath(String configured, String output, String expected) {
        assertThat(PomInputs.targetPath(configured, output)).isEqualTo(expected);
    }
}
