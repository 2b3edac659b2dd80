package dev.fencing.input.config;

import dev.fencing.input.file.FileTree;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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

    /** Also matches the settings that are not read, such as those of Spring Cloud's bootstrap. */
    private static final Pattern ANY_SETTINGS =
            Pattern.compile("(?:application|bootstrap)(?:-.+)?\\.(?:properties|ya?ml|json|conf|xml)");

    /** Quarkus puts the profiles before a key: {@code %dev,prod.quarkus.flyway.locations}. */
    private static final Pattern KEY_OF_PROFILES = Pattern.compile("%([^.]++)\\.(.+)");

    private static final Pattern QUARKUS_KEY = Pattern.compile("(?m)^(?:%[^.]++\\.)?quarkus\\.");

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
    private final Set<String> warnings = new LinkedHashSet<>();
    private final ConfigImports imports;

    /**
     * A project's settings.
     *
     * @param documents the settings of each document alone
     * @param configurations the settings of each document, completed with the others that apply in its profile
     * @param unreadable the files that cannot be parsed, each as {@code path:line}
     * @param warnings about the files whose settings are unknown, and that have no finding
     */
    public record Result(
            List<Map<String, Setting>> documents,
            List<Map<String, Setting>> configurations,
            List<String> unreadable,
            List<String> warnings) {}

    private ConfigSources(InputLedger ledger) {
        this.ledger = ledger;
        this.imports = new ConfigImports(ledger, warnings::add);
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
                        sources.locate(file),
                        name(file).startsWith("liquibase"),
                        NAME.matcher(name(file)).replaceFirst("$1"),
                        Optional.empty()));
        sources.addPom();
        discovered.stream()
                .filter(file -> ANY_SETTINGS.matcher(name(file)).matches())
                .forEach(ledger::mayHoldSecrets);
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

    /** Quarkus and Flyway read their properties as UTF-8. Only its keys tell that a file is one of Quarkus. */
    private ConfigLocation locate(Path file) {
        ConfigLocation location = ConfigLocation.of(file);
        boolean isUtf8 = location.format().equals("properties")
                && (name(file).startsWith("flyway")
                        || name(file).startsWith("microprofile")
                        || ledger.load(file)
                                .filter(text -> QUARKUS_KEY.matcher(text.text()).find())
                                .isPresent());
        return isUtf8 ? location.inUtf8() : location;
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
    private void add(
            ConfigLocation file, boolean isLiquibaseFile, String profile, Optional<Profiles.Document> importer) {
        if (!seen.add(new Visit(file.path(), profile))) {
            return;
        }
        for (Map<String, Setting> document : parsed.computeIfAbsent(file.path(), any -> parse(file, isLiquibaseFile))) {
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

    private List<Map<String, Setting>> parse(ConfigLocation location, boolean isLiquibaseFile) {
        List<Map<String, Setting>> own = new ArrayList<>();
        ledger.load(location.path(), Optional.of(location.encoding())).ifPresent(file -> {
            ledger.analysedSettings(file);
            for (Map<String, Setting> document :
                    ConfigFile.read(file, location.format(), ledger, unreadable::add, warnings::add)) {
                Map<String, Setting> prefixed = new HashMap<>();
                document.forEach((key, value) ->
                        prefixed.put(isLiquibaseFile && !key.contains("liquibase.") ? "liquibase." + key : key, value));
                own.add(prefixed);
            }
            warnOfEncoding(file, own);
        });
        documents.addAll(own);
        return own;
    }

    /** A NUL character comes from UTF-16 without a byte order mark. */
    private void warnOfEncoding(TextFile file, List<Map<String, Setting>> settings) {
        boolean hasMisreadValue = file.malformed().isPresent()
                && settings.stream()
                        .flatMap(document -> document.values().stream())
                        .anyMatch(setting -> setting.value().indexOf('\uFFFD') >= 0);
        if (hasMisreadValue || file.text().indexOf('\0') >= 0) {
            warnings.add("The settings in " + file.path() + " are misread, because its encoding is not "
                    + file.encoding() + ". Save it in that encoding.");
        }
    }

    private void addDocument(String profile, Map<String, Setting> settings, Optional<Profiles.Document> importer) {
        Profiles.Document document = importer.filter(each -> each.profile().equals(profile))
                .orElseGet(() -> {
                    ofProfiles.add(new Profiles.Document(profile, new HashMap<>()));
                    return ofProfiles.get(ofProfiles.size() - 1);
                });
        document.settings().putAll(settings);
        for (String key : TOOL_FILES) {
            Optional.ofNullable(settings.get(key)).stream()
                    .flatMap(setting -> imports.ofTool(key, setting).stream())
                    .forEach(file -> add(file, key.startsWith("liquibase"), profile, Optional.empty()));
        }
        for (String key : IMPORTS) {
            Optional.ofNullable(settings.get(key)).stream()
                    .flatMap(setting -> imports.ofApplication(key, withReferences(setting, document)).stream())
                    .forEach(file -> addWithVariants(file, profile, document));
        }
    }

    /** Boot resolves the placeholders of an import with the settings that it has read so far. */
    private static Setting withReferences(Setting imported, Profiles.Document document) {
        return imported.withValue(SqlText.of(imported.value())
                .replace(
                        Profiles.REFERENCE,
                        reference -> Optional.ofNullable(document.settings().get(reference.group(1)))
                                .map(Setting::value))
                .text());
    }

    private void addWithVariants(ConfigLocation file, String profile, Profiles.Document importer) {
        add(file, false, profile, Optional.of(importer));
        // The profile stands before the format's extension, or at the end of a name that lacks it.
        String extension = TextFile.extension(file.name()).equals(file.format()) ? "." + file.format() : "";
        String stem = file.name().substring(0, Math.max(0, file.name().length() - extension.length()));
        Pattern variant = Pattern.compile(Pattern.quote(stem) + "-(.+)" + Pattern.quote(extension));
        for (Path other : filesIn(file.path().resolveSibling("")).sorted().toList()) {
            Matcher name = variant.matcher(name(other));
            if (name.matches()) {
                add(file.at(other), false, name.group(1), Optional.of(importer));
            }
        }
    }

    private void addPom() {
        for (Map<String, String> plugin : ledger.project().plugins()) {
            ledger.load(ledger.project().folder().resolve("pom.xml")).ifPresent(pom -> {
                ledger.analysedSettings(pom);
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
