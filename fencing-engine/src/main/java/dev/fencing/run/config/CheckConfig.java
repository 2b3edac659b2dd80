package dev.fencing.run.config;

import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Project;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * The configuration of a {@code CheckRun}, independent of any build tool.
 *
 * @param root the folder that paths in reports are relative to
 * @param folder the project's or module's own folder: relative options are looked for here, then in {@code root}
 * @param tables the fenced tables, in the syntax of {@code fencing.tables}
 * @param claimTables the claim tables, in the syntax of {@code fencing.claimTables}
 * @param migrations files and folders that the user named for migrations and scripts
 * @param mappers files and folders that the user named for mappers
 * @param sources files and folders that the user named for Java sources
 * @param usual the default locations; missing ones are ignored
 * @param project its resources and the configuration of its migration tools
 * @param declaring the declarations from other modules and libraries
 * @param dialect a dialect's name, or {@code auto}
 * @param release the Java version that the sources are written in, if it is known
 * @param encoding of files without a byte order mark
 * @param baseline the baseline file, if the user named one
 * @param complete whether this is the whole build, so that no other module can use its declarations
 * @param allowEmpty whether to accept a run without declared tables or without input
 * @param controls severities and excludes
 * @param frontEnd whose names for options the messages use
 */
public record CheckConfig(
        Path root,
        Path folder,
        String tables,
        String claimTables,
        List<String> migrations,
        List<String> mappers,
        List<String> sources,
        List<Path> usual,
        Project project,
        ExternalDeclarations declaring,
        String dialect,
        OptionalInt release,
        String encoding,
        Optional<String> baseline,
        boolean complete,
        boolean allowEmpty,
        FindingOptions controls,
        FrontEnd frontEnd) {

    public CheckConfig {
        migrations = List.copyOf(migrations);
        mappers = List.copyOf(mappers);
        sources = List.copyOf(sources);
        usual = List.copyOf(usual);
    }

    /** Returns an empty ledger for reading the module's files. */
    public InputLedger newLedger() {
        return new InputLedger(root, Encoding.named(encoding), project);
    }

    /** Returns the test whether an exclude pattern matches a path, as reports show it. */
    public Predicate<String> exclusion() {
        return controls.excludes().stream()
                .map(pattern -> FindingOptions.matching(pattern, root, folder))
                .reduce(path -> false, Predicate::or);
    }

    /** Returns a copy that names no paths and no dialect. */
    CheckConfig withDefaultInputs() {
        return new CheckConfig(
                root,
                folder,
                tables,
                claimTables,
                List.of(),
                List.of(),
                List.of(),
                usual,
                project,
                declaring,
                "auto",
                release,
                encoding,
                baseline,
                complete,
                allowEmpty,
                controls,
                frontEnd);
    }

    /** Returns a copy with other default locations and controls. */
    public CheckConfig reading(List<Path> locations, FindingOptions others) {
        return new CheckConfig(
                root,
                folder,
                tables,
                claimTables,
                migrations,
                mappers,
                sources,
                locations,
                project,
                declaring,
                dialect,
                release,
                encoding,
                baseline,
                complete,
                allowEmpty,
                others,
                frontEnd);
    }
}
