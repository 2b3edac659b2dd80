package dev.fencing.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class PrefixedPatternTest {

    private static final String REGEX = "(?im)\\bupdate\\b|^delete|(?<!x)<map$";
    private static final List<String> PIECES =
            List.of("update", "UpDaTe", "upd", "DELETE", "<map", "x", "é", " ", "\n");

    @Test
    void findsAMatchAtEveryPositionOfALongText() {
        PrefixedPattern prefixed = new PrefixedPattern("set", "set");
        for (int at = 0; at < 1_600; at++) {
            String text = "s".repeat(at) + "set";
            for (String each : List.of(text, text + " ".repeat(600))) {
                assertThat(prefixed.find(each, 0).map(Matcher::start)).contains(at);
                assertThat(prefixed.find(each, at + 1)).isEmpty();
            }
        }
    }

    @Test
    void findsWhatTheJdkFinds() {
        PrefixedPattern prefixed = new PrefixedPattern(REGEX, "update", "delete", "<map");
        Pattern plain = Pattern.compile(REGEX);
        Random random = new Random(1);
        int matches = 0;
        for (int i = 0; i < 2_000; i++) {
            String text = random.ints(8, 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining());
            int from = random.nextInt(8);
            Optional<Integer> expected = Optional.of(plain.matcher(text))
                    .filter(each -> each.find(from))
                    .map(Matcher::start);

            assertThat(prefixed.find(text, from).map(Matcher::start)).as(text).isEqualTo(expected);
            matches += expected.isPresent() ? 1 : 0;
        }
        assertThat(matches).isBetween(200, 1_800);
    }
}
