package dev.fencing.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.CharBuffer;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class CharsTest {

    @Test
    void aSearchFindsAWordAtEveryDistance() {
        String text = "a".repeat(13_000) + "ab";
        Chars chars = Chars.of(CharBuffer.wrap(text.toCharArray()));
        for (int from = -1; from <= text.length() + 1; from++) {
            assertThat(chars.indexOf('b', from)).isEqualTo(text.indexOf('b', from));
            if (from > 12_800) {
                assertThat(chars.indexOf("aab", from)).isEqualTo(text.indexOf("aab", from));
                assertThat(chars.indexOf("ba", from)).isEqualTo(-1);
            }
        }
    }

    @Test
    void slicesAndConcatenationsOfBuffersBehaveLikeStrings() {
        Random random = new Random(1);
        String expected = random.ints(5_000, 0, 6)
                .mapToObj(i -> "aAbж;\n".substring(i, i + 1))
                .collect(Collectors.joining());
        Chars actual = Chars.of(CharBuffer.wrap("--" + expected).position(2));
        for (int round = 0; round < 200; round++) {
            int at = random.nextInt(expected.length());
            Chars.Builder rotated = new Chars.Builder();
            rotated.append(actual.subSequence(at, actual.length()));
            rotated.append(Chars.of("b;"));
            rotated.append(actual.subSequence(0, at));
            actual = rotated.build();
            expected = expected.substring(at) + "b;" + expected.substring(0, at);

            assertThat(actual.toString()).isEqualTo(expected);
            assertThat(actual.indexOf("b;ж", at)).isEqualTo(expected.indexOf("b;ж", at));
            assertThat(actual.lastIndexOf('\n', at)).isEqualTo(expected.lastIndexOf('\n', at));
            assertThat(actual.regionMatches(true, at, "aЖ", 0, 2))
                    .isEqualTo(expected.regionMatches(true, at, "aЖ", 0, 2));
        }
    }
}
