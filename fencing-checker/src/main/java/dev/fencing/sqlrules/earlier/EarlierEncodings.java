package dev.fencing.sqlrules.earlier;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.fencing.sql.SqlText;
import dev.fencing.sqlrules.parse.Extent;
import java.nio.charset.Charset;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The texts that stored baselines may hash instead of a statement. They decoded settings in the encoding of the build,
 * and not in that of their format.
 */
public final class EarlierEncodings {

    /** A character of UTF-8, as it looks in ISO 8859-1. */
    private static final Pattern UTF_8_BYTES =
            Pattern.compile("[\\xC2-\\xDF][\\x80-\\xBF]|[\\xE0-\\xF4][\\x80-\\xBF]{2,3}");

    private EarlierEncodings() {}

    static Stream<SqlText> of(Extent extent) {
        SqlText whole = extent.text();
        if (!whole.hasFilledPart(0, whole.length())) {
            return Stream.empty();
        }
        SqlText text = whole.slice(extent.from(), extent.to());
        return Stream.of(
                        // A properties file that is saved as UTF-8, or as ISO 8859-1, in a build with UTF-8.
                        text.replace(UTF_8_BYTES, found -> Optional.of(recoded(found.group(), ISO_8859_1, UTF_8))),
                        text.mapFilledParts((value, placeholder) -> recoded(value, ISO_8859_1, UTF_8)),
                        // YAML in a build with a western encoding.
                        text.mapFilledParts(
                                (value, placeholder) -> recoded(value, UTF_8, Charset.forName("windows-1252"))))
                .filter(each -> !each.text().equals(text.text()));
    }

    private static String recoded(String text, Charset today, Charset former) {
        return new String(text.getBytes(today), former);
    }
}
