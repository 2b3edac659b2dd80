package dev.fencing.input.config;

import dev.fencing.input.file.FileTree;
import dev.fencing.input.file.IncludedFiles;
import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Region;
import dev.fencing.sql.SqlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Collects a project's settings for Flyway and Liquibase from Spring Boot's configuration, from files such as
 * {@code flyway.conf}, and from the POM. Each file, YAML document or Maven plugin configuration gives one map of
 * settings, called a document.
 */
public final class ConfigSources {

    private static final Pattern NAME = Pattern.compile(
            "application(?:-.+)?\\.(?:properties|ya?ml)|flyway.*\\.(?:conf|toml|properties)|liquibase.*\\.properties");
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([\\w.-]++)(?::[^{}]*+)?}");

    /** The settings that name further configuration files. */
    private static final List<String> IMPORTS =
            List.of("flyway.configFiles", "flyway.configFile", "liquibase.propertyFile", "spring.config.import");

    private final InputLedger ledger;
    private final Set<Path> seen = new HashSet<>();
    private final List<Map<String, Setting>> documents = new ArrayList<>();

    private final List<String> unreadable = new ArrayList<>();

    /**
     * A project's settings.
     *
     * @param unreadable the files that cannot be parsed, each as {@code path:line: reason}
     */
    public record Result(List<Map<String, Setting>> documents, List<String> unreadable) {}

    private ConfigSources(InputLedger ledger) {
        this.ledger = ledger;
    }

    /**
     * Returns one map of settings for each configuration document. Default files such as {@code application.yml} come
     * before profile files such as {@code application-prod.yml}.
     */
    public static Result read(Collection<Path> discovered, InputLedger ledger) {
        ConfigSources sources = new ConfigSources(ledger);
        Stream.concat(discovered.stream(), Stream.of("", "conf", "config").flatMap(sources::filesIn))
                .filter(file -> NAME.matcher(name(file)).matches())
                .sorted(Comparator.comparing((Path file) -> name(file).contains("-"))
                        .thenComparing(Path::toString))
                .forEach(file -> sources.add(file, name(file).startsWith("liquibase")));
        sources.addPom();
        for (int i = 0; i < sources.documents.size(); i++) {
            sources.addImports(sources.documents.get(i));
        }
        return new Result(sources.resolved(), List.copyOf(sources.unreadable));
    }

    private Stream<Path> filesIn(String name) {
        Path folder = ledger.project().folder().resolve(name);
        if (!Files.isDirectory(folder)) {
            return Stream.empty();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(Files::isRegularFile).toList().stream();
        } catch (IOException e) {
            ledger.inaccessible(folder, FileTree.reason(e));
            return Stream.empty();
        }
    }

    /**
     * Reads the settings in a configuration file, unless it was read before.
     *
     * @param isLiquibaseFile whether it is Liquibase's own file, whose keys may omit the prefix {@code liquibase.}
     */
    private void add(Path path, boolean isLiquibaseFile) {
        if (!seen.add(path)) {
            return;
        }
        ledger.load(path).ifPresent(file -> {
            ledger.analysed(file);
            for (Map<String, Setting> document : ConfigFile.read(file, ledger, unreadable::add)) {
                Map<String, Setting> prefixed = new HashMap<>();
                document.forEach((key, value) ->
                        prefixed.put(isLiquibaseFile && !key.contains("liquibase.") ? "liquibase." + key : key, value));
                documents.add(prefixed);
            }
        });
    }

    private void addPom() {
        for (Map<String, String> plugin : ledger.project().plugins()) {
            ledger.load(ledger.project().folder().resolve("pom.xml")).ifPresent(pom -> {
                ledger.analysed(pom);
                Map<String, Setting> document = new HashMap<>();
                plugin.forEach((key, value) -> {
                    int element = pom.text().indexOf(key.substring(key.lastIndexOf('.') + 1) + ">");
                    document.put(
                            key,
                            new Setting(
                                    value,
                                    Region.line(pom, Math.max(0, element), "<!--"),
                                    element < 0
                                            || pom.text().contains("<modules>")
                                            || pom.text().contains("<subprojects>")));
                });
                documents.add(document);
            });
        }
    }

    /**
     * Reads the files that settings such as {@code spring.config.import} name. A missing file causes no finding: such
     * files usually hold credentials and are kept out of version control.
     */
    private void addImports(Map<String, Setting> document) {
        IncludedFiles files = new IncludedFiles(ledger, List.of());
        for (String key : IMPORTS) {
            for (String name :
                    Optional.ofNullable(document.get(key)).map(Setting::items).orElse(List.of())) {
                List<Path> found = files.configured(name).stream()
                        .filter(Files::isRegularFile)
                        .toList();
                found.forEach(file -> add(file, key.startsWith("liquibase")));
                if (found.isEmpty()) {
                    ledger.exclude(key, "configuration from outside the project");
                }
            }
        }
    }

    /**
     * Returns the settings with each {@code ${name}} replaced by that property's value. A reference is left as it is if
     * the property is undefined or has different values in different profiles.
     */
    private List<Map<String, Setting>> resolved() {
        Map<String, Set<String>> values = new HashMap<>();
        documents.forEach(document -> document.forEach((key, setting) ->
                values.computeIfAbsent(key, k -> new HashSet<>()).add(setting.value())));
        documents.forEach(document ->
                document.replaceAll((key, setting) -> setting.withValue(SqlText.of(setting.value())
                        .replace(
                                REFERENCE,
                                reference -> Optional.ofNullable(values.get(reference.group(1)))
                                        .filter(all -> all.size() == 1)
                                        .map(all -> all.iterator().next()))
                        .text())));
        return documents;
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}
