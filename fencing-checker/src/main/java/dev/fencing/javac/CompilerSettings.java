package dev.fencing.javac;

import dev.fencing.java.values.strings.BootValues;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.StandardLocation;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** The settings of Spring Boot that the compiler can see: those among the resources beside its output. */
final class CompilerSettings {

    private static final Pattern FILES =
            Pattern.compile("application(?:-.+)?\\.(?:properties|ya?ml)|hibernate\\.properties");

    private static final String DYNAMIC = "spring\\.datasource\\.dynamic\\.";

    /** A setting whose key is {@linkplain BootValues#key in Boot's uniform spelling}. */
    record Value(String key, String text, boolean isOfProfile) {}

    private final List<Value> values = new ArrayList<>();

    /** The plugin reports such a file. */
    private boolean hasMalformedFile;

    private CompilerSettings() {}

    /** Boot also reads the folder {@code config}, whose settings come first. */
    static CompilerSettings read(SearchPaths paths) throws IOException {
        CompilerSettings settings = new CompilerSettings();
        for (Path output : paths.of(StandardLocation.CLASS_OUTPUT)) {
            for (Path folder : List.of(output.resolve("config"), output)) {
                try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
                    for (Path file : files.sorted().toList()) {
                        String name = String.valueOf(file.getFileName());
                        if (FILES.matcher(name).matches() && Files.isRegularFile(file)) {
                            settings.add(file, name);
                        }
                    }
                }
            }
        }
        return settings;
    }

    /** Returns the settings whose keys match a regular expression. */
    Stream<Value> matching(String key) {
        Pattern wanted = Pattern.compile(key);
        return values.stream().filter(each -> wanted.matcher(each.key()).matches());
    }

    /** Whether the common settings switch {@code spring.jpa.open-in-view} off, and no profile switches it on. */
    boolean disablesOpenInView() {
        List<Value> all = matching("spring\\.jpa\\.openinview").toList();
        return !hasMalformedFile
                && all.stream().anyMatch(each -> !each.isOfProfile())
                && all.stream().allMatch(each -> BootValues.isFalse(BootValues.withDefaults(each.text())));
    }

    /** Whether dynamic-datasource may have settings. */
    boolean mayHaveDynamicPools() {
        return hasMalformedFile || matching(DYNAMIC + ".*").findAny().isPresent();
    }

    /** Returns the primary pool of dynamic-datasource, unless an import, a profile or a placeholder may change it. */
    Optional<String> primaryPool() {
        List<Value> all = matching(DYNAMIC + "primary").toList();
        boolean isSettled = !hasMalformedFile
                && matching("spring\\.config\\.import").findAny().isEmpty()
                && all.size() == 1
                && !all.get(0).isOfProfile();
        return isSettled ? Optional.of(all.get(0).text()).filter(name -> name.matches("[\\w.-]+")) : Optional.empty();
    }

    private void add(Path file, String name) throws IOException {
        try {
            for (Object document : name.endsWith(".properties") ? properties(file) : yaml(file)) {
                Map<String, String> flat = new HashMap<>();
                if (document instanceof Map<?, ?> entries) {
                    flatten("", entries, Collections.newSetFromMap(new IdentityHashMap<>()), flat);
                }
                boolean isOfProfile = name.startsWith("application-")
                        || flat.keySet().stream().anyMatch(BootValues::activatesDocument);
                flat.forEach((key, text) -> values.add(new Value(key, text, isOfProfile)));
            }
        } catch (YamlEngineException | IllegalArgumentException malformed) {
            hasMalformedFile = true;
        }
    }

    private static List<Object> properties(Path file) throws IOException {
        List<Object> documents = new ArrayList<>();
        for (String text :
                BootValues.DOCUMENT_SEPARATOR.split(Files.readString(file, StandardCharsets.ISO_8859_1), -1)) {
            Properties document = new Properties();
            document.load(new StringReader(text));
            documents.add(document);
        }
        return documents;
    }

    private static List<Object> yaml(Path file) throws IOException {
        List<Object> documents = new ArrayList<>();
        try (InputStream bytes = Files.newInputStream(file)) {
            new Load(LoadSettings.builder().build())
                    .loadAllFromInputStream(bytes)
                    .forEach(documents::add);
        }
        return documents;
    }

    /** @param open the mappings around this value, to which an alias may refer */
    private static void flatten(String prefix, Map<?, ?> entries, Set<Object> open, Map<String, String> flat) {
        if (!open.add(entries)) {
            return;
        }
        entries.forEach((name, value) -> {
            if (value instanceof Map<?, ?> nested) {
                flatten("<<".equals(name) ? prefix : prefix + name + ".", nested, open, flat);
            } else {
                flat.put(
                        BootValues.key(prefix + name),
                        value instanceof List ? "" : Objects.toString(value, "").strip());
            }
        });
        open.remove(entries);
    }
}
