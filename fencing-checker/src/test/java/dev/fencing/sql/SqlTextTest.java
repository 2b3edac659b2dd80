package dev.fencing.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SqlTextTest {

    @Test
    void noRangeShowsAPartOfAValue() {
        SqlText text =
                SqlText.of("a = '${pw}', b = ${n}").fillIn(Pattern.compile("\\$\\{\\w+}"), use -> Optional.of("XYZ"));

        assertThat(text.text()).isEqualTo("a = 'XYZ', b = XYZ");
        for (int at = 0; at <= text.length(); at++) {
            SqlText joined = SqlText.concat(text.slice(0, at), text.slice(at, text.length()));
            assertThat(joined.withPlaceholders().text()).isEqualTo("a = '${pw}', b = ${n}");
            assertThat(text.shown(0, at) + text.shown(at, text.length())).doesNotContain("X", "Y", "Z");
        }
    }

    @Test
    void eachCharacterKeepsItsSourceInSlicesAndConcatenations() {
        Random random = new Random(1);
        String expected = "0123456789".repeat(60);
        SqlText text = SqlText.of(expected);
        List<Integer> sources =
                new ArrayList<>(IntStream.range(0, text.length()).boxed().toList());
        for (int round = 0; round < 200; round++) {
            int at = random.nextInt(text.length() + 1);
            SqlText head = text.slice(0, at);
            SqlText tail = text.slice(at, text.length());
            assertThat(SqlText.concat(head, tail).isVerbatim(at / 2, at)).isEqualTo(text.isVerbatim(at / 2, at));

            text = SqlText.builder()
                    .append(tail)
                    .append(head)
                    .appendAt("xy", round)
                    .build();
            expected = expected.substring(at) + expected.substring(0, at) + "xy";
            Collections.rotate(sources, -at);
            sources.addAll(List.of(round, round));

            assertThat(text.text()).isEqualTo(expected);
            assertThat(IntStream.range(0, text.length())
                            .map(text::sourceOffset)
                            .boxed()
                            .toList())
                    .isEqualTo(sources);
        }
    }
}
