package dev.fencing.run.check.read;

import dev.fencing.input.format.TextFile;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.ModuleConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Searches Java sources for calls of the Kotlin methods that are otherwise judged in their Kotlin callers. */
final class JavaCallers {

    private final List<ModuleConfig> modules;
    private final Map<String, List<TextFile>> sources = new HashMap<>();

    JavaCallers(List<ModuleConfig> modules) {
        this.modules = modules;
    }

    /** Whether the Java code of a module, or of one that uses it, may call a method with this name. */
    boolean mayCall(ModuleConfig declaring, String method) {
        return modules.stream()
                .filter(each ->
                        each.name().equals(declaring.name()) || each.uses().contains(declaring.name()))
                .flatMap(each -> sources.computeIfAbsent(each.name(), name -> read(each)).stream())
                .anyMatch(file ->
                        file.text().contains(method + "(") || file.text().contains("::" + method));
    }

    private static List<TextFile> read(ModuleConfig module) {
        try {
            return LoadedModule.read(module.config()).sources();
        } catch (ConfigurationException wrong) {
            // The module's own check reports that.
            return LoadedModule.read(module.withDefaultInputs().config()).sources();
        }
    }
}
