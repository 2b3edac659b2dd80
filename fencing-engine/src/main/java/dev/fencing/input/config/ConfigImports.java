package dev.fencing.input.config;

import dev.fencing.input.file.IncludedFiles;
import dev.fencing.input.file.InputLedger;
import dev.fencing.input.format.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the configuration files that a setting such as {@code spring.config.import} names. */
final class ConfigImports {

    /** Boot's hints follow the name, as in {@code .env[.properties]} or {@code db.properties[encoding=utf-8]}. */
    private static final Pattern HINT = Pattern.compile("\\[(?:(?:extension=)?\\.([^]]++)|encoding=([^]]++))]");

    /** Matches a source that is no file, such as {@code configserver:} or {@code vault:}. A drive has one letter. */
    private static final Pattern OTHER_SOURCE = Pattern.compile("(?!classpath|file)[\\w-]{2,}+:");

    /** A variable that is a whole folder, such as <code>${user.home}</code>, leads out of the project. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{[^{}]*+}(?!/)");

    private static final Pattern IN_FOLDER = Pattern.compile("application\\.(?:properties|ya?ml)");
    private static final Set<String> FORMATS = Set.of("properties", "yml", "yaml", "toml");

    private final InputLedger ledger;
    private final Consumer<String> warnings;

    ConfigImports(InputLedger ledger, Consumer<String> warnings) {
        this.ledger = ledger;
        this.warnings = warnings;
    }

    /** Returns the files that a tool's own setting names, such as {@code flyway.configFiles}. */
    List<ConfigLocation> ofTool(String key, Setting setting) {
        List<ConfigLocation> all = new ArrayList<>();
        for (String name : setting.items()) {
            List<Path> found = regularFiles(new IncludedFiles(ledger, List.of()).configured(name));
            found.forEach(file -> all.add(ConfigLocation.of(file)));
            if (found.isEmpty()) {
                recordMissing(setting, name);
            }
        }
        return key.startsWith("flyway") ? inUtf8(all) : all;
    }

    /** Returns the files that an application imports, in the order in which they override each other. */
    List<ConfigLocation> ofApplication(String key, Setting setting) {
        List<ConfigLocation> all = new ArrayList<>();
        for (String group : setting.items()) {
            for (String item : group.split(";", -1)) {
                all.addAll(imported(item.strip(), setting, key.startsWith("spring.")));
            }
        }
        return key.startsWith("quarkus") ? inUtf8(all) : all;
    }

    private List<ConfigLocation> imported(String item, Setting setting, boolean isOfBoot) {
        String name = HINT.matcher(item.replaceFirst("^optional:", "")).replaceAll("");
        Matcher other = OTHER_SOURCE.matcher(name);
        if (other.lookingAt()) {
            // The rest may be a URL with a password.
            warn(setting, other.group(), "it is not a file");
            return List.of();
        }
        List<Path> found = files(name, setting, isOfBoot);
        if (VARIABLE.matcher(name).find()
                && !files(VARIABLE.matcher(name).replaceAll("*"), setting, false)
                        .isEmpty()) {
            warn(setting, name, "its placeholder is unknown");
        } else if (found.isEmpty()) {
            recordMissing(setting, name);
            // An optional file usually holds credentials, and is kept out of version control.
            if (!item.startsWith("optional:") && !name.isEmpty()) {
                warn(setting, name, "it is not in the project");
            }
        }
        List<ConfigLocation> readable = new ArrayList<>();
        for (Path file : found) {
            ConfigLocation location = withHints(file, item);
            if (FORMATS.contains(location.format())) {
                readable.add(location);
            } else {
                warn(setting, name, "it is not a properties, YAML or TOML file");
            }
        }
        return readable;
    }

    private List<Path> files(String name, Setting setting, boolean isOfBoot) {
        IncludedFiles files = new IncludedFiles(ledger, List.of());
        // Boot looks for an import without a prefix beside the file that names it.
        List<Path> beside = isOfBoot && !name.contains(":") && !name.startsWith("/")
                ? files.referenced(setting.origin().file(), name, true)
                : List.of();
        if (!name.endsWith("/") && !name.contains("*")) {
            return regularFiles(beside.isEmpty() ? files.configured(name) : beside);
        }
        // A folder stands for the application's files in it, and a wildcard for each subfolder.
        String pattern = name.endsWith("/") ? name + "application.*" : name;
        return ConfiguredLocations.files(setting.withValue("optional:" + pattern), ledger).stream()
                .filter(file -> !name.endsWith("/")
                        || IN_FOLDER.matcher(String.valueOf(file.getFileName())).matches())
                .toList();
    }

    private static ConfigLocation withHints(Path file, String item) {
        List<MatchResult> hints = HINT.matcher(item).results().toList();
        ConfigLocation location = ConfigLocation.of(file);
        for (MatchResult hint : hints) {
            if (hint.group(1) != null) {
                location = ConfigLocation.of(file, TextFile.extension(hint.group(1)));
            }
        }
        for (MatchResult hint : hints) {
            if (hint.group(2) != null) {
                location = location.in(hint.group(2));
            }
        }
        return location;
    }

    private void recordMissing(Setting setting, String name) {
        ledger.exclude(setting.origin().file().path() + "::" + name, "configuration from outside the project");
    }

    private void warn(Setting setting, String name, String why) {
        TextFile file = setting.origin().file();
        warnings.accept("The settings in " + name + ", which " + file.path() + ":"
                + file.line(setting.origin().start()) + " imports, are not read, because " + why
                + ". If they configure the database or its migrations, repeat those settings in the project.");
    }

    private static List<ConfigLocation> inUtf8(List<ConfigLocation> files) {
        return files.stream().map(ConfigLocation::inUtf8).toList();
    }

    private static List<Path> regularFiles(List<Path> paths) {
        return paths.stream().filter(Files::isRegularFile).toList();
    }
}
