package dev.fencing.input.file;

import org.codehaus.plexus.util.SelectorUtils;

/**
 * An Ant-style path pattern, as Maven's resources and Flyway's locations use. One that ends with a slash is a folder.
 */
public record Glob(String text) {

    /** Whether this pattern matches a relative path with forward slashes, such as {@code db/V1__init.sql}. */
    public boolean matches(String path) {
        String pattern =
                text.strip().replace('\\', '/').replaceFirst("^\\.?/", "").replaceFirst("/$", "/**");
        return SelectorUtils.matchPath(pattern, path, "/", true);
    }
}
