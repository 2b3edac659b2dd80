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

/** Extracts the string values of a YAML or JSON file, whatever their keys and depth. */
public final class YamlValues {

    /** A Helm or Ansible template expression, which is expanded before the file is valid YAML. */
    private static final Pattern TEMPLATE = Pattern.compile("\\{\\{[^}]{0,1000}+}}|\\{%[^}]{0,1000}+%}");

    private static final Pattern DECIDES = Pattern.compile("\\{[{%]-?\\s*+(?:if|else|end|range|with|for|define|/\\*)");

    /**
     * Stands in for a template expression while the YAML is parsed, and then becomes {@code ${value}}. That placeholder
     * cannot be used from the start, because braces are YAML syntax.
     */
    private static final String FILLED_IN = "__filled_in__";

    private static final Pattern PLACEHOLDER = Pattern.compile(FILLED_IN);

    /** The indicator of a block scalar, such as {@code |} or {@code >-}, at the end of a line. */
    private static final Pattern BLOCK = Pattern.compile("[|>][+-]?[0-9]?[+-]?\\s*+$");

    private static final int LONGEST_MARK = 8;

    private YamlValues() {}

    /**
     * Returns the string values that contain a keyword such as {@code UPDATE}. Parsing stops at the first syntax error,
     * which is passed to {@code broken}.
     */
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
                                    .replace(PLACEHOLDER, "${value}")));
                }
            }
        } catch (YamlEngineException e) {
            // The parser looks ahead, so values just before the error may not have been returned. Report the text as
            // unread from the end of the last parser event.
            SyntaxException error = YamlFile.syntaxError(e, places, plain);
            long line = 1
                    + text.chars().limit(error.offset()).filter(c -> c == '\n').count();
            broken.accept(new SyntaxException(error.getMessage() + " (line " + line + ")", read));
        }
        return values;
    }

    /**
     * Returns the text with Helm and Ansible expressions such as {@code {{ name }}} removed or replaced by a plain
     * word, so that it can be parsed as YAML.
     */
    public static SqlText plain(String text) {
        SqlText file = SqlText.of(text);
        return text.contains("{{") || text.contains("{%")
                ? file.replace(TEMPLATE, match -> Optional.of(isAlone(text, match) ? "" : FILLED_IN))
                : file;
    }

    /**
     * Whether a template expression is alone on its line or is a control tag such as {@code {{ if … }}}. Such an
     * expression is not part of a YAML value.
     */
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

    /**
     * Returns the comments directly above a YAML value. The text of a block scalar ({@code sql: |}) starts on the line
     * after its key, so for it the comments above the key are returned.
     */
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
