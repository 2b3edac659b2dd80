package dev.fencing.input.config;

import dev.fencing.input.file.InputLedger;
import dev.fencing.rule.check.UnreadPart;
import dev.fencing.sql.ScriptRunner;
import dev.fencing.sql.SqlText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The SQL scripts that Spring Boot runs at every start, according to the {@code spring.sql.init} settings. */
public final class InitScripts {

    /**
     * Matches a variable that follows a folder name in a path, as in <code>db/${database}/schema.sql</code>. Its value
     * is unknown, so it is replaced by the wildcard {@code *} and all matching scripts are read.
     */
    private static final Pattern VARIABLE_IN_FOLDER = Pattern.compile("(?<=\\w/)\\$\\{[^{}]*+}");

    /** Matches the strings and comments in which Spring looks for no separator. */
    private static final String SKIPPED = "'(?:[^'\\\\]++|\\\\.)*+'?|\"[^\"]*+\"?|--[^\\n]*+|/\\*.*?(?:\\*/|\\z)";

    /** The end of a line comment is no separator. */
    private static final Pattern LINE_ENDS = Pattern.compile("(?s)(\\r?\\n)|--[^\\n]*+\\n|" + SKIPPED);

    /** The separator with which Spring sends a script as one statement. */
    private static final String WHOLE_SCRIPT = "^^^ END OF SCRIPT ^^^";

    private final List<Path> named = new ArrayList<>();

    /** The configurations that run each script. */
    private final Map<Path, List<Settings>> runs = new LinkedHashMap<>();

    public InitScripts(List<Map<String, Setting>> configurations, InputLedger ledger) {
        for (Settings settings : Settings.of("sql.init", configurations)) {
            for (String kind : List.of("schema", "data")) {
                Optional<List<Path>> files = settings.option(kind + "Locations")
                        .filter(any -> ledger.project().exists())
                        .map(setting -> ConfiguredLocations.files(
                                setting.withValue(VARIABLE_IN_FOLDER
                                        .matcher(setting.withDefaults())
                                        .replaceAll("*")),
                                ledger));
                files.ifPresent(named::addAll);
                // Without any setting, the usual scripts run only on an embedded database.
                boolean isSet = Stream.of("mode", "separator")
                        .anyMatch(name -> settings.option(name).isPresent());
                if (!settings.value("mode").orElse("").equalsIgnoreCase("never")) {
                    files.orElseGet(() -> isSet ? usual(kind, settings, ledger) : List.of())
                            .forEach(file -> runs.computeIfAbsent(file, any -> new ArrayList<>())
                                    .add(settings));
                }
            }
            settings.option("separator")
                    .filter(separator -> separator.withDefaults().contains("${"))
                    .ifPresent(separator -> ledger.unread(separator
                            .origin()
                            .unread(
                                    UnreadPart.Kind.EXECUTED,
                                    "",
                                    "The separator of the init scripts is unknown, so their statements may be missed.",
                                    "Give it a fixed value or a default.")));
        }
    }

    /** Returns the scripts that a setting names. */
    public List<Path> named() {
        return named.stream().distinct().toList();
    }

    public List<Path> running() {
        return List.copyOf(runs.keySet());
    }

    /** Returns the text of a script with semicolons for its separators, once for each separator that it runs with. */
    public List<SqlText> withSemicolons(Path file, SqlText text) {
        List<SqlText> texts = runs.getOrDefault(file, List.of()).stream()
                .map(settings -> settings.value("separator")
                        .filter(mark -> !mark.isEmpty())
                        .orElse(";"))
                .distinct()
                .map(mark -> withSemicolons(text, mark))
                .toList();
        return texts.isEmpty() ? List.of(text) : texts;
    }

    private static SqlText withSemicolons(SqlText text, String separator) {
        Pattern separators = Pattern.compile("(?s)(" + Pattern.quote(separator) + ")|" + SKIPPED);
        if (!separator.equals(WHOLE_SCRIPT)
                && separators.matcher(text.chars()).results().noneMatch(token -> token.start(1) >= 0)) {
            // Spring then splits at line ends.
            return text.replace(
                    LINE_ENDS, token -> Optional.ofNullable(token.group(1)).map(end -> ";" + end));
        }
        return separator.equals(";")
                ? text
                : text.replace(
                        separators, token -> Optional.ofNullable(token.group(1)).map(mark -> ";"));
    }

    public ScriptRunner runner(Path file) {
        return runs.containsKey(file) ? ScriptRunner.SPRING : ScriptRunner.CLIENT;
    }

    private static List<Path> usual(String kind, Settings settings, InputLedger ledger) {
        return Stream.of("", "-" + settings.value("platform").orElse("all"))
                .flatMap(platform ->
                        ConfiguredLocations.folders("classpath:" + kind + platform + ".sql", ledger).stream())
                .filter(Files::isRegularFile)
                .toList();
    }
}
