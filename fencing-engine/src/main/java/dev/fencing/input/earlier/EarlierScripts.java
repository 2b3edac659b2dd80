package dev.fencing.input.earlier;

import dev.fencing.input.format.Separators;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the texts that earlier releases read instead of today's, because their baselines hash those. */
public final class EarlierScripts {

    /** Where releases up to 0.13.0 looked for no separator. */
    private static final String SKIPPED = "'(?:[^'\\\\]++|\\\\.)*+'?|\"[^\"]*+\"?|--[^\\r\\n]*+|/\\*.*?(?:\\*/|\\z)";

    private EarlierScripts() {}

    /**
     * For an init script. The first releases ignored the separator, later ones replaced it, and 0.13.0 also split at
     * line ends. All ignored the script's encoding.
     */
    public static Stream<SqlText> ofSpring(SqlText text, String separator, SqlText today) {
        Stream<SqlText> split = Stream.of(
                        Separators.tokens(separator, SKIPPED), Separators.springTokens(text, separator, SKIPPED))
                .distinct()
                .map(tokens -> text.replace(
                        Pattern.compile(tokens),
                        token -> Optional.ofNullable(token.group(1))
                                .map(mark -> mark.equals(separator) ? ";" : ";" + mark)));
        return Stream.concat(Stream.of(text), split).filter(each -> !each.text().equals(today.text()));
    }

    /** For the SQL of a change, whose delimiter has the pattern {@code end}. */
    public static Stream<SqlText> ofLiquibase(SqlText text, String end, List<SqlText> today, Dialect dialect) {
        List<List<SqlText>> splits = new ArrayList<>();
        splits.add(Separators.split(text, end, SKIPPED));
        if (!end.isEmpty() && (dialect.hashBeginsComment() || dialect.id().equals("auto"))) {
            // Release 0.13.0 also skipped a # comment, up to any delimiter in it.
            splits.add(Separators.split(text, end, "#(?![>{])(?:(?!" + end + ")[^\\r\\n])*+|" + SKIPPED));
        }
        return splits.stream()
                .filter(parts -> !texts(parts).equals(texts(today)))
                .flatMap(List::stream);
    }

    private static List<String> texts(List<SqlText> parts) {
        return parts.stream().map(SqlText::text).toList();
    }
}
