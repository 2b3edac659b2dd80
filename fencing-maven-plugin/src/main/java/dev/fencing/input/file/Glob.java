package dev.fencing.input.file;

import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** An Ant-style path pattern, as Maven's resources and Flyway's locations use. */
public final class Glob {

    private static final Pattern PART = Pattern.compile("\\*\\*/|\\*\\*|[*?]|[^*?]+");

    private final String text;
    private final Pattern pattern;

    public Glob(String glob) {
        this.text = glob;
        String normalized =
                glob.strip().replace('\\', '/').replaceFirst("^\\.?/", "").replaceFirst("/$", "/**");
        this.pattern = Pattern.compile(PART.matcher(normalized)
                .results()
                .map(part -> switch (part.group()) {
                    case "**/" -> "(?:.*/)?";
                    case "**" -> ".*";
                    case "*" -> "[^/]*";
                    case "?" -> "[^/]";
                    default -> Pattern.quote(part.group());
                })
                .collect(Collectors.joining()));
    }

    /** Whether this pattern matches a relative path with forward slashes, such as {@code db/V1__init.sql}. */
    public boolean matches(String path) {
        return pattern.matcher(path).matches();
    }

    /** Returns the pattern as it was written. */
    @Override
    public String toString() {
        return text;
    }
}
