package dev.fencing.run.config;

import dev.fencing.input.file.Location;
import dev.fencing.input.file.ReportPath;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Resolves the configured files and folders, and the default ones that exist. */
public final class InputPaths {

    private InputPaths() {}

    public static List<Location> of(CheckConfig config) {
        List<Location> locations = new ArrayList<>();
        add(locations, config.frontEnd().choose("fencing.migrations", "PATH"), config.migrations(), config);
        add(locations, "fencing.mappers", config.mappers(), config);
        add(locations, "fencing.sources", config.sources(), config);
        config.usual().stream().filter(Files::exists).forEach(path -> locations.add(new Location(path, false)));
        return locations;
    }

    private static void add(List<Location> locations, String option, List<String> named, CheckConfig config) {
        for (String name : named) {
            locations.add(new Location(existing(option, name, config), true));
        }
    }

    /** Resolves a name against the module's folder, or else against the root of the build. */
    public static Path existing(String option, String name, CheckConfig config) {
        if (name.isBlank()) {
            throw new ConfigurationException("The option " + option
                    + " is empty or has an empty entry: name a file or folder, and separate several with one comma.");
        }
        Path file = resolved(option, name, config.folder());
        if (Files.exists(file)) {
            return file;
        }
        Path fromRoot = resolved(option, name, config.root());
        if (Files.exists(fromRoot)) {
            return fromRoot;
        }
        String where = file.equals(fromRoot) ? "" : " in " + config.folder();
        throw new ConfigurationException("The option " + option + " names '" + ShownText.of(name)
                + "', which does not exist" + where + ": " + correction(name));
    }

    private static String correction(String name) {
        if (name.startsWith("classpath:") || name.startsWith("filesystem:") || name.startsWith("file:")) {
            return "use a path without the prefix, such as src/main/resources/db/migration.";
        }
        if (name.contains("${")) {
            return "the property has no value; define it or write the path.";
        }
        return name.contains("*")
                ? "patterns are not supported here; name a folder, which is searched recursively."
                : "correct the path or remove it.";
    }

    public static Path resolved(String option, String name, Path folder) {
        try {
            return ReportPath.resolve(folder, name.strip()).normalize();
        } catch (InvalidPathException e) {
            throw new ConfigurationException("The option " + option + " names '" + ShownText.of(name)
                    + "', which is not a valid path: correct it.");
        }
    }
}
