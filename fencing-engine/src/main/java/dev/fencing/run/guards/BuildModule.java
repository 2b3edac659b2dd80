package dev.fencing.guard.run;

import dev.fencing.driver.CheckConfig;
import dev.fencing.driver.ModuleConfig;
import java.util.function.Supplier;

/** A module of the build. Its dependencies are resolved only if they are needed. */
public record BuildModule(ModuleConfig module, Supplier<Dependencies> dependencies) {

    /** Creates a module that shares its declarations with no other. */
    public BuildModule(CheckConfig config, Supplier<Dependencies> dependencies) {
        this(ModuleConfig.alone(config), dependencies);
    }
}
