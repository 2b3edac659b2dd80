package dev.fencing.input.format;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.Verbs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a StringTemplate group file ({@code .stg}), from which JDBI loads statements such as {@code reset(sku) ::=
 * <<UPDATE …>>}. An argument such as {@code <sku>} becomes the placeholder {@code ${sku}}.
 */
public final class TemplateGroup {

    private static final Pattern TEMPLATE =
            Pattern.compile("(\\w++)[ \\t]*+(?:\\([^)\\n]*+\\))?\\s*+::=\\s*+(<<|<%|\")");

    /**
     * Matches a StringTemplate expression: a value such as {@code <sku>} or {@code <table()>}, or one of the control
     * tags {@code <if(sku)>}, {@code <else>} and {@code <endif>}.
     */
    private static final Pattern PLACEHOLDER =
            Pattern.compile("(?<!\\\\)<(?:(if|elseif)\\([^>\\n]*+\\)|([^<>=\\s][^<>=\\n]*+))>");

    private static final Pattern ESCAPE = Pattern.compile("\\\\(?=[<>\\\\\"])");
    private static final Pattern WORD = Pattern.compile("[\\w.]++");

    private static final Pattern WRITE = Pattern.compile("(?i)\\s*+(?:" + Verbs.ROW_EVENTS.beforeTable() + ")\\s");

    private TemplateGroup() {}

    /** Returns the body of each template in a {@code .stg} file, in file order. */
    public static List<SqlText> values(String text) {
        List<SqlText> templates = new ArrayList<>();
        Map<String, String> words = new HashMap<>();
        Matcher template = TEMPLATE.matcher(text);
        int at = 0;
        while (template.find(at)) {
            String close = switch (template.group(2)) {
                case "<<" -> ">>";
                case "<%" -> "%>";
                default -> "\"";
            };
            int end = text.indexOf(close, template.end());
            at = end < 0 ? text.length() : end + close.length();
            String body = text.substring(template.end(), end < 0 ? text.length() : end);
            templates.add(SqlText.builder().append(body, template.end()).build());
            if (WORD.matcher(body.strip()).matches()) {
                words.put(template.group(1) + "()", body.strip());
            }
        }
        return templates.stream()
                .map(each -> each.replace(PLACEHOLDER, expression -> Optional.of(replacement(expression, words)))
                        .replace(ESCAPE, ""))
                .toList();
    }

    private static String replacement(MatchResult expression, Map<String, String> words) {
        String name = expression.group(2) == null ? "else" : expression.group(2).strip();
        return switch (name) {
            case "else", "endif" -> " ";
            default -> words.getOrDefault(name, "${" + name.replaceAll("\\W", "_") + "}");
        };
    }

    /**
     * Whether the text of a {@code .stg} file defines a template with this name that starts with {@code UPDATE},
     * {@code DELETE FROM} or {@code INSERT INTO}.
     */
    public static boolean definesWrite(String text, String name) {
        Matcher template = TEMPLATE.matcher(text);
        while (template.find()) {
            if (template.group(1).equals(name)) {
                return WRITE.matcher(text).region(template.end(), text.length()).lookingAt();
            }
        }
        return false;
    }
}
