package dev.fencing.input.format;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.xml.SyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjIntConsumer;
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

    private static final Pattern CONTROL_TAG =
            Pattern.compile("\\{[{%]-?\\s*+(?:if|else|end|range|with|for|define|/\\*)");

    /**
     * The word that replaces a Helm or Ansible expression while the YAML is parsed. Afterwards it becomes the SQL
     * placeholder {@code ${value}}, which cannot be used from the start because braces are YAML syntax.
     */
    private static final String TEMPLATE_SUBSTITUTE = "__filled_in__";

    private static final Pattern PLACEHOLDER = Pattern.compile(TEMPLATE_SUBSTITUTE);

    /** The indicator of a block scalar, such as {@code |} or {@code >-}, at the end of a line. */
    private static final Pattern BLOCK = Pattern.compile("[|>][+-]?[0-9]?[+-]?\\s*+$");

    private static final int MAX_INDICATOR_LENGTH = 8;

    private YamlValues() {}

    /**
     * Returns the string values of a YAML file that contain an SQL keyword such as {@code UPDATE}. Parsing stops at the
     * first syntax error, which is passed to {@code onError} with the offset of the unparsed text.
     */
    public static List<SqlText> of(String text, ObjIntConsumer<SyntaxException> onError) {
        SqlText plain = FilterTokens.hide(plain(text));
        int parsedUpTo = 0;
        YamlPositions positions = new YamlPositions(plain.text());
        List<SqlText> values = new ArrayList<>();
        int depth = 0;
        try {
            for (Event event : YamlFile.events(plain.text())) {
                depth += event instanceof CollectionStartEvent ? 1 : event instanceof CollectionEndEvent ? -1 : 0;
                if (depth > YamlFile.MAX_DEPTH) {
                    onError.accept(YamlFile.tooDeep(parsedUpTo), parsedUpTo);
                    return values;
                }
                parsedUpTo = plain.sourceOffset(
                        event.getEndMark().map(positions::offset).orElse(0));
                if (event instanceof ScalarEvent scalar && StatementText.mayWrite(scalar.getValue())) {
                    scalar.getStartMark()
                            .ifPresent(mark -> values.add(FilterTokens.restore(
                                            positions.text(scalar, mark).within(plain))
                                    .replace(PLACEHOLDER, "${value}")));
                }
            }
        } catch (YamlEngineException e) {
            // The YAML parser looks ahead, so it may not have returned the values just before the error. The unanalysed
            // text therefore starts after the last event that it did return, not at the error.
            onError.accept(YamlFile.syntaxError(e, positions, plain), parsedUpTo);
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
                ? file.replace(TEMPLATE, match -> Optional.of(isOutsideValue(text, match) ? "" : TEMPLATE_SUBSTITUTE))
                : file;
    }

    /**
     * Whether a template expression is alone on its line or is a control tag such as {@code {{ if … }}}. Such an
     * expression is not part of a YAML value.
     */
    private static boolean isOutsideValue(String text, MatchResult template) {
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
        return alone || CONTROL_TAG.matcher(template.group()).lookingAt();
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
                        .region(Math.max(0, line - MAX_INDICATOR_LENGTH), line)
                        .find();
        return LineComments.before(text, block ? line : at, "#");
    }
}
