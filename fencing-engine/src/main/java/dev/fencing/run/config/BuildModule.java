package dev.fencing.run.guards;

import dev.fencing.run.config.CheckConfig;
import dev.fencing.run.config.ModuleConfig;
import java.util.function.Supplier;

/** A module of the build. Its dependencies are resolved only if they are needed. */
public record BuildModule(ModuleConfig module, Supplier<RuntimeLibraries> dependencies) {

    /** Creates a module that shares its declarations with no other. */
    public BuildModule(CheckConfig config, Supplier<RuntimeLibraries> dependencies) {
        this(ModuleConfig.alone(config), dependencies);
    }
}
