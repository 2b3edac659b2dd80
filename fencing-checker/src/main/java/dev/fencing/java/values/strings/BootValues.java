package dev.fencing.java.values.strings;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** How Spring Boot reads the keys and values of its settings. Both front ends follow it. */
public final class BootValues {

    /** Matches before the line that begins the next document of a properties file. */
    public static final Pattern DOCUMENT_SEPARATOR = Pattern.compile("(?m)^(?=[#!]---\\s*$)");

    private static final Pattern WITH_DEFAULT = Pattern.compile("\\$\\{[^{}:]++:([^{}]*+)}");
    private static final Pattern IGNORED_IN_KEY = Pattern.compile("\\[\\d+]|[^a-z0-9.]");

    private static final Set<String> FALSE = Set.of("false", "off", "no", "0");

    private BootValues() {}

    /** Returns the spelling that is the same for {@code open-in-view}, {@code openInView} and {@code OPEN_IN_VIEW}. */
    public static String key(String written) {
        return IGNORED_IN_KEY.matcher(written.toLowerCase(Locale.ROOT)).replaceAll("");
    }

    /** Whether a key limits its document to some profiles or platforms. */
    public static boolean activatesDocument(String key) {
        return key.startsWith("spring.config.activate") || key.equals("spring.profiles");
    }

    /** Replaces each placeholder that has a default: {@code ${DIR:db}} becomes {@code db}. */
    public static String withDefaults(String value) {
        return WITH_DEFAULT.matcher(value).replaceAll("$1").strip();
    }

    /** A value that is only known at run time is not false. */
    public static boolean isFalse(String value) {
        return FALSE.contains(value.toLowerCase(Locale.ROOT));
    }
}
