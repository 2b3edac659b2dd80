package dev.fencing.input.flyway;

import dev.fencing.input.config.Setting;
import dev.fencing.input.format.TextFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Divides a module's migrations among its Flyways, because versions order only the migrations of one. Each
 * configuration is a Flyway, and so is each that code gives locations. The remaining migrations count as one more,
 * since code may configure them in ways that are not seen.
 */
final class FlywayInstances {

    static final Predicate<TextFile> IN_DEFAULT_LOCATION = inAny(List.of(FlywayLayout.DEFAULT_LOCATION));

    private final List<TextFile> files;
    private final List<Set<TextFile>> inCode;

    private FlywayInstances(List<TextFile> files, FlywayInJava java) {
        this.files = files;
        this.inCode =
                java.locations().stream().map(names -> select(inAny(names))).toList();
    }

    /**
     * Returns the files of each Flyway, for each configuration that it may have.
     *
     * @param located the files in each configuration's locations; none if the class path is unknown
     */
    static Map<FlywayConfig, List<Set<TextFile>>> of(
            List<TextFile> files, Map<FlywayConfig, Set<Path>> located, FlywayInJava java) {
        FlywayInstances all = new FlywayInstances(files, java);
        Map<FlywayConfig, Set<TextFile>> main = new LinkedHashMap<>();
        located.forEach((config, own) -> main.put(config, all.configured(config, own)));
        Set<TextFile> others = all.select(file -> true);
        main.values().forEach(others::removeAll);
        all.inCode.forEach(others::removeAll);
        List<TextFile> beans = others.stream().filter(java::isRegistered).toList();
        Map<FlywayConfig, List<Set<TextFile>>> instances = new LinkedHashMap<>();
        main.forEach((config, own) -> {
            List<Set<TextFile>> groups = new ArrayList<>(all.inCode);
            groups.removeIf(own::equals);
            if (!own.isEmpty() && !config.settings().isOfNamedDataSource()) {
                own.addAll(beans);
                beans.forEach(others::remove);
            }
            groups.add(0, own);
            groups.add(others);
            instances.put(config, groups);
        });
        return instances;
    }

    private Set<TextFile> configured(FlywayConfig config, Set<Path> located) {
        List<String> names =
                config.settings().option("locations").map(Setting::items).orElse(List.of());
        if (!names.isEmpty()) {
            return select(located.isEmpty() ? inAny(names) : file -> located.contains(file.file()));
        }
        if (files.stream().noneMatch(IN_DEFAULT_LOCATION)) {
            return new LinkedHashSet<>();
        }
        // Code that names the default location configures this Flyway, and not a second one.
        return inCode.stream()
                .filter(group -> group.stream().anyMatch(IN_DEFAULT_LOCATION))
                .findFirst()
                .<Set<TextFile>>map(LinkedHashSet::new)
                // Fencing's own migrations for several databases extend the history, however they are configured.
                .orElseGet(() -> select(IN_DEFAULT_LOCATION.or(inAny(List.of("db/fencing")))));
    }

    private Set<TextFile> select(Predicate<TextFile> wanted) {
        return files.stream().filter(wanted).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Judges by the path alone, because the folder may be in another module, or the class path may be unknown. */
    private static Predicate<TextFile> inAny(List<String> locations) {
        List<String> folders = locations.stream()
                .map(location -> location.replaceFirst("^\\w++\\*?:[./]*+", "").replaceFirst("[^/]*[*{].*", ""))
                .map(path -> ("/" + (path.contains("/") ? path : path.replace('.', '/')) + "/").replace("//", "/"))
                .toList();
        return file -> folders.stream().anyMatch(("/" + file.path())::contains);
    }
}
