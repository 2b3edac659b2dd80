package dev.fencing.javac;

import dev.fencing.javac.CompilerNaming.SettingsFile;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/** Reads the primary pool of dynamic-datasource. javac has no YAML parser, so only a properties file can settle it. */
final class CompilerDynamicPools {

    private CompilerDynamicPools() {}

    /** Returns the name of the primary pool, unless an import, a profile or a placeholder may change it. */
    static Optional<String> primary(List<SettingsFile> settings) throws IOException {
        Properties common = new Properties();
        for (SettingsFile file : settings) {
            String text = file.text();
            if (text.contains("import")) {
                return Optional.empty();
            } else if (text.contains("primary")) {
                boolean isOnlyCommonFile = file.name().equals("application.properties") && common.isEmpty();
                // Each document may belong to a profile.
                if (!isOnlyCommonFile || text.contains("---")) {
                    return Optional.empty();
                }
                // A malformed Unicode escape must not fail the compilation, and a plain name has none.
                common.load(new StringReader(text.replace("\\u", "?")));
            }
        }
        return Optional.ofNullable(common.getProperty("spring.datasource.dynamic.primary"))
                .filter(name -> name.matches("[\\w.-]+"));
    }
}
