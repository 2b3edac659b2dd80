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

    static Naming of(ClasspathLookup classes, SearchPaths paths) throws IOException {
        List<String> configured = new ArrayList<>();
        List<String> prefixes = new ArrayList<>();
        List<String> ofProfiles = new ArrayList<>();
        for (Path file : settings(paths)) {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            boolean isOfProfile = String.valueOf(file.getFileName()).startsWith("application-");
            if (!isOfProfile) {
                SETTING.matcher(text).results().forEach(found -> configured.add(found.group(1)));
            }
            PREFIX.matcher(text)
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

    /** Boot also reads the folder {@code config}, whose settings come first. */
    static List<Path> settings(SearchPaths paths) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path output : paths.of(StandardLocation.CLASS_OUTPUT)) {
            for (Path folder : List.of(output.resolve("config"), output)) {
                try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
                    files.filter(file -> FILES.matcher(String.valueOf(file.getFileName()))
                                    .matches())
                            .filter(Files::isRegularFile)
                            .sorted()
                            .forEach(found::add);
                }
            }
        }
        return found;
    }
}
