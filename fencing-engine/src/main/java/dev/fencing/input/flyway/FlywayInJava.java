package dev.fencing.input.flyway;

import dev.fencing.input.format.TextFile;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a module's Java sources say about Flyway: which classes are migrations or beans, and further locations. */
final class FlywayInJava {

    private static final Pattern STRING_OR_COMMENT = Pattern.compile(
            "(?s)(\"\"\".*?\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)')|//[^\\n]*+|/\\*.*?(?:\\*/|\\z)");
    private static final Pattern MIGRATION = Pattern.compile("JavaMigration|org\\.flywaydb");
    private static final Pattern SUPERTYPE = Pattern.compile(
            "\\b(?:class|interface)\\s++\\w++\\s*+(?:<[^{]*?>\\s*+)?(?:extends|implements)\\s++(?:\\w++\\.)*+(\\w++)");
    private static final Pattern BEAN =
            Pattern.compile("@(?:\\w++\\.)*+(?:Component|Service|Repository|Configuration|Named|Singleton)\\b");
    private static final Pattern REGISTERS = Pattern.compile("\\b(?:Bean|Import|javaMigrations|setJavaMigrations)\\b");
    private static final Pattern LOCATIONS = Pattern.compile(
            "\\.\\s*+(?:locations|setLocations|setLocationsAsStrings)\\s*+\\(((?:\\s*+\"[^\"]++\"\\s*+,?)++)\\)");

    private final List<TextFile> sources;
    private final Map<String, TextFile> byName = new HashMap<>();
    private final Map<String, String> code = new HashMap<>();

    FlywayInJava(List<TextFile> sources) {
        this.sources = sources;
        sources.forEach(file -> byName.put(className(file), file));
    }

    /**
     * Whether a class that is named like a migration is one, perhaps through the project's own base class.
     *
     * @param isInLocation decides if the base class is in another module or a library
     */
    boolean isMigration(TextFile file, boolean isInLocation) {
        Set<String> seen = new HashSet<>();
        for (TextFile type = file; type != null; ) {
            Matcher supertype = SUPERTYPE.matcher(code(type));
            if (MIGRATION.matcher(code(type)).find()) {
                return true;
            }
            if (!supertype.find() || !seen.add(supertype.group(1))) {
                return false;
            }
            type = byName.get(supertype.group(1));
        }
        return isInLocation;
    }

    /** Whether a migration is handed to Flyway as an object, as Boot does with every bean, and so needs no location. */
    boolean isRegistered(TextFile file) {
        if (!file.extension().equals("java")) {
            return false;
        }
        Pattern use = Pattern.compile("\\b" + Pattern.quote(className(file)) + "\\b");
        return BEAN.matcher(code(file)).find()
                || mentioning(className(file))
                        .filter(other -> !other.path().equals(file.path()))
                        .map(this::code)
                        .anyMatch(text -> use.matcher(text).find()
                                && REGISTERS.matcher(text).find());
    }

    /** Returns the arguments of each call such as {@code locations("classpath:db/data")}, if they are all literals. */
    List<List<String>> locations() {
        return mentioning("lyway")
                .flatMap(file -> LOCATIONS.matcher(code(file)).results())
                .map(call -> List.of(call.group(1).replace("\"", "").strip().split("\\s*,\\s*", -1)))
                .distinct()
                .toList();
    }

    private Stream<TextFile> mentioning(String word) {
        return sources.stream().filter(file -> file.text().contains(word));
    }

    /** Returns a source without its comments. */
    private String code(TextFile file) {
        return code.computeIfAbsent(
                file.path(), any -> STRING_OR_COMMENT.matcher(file.text()).replaceAll("$1 "));
    }

    static String className(TextFile file) {
        return file.name().replaceFirst("\\.java$", "");
    }
}
