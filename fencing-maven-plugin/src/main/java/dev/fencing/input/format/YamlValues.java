package dev.fencing.input.format;

import dev.fencing.sql.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Reads the texts of a YAML or JSON file, whatever they are called and however deep they stand. */
public final class YamlValues {

    /** What Helm and Ansible fill in before the file is YAML. */
    private static final Pattern TEMPLATE = Pattern.compile("\\{\\{[^}]{0,1000}+}}|\\{%[^}]{0,1000}+%}");

    private static final Pattern DECIDES = Pattern.compile("\\{[{%]-?\\s*+(?:if|else|end|range|with|for|define|/\\*)");

    /** Stands for what is filled in: YAML would read a placeholder of SQL otherwise. */
    private static final String FILLED_IN = "__filled_in__";

    private static final Pattern PLACE = Pattern.compile(FILLED_IN);

    /** {@code |}, {@code >-} at the end of a line. */
    private static final Pattern BLOCK = Pattern.compile("[|>][+-]?[0-9]?[+-]?\\s*+$");

    private static final int LONGEST_MARK = 8;

    private YamlValues() {}

    /** Returns the values that may write, up to the first syntax error, which is passed to {@code broken}. */
    public static List<SqlText> of(String text, Consumer<SyntaxException> broken) {
        SqlText plain = FilterTokens.hide(plain(text));
        int read = 0;
        YamlPlaces places = new YamlPlaces(plain.text());
        List<SqlText> values = new ArrayList<>();
        int depth = 0;
        try {
            for (Event event : YamlFile.events(plain.text())) {
                depth += event instanceof CollectionStartEvent ? 1 : event instanceof CollectionEndEvent ? -1 : 0;
                if (depth > YamlFile.MAX_DEPTH) {
                    broken.accept(YamlFile.tooDeep(read));
                    return values;
                }
                read = plain.sourceOffset(event.getEndMark().map(places::offset).orElse(0));
                if (event instanceof ScalarEvent scalar && StatementText.mayWrite(scalar.getValue())) {
                    scalar.getStartMark()
                            .ifPresent(mark -> values.add(FilterTokens.restore(
                                            places.text(scalar, mark).within(plain))
                                    .replace(PLACE, "${value}")));
                }
            }
        } catch (YamlEngineException e) {
            // The parser looks ahead, so the unread text starts after the last event, not at the error.
            SyntaxException error = YamlFile.syntaxError(e, places, plain);
            long line = 1
                    + text.chars().limit(error.offset()).filter(c -> c == '\n').count();
            broken.accept(new SyntaxException(error.getMessage() + " (line " + line + ")", read));
        }
        return values;
    }

    /** The file as it may look when it is filled in. */
    public static SqlText plain(String text) {
        SqlText file = SqlText.of(text);
        return text.contains("{{") || text.contains("{%")
                ? file.replace(TEMPLATE, match -> Optional.of(isAlone(text, match) ? "" : FILLED_IN))
                : file;
    }

    /** Whether what is filled in says what becomes of other lines, or is some lines itself. */
    private static boolean isAlone(String text, MatchResult template) {
        int from = template.start();
        while (from > 0 && isBlank(text.charAt(from - 1))) {
            from--;
        }
        int to = template.end();
        while (to < text.length() && isBlank(text.charAt(to))) {
            to++;
        }
        boolean alone =
                (from == 0 || text.charAt(from - 1) == '\n') && (to == text.length() || text.charAt(to) == '\n');
        return alone || DECIDES.matcher(template.group()).lookingAt();
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t' || c == '\r';
    }

    /** What is said directly above a text, or above its name: a block begins one line below that. */
    public static SqlText comments(String text, SqlText value) {
        int at = value.sourceOffset(0);
        int line = text.lastIndexOf('\n', at - 1);
        boolean block = line > 0
                && BLOCK.matcher(text)
                        .region(Math.max(0, line - LONGEST_MARK), line)
                        .find();
        return LineComments.before(text, block ? line : at, "#");
    }
}
