package dev.fencing.run.check.read;

import dev.fencing.input.InputReader;
import dev.fencing.input.Inputs;
import dev.fencing.input.file.Location;
import dev.fencing.input.format.TextFile;
import dev.fencing.input.java.KotlinCompilation;
import dev.fencing.report.Overrides;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.run.config.DialectOption;
import dev.fencing.run.config.FrontEnd;
import dev.fencing.run.config.FrontEnd.Option;
import dev.fencing.run.config.InputPaths;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableOptions;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A module whose files have been read. Two instances are never equal. */
public final class LoadedModule {

    private static final Pattern PACKAGE = Pattern.compile("(?m)^[ \\t]*+package\\s++([^;\\s]++)");

    private final ModuleConfig module;
    private final KotlinFiles kotlin;
    private final Inputs inputs;
    private final Overrides overrides;
    private @Nullable Map<String, Path> classes;

    /**
     * @param calledFromJava tells whether Java code in the build may call the Kotlin class of this name
     * @throws ConfigurationException if an option is invalid
     */
    LoadedModule(ModuleConfig module, KotlinCompilation compilation, Predicate<String> calledFromJava) {
        this.module = module;
        this.kotlin = KotlinFiles.of(module.config(), read(module.config()), compilation, calledFromJava);
        this.inputs = kotlin.inputs();
        this.overrides = module.config()
                .controls()
                .resolve(inputs, module.config().root(), module.config().folder());
    }

    public static Inputs read(CheckConfig config) {
        return read(config, true);
    }

    static Inputs read(CheckConfig config, boolean expandsMappers) {
        List<Location> locations = InputPaths.of(config);
        return new InputReader(
                        config.newLedger(),
                        DialectOption.of(config.dialect(), config.declaring().drivers()),
                        BaselineLookup.configured(config))
                .read(locations, expandsMappers);
    }

    public ModuleConfig module() {
        return module;
    }

    public String name() {
        return module.name();
    }

    public CheckConfig config() {
        return module.config();
    }

    /** Includes excluded files, because they may declare tables, define constants or change the schema. */
    public Inputs inputs() {
        return inputs;
    }

    public KotlinFiles kotlin() {
        return kotlin;
    }

    /** Returns the text of a source as its author sees it, which for Kotlin is not the one that is analysed. */
    public String text(TextFile source) {
        return inputs.texts().getOrDefault(source.path(), source.text());
    }

    public Set<String> sourcePaths() {
        return inputs.sources().stream().map(TextFile::path).collect(Collectors.toSet());
    }

    public Overrides overrides() {
        return overrides;
    }

    /** Returns the tables that its own options declare. */
    public Declarations options() {
        FrontEnd frontEnd = config().frontEnd();
        return TableOptions.parse(
                frontEnd.name(Option.TABLES), config().tables(),
                frontEnd.name(Option.CLAIM_TABLES), config().claimTables());
    }

    /** Whether all its inputs are read, and its build has no module or file that this run does not know. */
    boolean isOfWholeBuild() {
        return inputs.unread().isEmpty()
                && !module.lacksModules()
                && (config().complete() || config().frontEnd() != FrontEnd.COMMAND_LINE);
    }

    boolean mayDeclareTables() {
        return mentions("FencedTable") || mentions("ClaimTable");
    }

    boolean mayStartBoot() {
        return mentions("SpringBootApplication") || mentions("EnableAutoConfiguration");
    }

    boolean hasMainMethod() {
        return mentions("void main(");
    }

    /** Whether any of its sources contains this text. */
    public boolean mentions(String text) {
        return inputs.sources().stream().anyMatch(file -> file.text().contains(text));
    }

    /** Returns the file of each top-level class, by package and file name. */
    Map<String, Path> classes() {
        if (classes == null) {
            classes = new HashMap<>();
            for (TextFile file : inputs.sources()) {
                if (!file.name().endsWith("-info.java")) {
                    String in = PACKAGE.matcher(file.text())
                            .results()
                            .findFirst()
                            .map(found -> found.group(1))
                            .orElse("");
                    classes.put(in + "." + file.name(), file.file());
                }
            }
        }
        return classes;
    }
}
