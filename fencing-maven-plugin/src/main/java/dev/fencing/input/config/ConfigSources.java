package dev.fencing.input.config;

import dev.fencing.input.file.FileTree;
import dev.fencing.input.file.IncludedFiles;
import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Region;
import dev.fencing.input.format.TextFile;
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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Collects a project's settings for Flyway and Liquibase from the application's configuration, from files such as
 * {@code flyway.conf}, and from the POM. Each file, YAML document or Maven plugin configuration gives one map of
 * settings, called a document.
 */
public final class ConfigSources {

    private record Visit(Path path, String profile) {}

    private static final Pattern NAME =
            Pattern.compile("(?:application|microprofile-config)(?:-(.+))?\\.(?:properties|ya?ml|toml)"
                    + "|flyway.*\\.(?:conf|toml|properties)|liquibase.*\\.properties");

    /** Micronaut also takes settings from these formats, and Boot from XML. */
    private static final Pattern OTHER_FORMAT = Pattern.compile("application(?:-.+)?\\.(?:json|groovy|conf|xml)");

    /** Quarkus puts the profiles before a key: {@code %dev,prod.quarkus.flyway.locations}. */
    private static final Pattern KEY_OF_PROFILES = Pattern.compile("%([^.]++)\\.(.+)");

    /** The settings that name further configuration files of a tool. */
    private static final List<String> TOOL_FILES =
            List.of("flyway.configFiles", "flyway.configFile", "liquibase.propertyFile");

    /** The settings that import a file with its variants for profiles. Its values override the importer's. */
    private static final List<String> IMPORTS =
            List.of("spring.config.import", "quarkus.config.locations", "micronaut.config.import");

    private final InputLedger ledger;
    private final Map<Path, List<Map<String, Setting>>> parsed = new HashMap<>();
    private final Set<Visit> seen = new HashSet<>();
    private final List<Profiles.Document> ofProfiles = new ArrayList<>();
    private final List<Map<String, Setting>> documents = new ArrayList<>();

    private final List<String> unreadable = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    /**
     * A project's settings.
     *
     * @param documents the settings of each document alone
     * @param configurations the settings of each document, completed with the others that apply in its profile
     * @param unreadable the files that cannot be parsed, each as {@code path:line: reason}
     * @param warnings about the files whose settings are unknown, and that have no finding
     */
    public record Result(
            List<Map<String, Setting>> documents,
            List<Map<String, Setting>> configurations,
            List<String> unreadable,
            List<String> warnings) {}

    private ConfigSources(InputLedger ledger) {
        this.ledger = ledger;
    }

    /**
     * Returns one map of settings for each configuration document. Default files such as {@code application.yml} come
     * before profile files such as {@code application-prod.yml}.
     */
    public static Result read(Collection<Path> discovered, InputLedger ledger) {
        ConfigSources sources = new ConfigSources(ledger);
        Stream.concat(
                        discovered.stream(),
                        Stream.of("", "conf", "config")
                                .map(ledger.project().folder()::resolve)
                                .flatMap(sources::filesIn))
                .filter(file -> NAME.matcher(name(file)).matches())
                .sorted(Comparator.comparing((Path file) -> name(file).contains("-"))
                        .thenComparing(Path::toString))
                .forEach(file -> sources.add(
                        file,
                        name(file).startsWith("liquibase"),
                        NAME.matcher(name(file)).replaceFirst("$1"),
                        Optional.empty()));
        sources.addPom();
        discovered.stream()
                .filter(sources::hasOtherFormat)
                .sorted()
                .forEach(
                        file -> sources.warnings.add(
                                "The settings in " + ledger.path(file)
                                        + " are not read. Put those of the database and its migrations in a properties, YAML or TOML file."));
        List<Map<String, Setting>> configurations = Profiles.configurations(sources.ofProfiles);
        return new Result(
                sources.resolved(), configurations, List.copyOf(sources.unreadable), List.copyOf(sources.warnings));
    }

    /** In any other folder, such a name is that of data or of a deployment descriptor. */
    private boolean hasOtherFormat(Path file) {
        return OTHER_FORMAT.matcher(name(file)).matches()
                && Set.of("resources", "config").contains(name(file.resolveSibling("")));
    }

