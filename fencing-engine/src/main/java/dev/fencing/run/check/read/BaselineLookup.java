package dev.fencing.run.check.read;

import dev.fencing.baseline.Baseline;
import dev.fencing.baseline.BaselineException;
import dev.fencing.baseline.BaselineFile;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.FrontEnd;
import dev.fencing.run.config.FrontEnd.Option;
import dev.fencing.run.config.InputPaths;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds a module's baseline: the configured file, or else the nearest default file up to the root of the build. */
public final class BaselineLookup {

    private BaselineLookup() {}

    /** Returns the file to read. A configured one must exist. */
    public static Path source(CheckConfig config) {
        return config.baseline()
                .map(name -> InputPaths.existing(config.frontEnd().name(Option.BASELINE), name, config))
                .orElseGet(() -> nearest(config));
    }

    /** Returns the file to write. */
    public static Path target(CheckConfig config) {
        return config.baseline()
                .map(name -> InputPaths.resolved(config.frontEnd().name(Option.BASELINE), name, config.folder()))
                .orElseGet(() -> nearest(config));
    }

    /** Returns the configured file, if it exists. */
    static List<Path> configured(CheckConfig config) {
        try {
            return config.baseline().isPresent() ? List.of(source(config)) : List.of();
        } catch (ConfigurationException missing) {
            // Either it is about to be written, or the check reports that.
            return List.of();
        }
    }

    /** Reads a baseline, which is empty if the file does not exist. */
    public static Baseline read(Path file, FrontEnd frontEnd) {
        return read(file, each -> BaselineFile.load(each, frontEnd.pruneCommand()));
    }

    /** The same, but both sides of a merge conflict are read. */
    public static Baseline readMerged(Path file) {
        return read(file, BaselineFile::loadMerged);
    }

    private static Baseline read(Path file, Function<Path, Baseline> loader) {
        try {
            return Files.exists(file) ? loader.apply(file) : Baseline.empty();
        } catch (BaselineException malformed) {
            throw new ConfigurationException(String.valueOf(malformed.getMessage()));
        }
    }

    private static Path nearest(CheckConfig config) {
        Path root = config.root().toAbsolutePath().normalize();
        return Stream.iterate(
                        config.folder().toAbsolutePath().normalize(),
                        at -> at != null && at.startsWith(root),
                        Path::getParent)
                .map(folder -> folder.resolve(BaselineFile.DEFAULT_NAME))
                .filter(Files::exists)
                .findFirst()
                .orElse(root.resolve(BaselineFile.DEFAULT_NAME));
    }
}
