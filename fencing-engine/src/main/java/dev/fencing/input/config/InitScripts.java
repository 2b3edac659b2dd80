package dev.fencing.input.config;

import dev.fencing.input.earlier.EarlierScripts;
import dev.fencing.input.file.InputLedger;
import dev.fencing.input.format.DialectChoice;
import dev.fencing.input.format.Separators;
import dev.fencing.input.format.TextFile;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.ScriptRunner;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sqlrules.check.UnreadPart;
import dev.fencing.sqlrules.earlier.EarlierSplits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The SQL scripts that Spring Boot runs at every start, according to the {@code spring.sql.init} settings. */
public final class InitScripts {

    /**
     * Matches a variable that follows a folder name in a path, as in <code>db/${database}/schema.sql</code>. Its value
     * is unknown, so it is replaced by the wildcard {@code *} and all matching scripts are read.
     */
    private static final Pattern VARIABLE_IN_FOLDER = Pattern.compile("(?<=\\w/)\\$\\{[^{}]*+}");

    /** For Spring, a string that is never closed reaches to the end of the script. */
    private static final String SKIPPED = Separators.SKIPPED + "|['\"].*";

    private final List<Path> named = new ArrayList<>();

    /** The configurations that run each script. */
    private final Map<Path, List<Settings>> runs = new LinkedHashMap<>();

    /** The encoding that {@code spring.sql.init.encoding} gives each script. */
    private final Map<Path, String> encodings = new HashMap<>();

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
                settings.value("encoding")
                        .ifPresent(encoding -> files.orElseGet(() -> usual(kind, settings, ledger))
                                .forEach(file -> encodings.putIfAbsent(file, encoding)));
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

    /** Returns a script with semicolons for its separators, once for each separator that it runs with. */
    public List<SqlSource> sources(TextFile discovered, InputLedger ledger, DialectChoice dialects) {
        TextFile file = ledger.load(discovered.file(), Optional.ofNullable(encodings.get(discovered.file())))
                .orElse(discovered);
        ledger.analysed(file);
        SqlText text = ledger.project().filter(file.file(), SqlText.of(file.text()));
        if (!runs.containsKey(file.file())) {
            return List.of(new SqlSource(file.path(), text, dialects.of(file.path(), text, ScriptRunner.CLIENT)));
        }
        Function<SqlText, SqlSource> read =
                each -> new SqlSource(file.path(), each, dialects.of(file.path(), each, ScriptRunner.SPRING));
        List<SqlSource> sources = new ArrayList<>();
        for (String separator : separators(file.file())) {
            SqlText split = Separators.withSemicolons(text, Separators.springTokens(text, separator, SKIPPED));
            Dialect dialect = EarlierSplits.addTo(
                    read.apply(split).dialect(),
                    () -> EarlierScripts.ofSpring(
                                    ledger.project().filter(file.file(), SqlText.of(discovered.text())),
                                    separator,
                                    split)
                            .map(read));
            sources.add(new SqlSource(file.path(), split, dialect));
        }
        return List.copyOf(sources);
    }

    private List<String> separators(Path file) {
        return runs.getOrDefault(file, List.of()).stream()
                .map(settings -> settings.value("separator")
                        .filter(mark -> !mark.isEmpty())
                        .orElse(";"))
                .distinct()
                .toList();
    }

    private static List<Path> usual(String kind, Settings settings, InputLedger ledger) {
        return Stream.of("", "-" + settings.value("platform").orElse("all"))
                .flatMap(platform ->
                        ConfiguredLocations.folders("classpath:" + kind + platform + ".sql", ledger).stream())
                .filter(Files::isRegularFile)
                .toList();
    }
}
