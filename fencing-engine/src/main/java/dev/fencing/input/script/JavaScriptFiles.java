package dev.fencing.input.script;

import dev.fencing.input.format.TextFile;
import dev.fencing.sql.PrefixedPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Separates the JavaScript that may use a database from front-end code, which most JavaScript in a Java project is. */
public final class JavaScriptFiles {

    private static final Set<String> EXTENSIONS = Set.of("js", "mjs", "cjs", "ts");

    /** The folders from which servlet containers, Spring Boot and Quarkus serve files. */
    private static final List<String> SERVED =
            List.of("/static/", "/public/", "/webapp/", "/webjars/", "/META-INF/resources/");

    private static final Pattern BUNDLE = Pattern.compile("[.-](?:min|bundle|chunk)\\.js$");

    private static final PrefixedPattern DRIVER = new PrefixedPattern(
            "(?:require\\(|from )['\"]@?(?:pg|mysql2?|mssql|knex|sequelize|typeorm|prisma)\\b", "require", "from");

    /**
     * Matches a line of a block comment, or a line comment. One with a quote is kept, because it may be part of a
     * string or be followed by one.
     */
    private static final Pattern COMMENT =
            Pattern.compile("(?m)^[ \\t]*+(?://|/?\\*)[^\\n\"'`]*+$|(?<=[\\s;])//[^\\n\"'`]{0,300}+$");

    private JavaScriptFiles() {}

    public static boolean hasExtension(String extension) {
        return EXTENSIONS.contains(extension);
    }

    /** Whether a file is served to browsers or bundled for them, and loads no database driver. */
    public static boolean isForBrowser(TextFile file) {
        String path = "/" + file.path();
        return hasExtension(file.extension())
                && (SERVED.stream().anyMatch(path::contains)
                        || BUNDLE.matcher(path).find())
                && !DRIVER.occursIn(file.text());
    }

    /** Returns the text without the comments that can be recognised without parsing it. */
    public static String code(TextFile file) {
        String text = file.text();
        Matcher comment = COMMENT.matcher(text).useTransparentBounds(true).useAnchoringBounds(false);
        List<String> code = new ArrayList<>();
        int kept = 0;
        for (int start = 0; start < text.length(); ) {
            int lineFeed = text.indexOf('\n', start);
            int end = lineFeed < 0 ? text.length() : lineFeed;
            int earliest = commentAtEarliest(text, start, end);
            if (earliest < end) {
                comment.region(earliest, end);
                while (comment.find()) {
                    code.add(text.substring(kept, comment.start()));
                    kept = comment.end();
                }
            }
            start = end + 1;
        }
        code.add(text.substring(kept));
        return String.join("", code);
    }

    /** A comment has a slash or a star, and follows the last quote of its line. Searching all text would be slow. */
    private static int commentAtEarliest(String text, int start, int end) {
        boolean hasMark = false;
        int at = end;
        for (; at > start; at--) {
            char c = text.charAt(at - 1);
            if (c == '"' || c == '\'' || c == '`') {
                break;
            }
            hasMark |= c == '/' || c == '*';
        }
        return hasMark ? at : end;
    }
}
