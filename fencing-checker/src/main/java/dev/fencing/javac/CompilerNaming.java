package dev.fencing.javac;

import dev.fencing.code.resolve.ClasspathLookup;
import dev.fencing.table.Naming;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.StandardLocation;

/** Finds the naming strategy from what the compiler can see: its class path, and the resources beside its output. */
final class CompilerNaming {

    private static final Pattern FILES =
            Pattern.compile("application(?:-.+)?\\.(?:properties|ya?ml)|hibernate\\.properties");

    /** Matches the setting in a properties file and in YAML, unless it is commented out. */
    private static final Pattern SETTING = Pattern.compile(
            "(?im)^[ \\t]*+[\\w.\\[-]{0,80}physical[-_]?(?:naming[-_])?strategy]?[ \\t]*+[:=][ \\t\"']*+([\\w.$]++)");

    /** Matches the table prefix of MyBatis-Plus, which is the only such setting under {@code db-config}. */
    private static final Pattern PREFIX = Pattern.compile(
            "(?im)^[ \\t]*+(?:mybatis-?plus\\.[\\w.-]{0,80}|db-?config\\.|db-?config:(?:\\R[ \\t#].*+|\\R(?=\\R)){0,40}?\\R[ \\t]++)"
                    + "table[-_]?prefix[ \\t]*+[:=][ \\t\"']*+(?:\\$\\{[\\w.-]++:)?(\\w++)");

    private CompilerNaming() {}

    static Naming of(ClasspathLookup classes, List<SettingsFile> settings) {
        List<String> configured = new ArrayList<>();
        List<String> prefixes = new ArrayList<>();
        List<String> ofProfiles = new ArrayList<>();
        for (SettingsFile file : settings) {
            boolean isOfProfile = file.name().startsWith("application-");
            if (!isOfProfile) {
                SETTING.matcher(file.text()).results().forEach(found -> configured.add(found.group(1)));
            }
            PREFIX.matcher(file.text())
                    .results()
                    .forEach(found -> (isOfProfile ? ofProfiles : prefixes)
                            .add(found.group(1).toLowerCase(Locale.ROOT)));
        }
        if (prefixes.isEmpty() && !ofProfiles.isEmpty()) {
            // The other profiles have no prefix.
            ofProfiles.add("");
        }
        prefixes.addAll(ofProfiles);
        Naming naming = Naming.of(
                configured,
                classes.exists("org.springframework.boot.SpringApplication"),
                classes.exists("org.hibernate.boot.model.naming.PhysicalNamingStrategySnakeCaseImpl"));
        // The setting may belong to one profile only.
        return new Naming(naming.likely(), false, prefixes.stream().distinct().toList());
    }

    /** A file of Spring Boot's settings, among the resources beside the compiler's output. */
    record SettingsFile(String name, String text) {}

    /** Boot also reads the folder {@code config}, whose settings come first. */
    static List<SettingsFile> settings(SearchPaths paths) throws IOException {
        List<SettingsFile> found = new ArrayList<>();
        for (Path output : paths.of(StandardLocation.CLASS_OUTPUT)) {
            for (Path folder : List.of(output.resolve("config"), output)) {
                try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
                    for (Path file : files.sorted().toList()) {
                        String name = String.valueOf(file.getFileName());
                        if (FILES.matcher(name).matches() && Files.isRegularFile(file)) {
                            found.add(new SettingsFile(name, Files.readString(file, StandardCharsets.ISO_8859_1)));
                        }
                    }
                }
            }
        }
        return found;
    }
}
