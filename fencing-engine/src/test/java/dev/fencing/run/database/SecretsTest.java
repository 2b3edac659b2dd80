package dev.fencing.run.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            jdbc:postgresql://db/shop?password=hunter2&ssl=true | hunter2
            jdbc:postgresql://db/shop?sslpassword=hun%21ter     | hun!ter
            jdbc:postgresql://db/shop?password=hun%ter          | hun%ter
            jdbc:mariadb://app:hunter2@db/shop                  | hunter2
            jdbc:mariadb://app:hun/ter2@db/shop                 | hun
            jdbc:mysql://(host=db,password=hunter2)/shop        | hunter2
            jdbc:h2:shop;PASSWORD=hunter2;MODE=MySQL            | HUNTER2
            jdbc:sqlserver://db;password={hun;ter2};user=app    | hun;ter2
            jdbc:mysql://address=(host=db)(password=a&hunter2)  | hunter2
            jdbc:mysql://app:a=b/hunter2@db/shop                | hunter2
            jdbc:mysql://app:hunter2 b@db/shop                  | hunter2
            jdbc:h2:shop;PASSWORD=a&hunter2                     | hunter2
            jdbc:h2:shop;PASSWORD=hunter2"ä                     | hunter2
            jdbc:oracle:thin:app/hunter2@db:1521/shop           | hunter2
            """)
    void redactsTheUrlAndAnyQuotedPartOfItsPassword(String url, String quoted) {
        assertThat(Secrets.redact("Cannot parse " + url + " near '" + quoted + "'", url, Optional.empty()))
                .isEqualTo("Cannot parse <fencing.url> near '***'");
    }

    @Test
    void redactsASeparatePasswordAndKeepsTheHost() {
        assertThat(Secrets.redact("db:5432 refused hunter2", "jdbc:postgresql://db:5432/shop", Optional.of("hunter2")))
                .isEqualTo("db:5432 refused ***");
    }
}
