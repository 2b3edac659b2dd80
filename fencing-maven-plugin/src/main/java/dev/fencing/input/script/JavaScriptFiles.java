package dev.fencing.input.script;

import dev.fencing.input.format.TextFile;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Separates the JavaScript that may use a database from front-end code, which most JavaScript in a Java project is. */
public final class JavaScriptFiles {

    private static final Set<String> EXTENSIONS = Set.of("js", "mjs", "cjs", "ts");

    /** The folders from which servlet containers, Spring Boot and Quarkus serve files. */
    private static final List<String> SERVED =
            List.of("/static/", "/public/", "/webapp/", "/webjars/", "/META-INF/resources/");

    private static final Pattern BUNDLE = Pattern.compile("[.-](?:min|bundle|chunk)\\.js$");

    private static final Pattern DRIVER =
            Pattern.compile("(?:require\\(|from )['\"]@?(?:pg|mysql2?|mssql|knex|sequelize|typeorm|prisma)\\b");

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
                && !DRIVER.matcher(file.chars()).find();
    }

    /** Returns the text without the comments that can be recognised without parsing it. */
    public static String code(TextFile file) {
        return COMMENT.matcher(file.chars()).replaceAll("");
    }
}
