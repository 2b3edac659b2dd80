package dev.fencing.run.config;

import java.util.Set;

/**
 * A module and its place in a build.
 *
 * @param name unique in the build
 * @param tableGroup the same for all modules that use one database
 * @param uses the names of the modules that its main code depends on, directly or not
 * @param usesInTests the names of the modules that only its tests depend on
 * @param lacksModules whether the build may have further modules, which this run does not even read
 * @param lacksRuntime whether all its dependencies are known, and only its tests, if anything, have the runtime
 */
public record ModuleConfig(
        String name,
        CheckConfig config,
        String tableGroup,
        Set<String> uses,
        Set<String> usesInTests,
        Role role,
        boolean lacksModules,
        boolean lacksRuntime) {

    /** Whether a run reports a module's findings. All but skipped modules are judged, so that the verdict is one. */
    public enum Role {
        CHECKED,
        /** It is not selected. Its findings are shown only if their paths lead through a checked module. */
        LEFT_OUT,
        /** It reports its own findings, at another time or by another standard. */
        APART,
        /** No run checks it. It is still read, for its tables, migrations and calls. */
        SKIPPED
    }

    public ModuleConfig {
        uses = Set.copyOf(uses);
        usesInTests = Set.copyOf(usesInTests);
    }

    /** Creates a module of a build whose modules are all known. */
    public ModuleConfig(
            String name, CheckConfig config, String tableGroup, Set<String> uses, Set<String> usesInTests, Role role) {
        this(name, config, tableGroup, uses, usesInTests, role, false, false);
    }

    /** Returns a module that is a whole build. */
    public static ModuleConfig alone(CheckConfig config) {
        String name = config.project().folder().toString();
        return new ModuleConfig(name, config, name, Set.of(), Set.of(), Role.CHECKED);
    }

    public boolean checked() {
        return role == Role.CHECKED;
    }

    public boolean isJudged() {
        return role != Role.SKIPPED;
    }

    /** Returns the module as one that is only read, without the options that may have prevented that. */
    public ModuleConfig withDefaultInputs() {
        return with(config.withDefaultInputs(), checked() ? Role.APART : role);
    }

    public ModuleConfig with(CheckConfig changed, Role as) {
        return new ModuleConfig(name, changed, tableGroup, uses, usesInTests, as, lacksModules, lacksRuntime);
    }
}
