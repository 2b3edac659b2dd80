package dev.fencing.run.config;

import java.util.function.Supplier;

/** A module of the build. Its dependencies are resolved only if they are needed. */
public record BuildModule(ModuleConfig module, Supplier<ModuleLibraries> dependencies) {

    /** Creates a module that shares its declarations with no other. */
    public BuildModule(CheckConfig config, Supplier<ModuleLibraries> dependencies) {
        this(ModuleConfig.alone(config), dependencies);
    }
}