    private Stream<Path> filesIn(Path folder) {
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
     * Adds the settings in a configuration file to a profile, unless it has them already.
     *
     * @param isLiquibaseFile whether it is Liquibase's own file, whose keys may omit the prefix {@code liquibase.}
     */
    private void add(Path path, boolean isLiquibaseFile, String profile, Optional<Profiles.Document> importer) {
        if (!seen.add(new Visit(path, profile))) {
            return;
        }
        for (Map<String, Setting> document : parsed.computeIfAbsent(path, any -> parse(path, isLiquibaseFile))) {
            List<String> activated = Stream.of("spring.config.activate.on-profile", "spring.profiles")
                    .flatMap(key -> Stream.ofNullable(document.get(key)))
                    .flatMap(setting -> setting.items().stream())
                    .toList();
            Map<String, Map<String, Setting>> byProfile = new TreeMap<>();
            document.forEach((key, value) -> {
                Matcher limited = KEY_OF_PROFILES.matcher(key);
                boolean isLimited = limited.matches();
                // Quarkus runs only its tests in the profile "test", and their resources are not read.
                Stream<String> names = isLimited
                        ? Stream.of(limited.group(1).split(",", -1)).filter(name -> !name.equals("test"))
                        : activated.isEmpty() ? Stream.of(profile) : activated.stream();
                names.forEach(name -> byProfile
                        .computeIfAbsent(name, any -> new HashMap<>())
                        .put(isLimited ? limited.group(2) : key, value));
            });
            byProfile.forEach((name, settings) -> addDocument(name, settings, importer));
        }
    }

    private List<Map<String, Setting>> parse(Path path, boolean isLiquibaseFile) {
        List<Map<String, Setting>> own = new ArrayList<>();
        ledger.load(path).ifPresent(file -> {
            ledger.analysed(file);
            for (Map<String, Setting> document : ConfigFile.read(file, ledger, unreadable::add, warnings::add)) {
                Map<String, Setting> prefixed = new HashMap<>();
                document.forEach((key, value) ->
                        prefixed.put(isLiquibaseFile && !key.contains("liquibase.") ? "liquibase." + key : key, value));
                own.add(prefixed);
            }
        });
        documents.addAll(own);
        return own;
    }

    private void addDocument(String profile, Map<String, Setting> settings, Optional<Profiles.Document> importer) {
        Profiles.Document document = importer.filter(each -> each.profile().equals(profile))
                .orElseGet(() -> {
                    ofProfiles.add(new Profiles.Document(profile, new HashMap<>()));
                    return ofProfiles.get(ofProfiles.size() - 1);
                });
        document.settings().putAll(settings);
        for (String key : TOOL_FILES) {
            named(settings, key).forEach(file -> add(file, key.startsWith("liquibase"), profile, Optional.empty()));
        }
        for (Path file :
                IMPORTS.stream().flatMap(key -> named(settings, key).stream()).toList()) {
            add(file, false, profile, Optional.of(document));
            Pattern variant = Pattern.compile(Pattern.quote(name(file).replaceFirst("\\.[^.]*$", "")) + "-(.+)\\."
                    + Pattern.quote(TextFile.extension(name(file))));
            for (Path other : filesIn(file.resolveSibling("")).sorted().toList()) {
                Matcher name = variant.matcher(name(other));
                if (name.matches()) {
                    add(other, false, name.group(1), Optional.of(document));
                }
            }
        }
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
                addDocument("", document, Optional.empty());
            });
        }
    }

    /**
     * Returns the files that a setting such as {@code spring.config.import} names. A missing file causes no finding:
     * such files usually hold credentials and are kept out of version control.
     */
    private List<Path> named(Map<String, Setting> document, String key) {
        List<Path> all = new ArrayList<>();
        for (String name :
                Optional.ofNullable(document.get(key)).map(Setting::items).orElse(List.of())) {
            IncludedFiles files = new IncludedFiles(ledger, List.of());
            String location = name.replaceFirst("^optional:", "");
            // Boot looks for an import without a prefix beside the file that names it.
            List<Path> beside = key.startsWith("spring.") && !location.contains(":") && !location.startsWith("/")
                    ? files.referenced(
                            Objects.requireNonNull(document.get(key)).origin().file(), location, true)
                    : List.of();
            List<Path> found = (beside.isEmpty() ? files.configured(name) : beside)
                    .stream().filter(Files::isRegularFile).toList();
            all.addAll(found);
            if (found.isEmpty()) {
                ledger.exclude(key, "configuration from outside the project");
            }
        }
        return all;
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
                                Profiles.REFERENCE,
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
