package dev.fencing.java.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LibraryTypesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            removeEnd           | ','        | true
            removeEndIgnoreCase | ' and '    | true
            removeEnd           | '_draft d' | false
            stripEnd            | ', '       | true
            stripEnd            | ' _draft'  | false
            remove              | ','        | false
            """)
    void onlySomeCallsLeaveAllButTheLastWordAlone(String method, String end, boolean expected) {
        assertThat(LibraryTypes.trimsLastWord(method, end)).isEqualTo(expected);
    }
}
