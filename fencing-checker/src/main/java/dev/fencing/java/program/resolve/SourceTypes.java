package dev.fencing.java.program.resolve;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The qualified names of all types among the sources, against which each file resolves its imports. */
final class SourceTypes {
    private final Set<String> types;
    private final Set<String> containers;
    private final Map<String, List<String>> byModule = new HashMap<>();

    SourceTypes(Set<String> types) {
        this.types = types;
        this.containers = types.stream().map(Names::parent).collect(Collectors.toSet());
    }

    boolean contains(String type) {
        return types.contains(type);
    }

    /** Whether a package or class directly contains one of them. */
    boolean areIn(String container) {
        return containers.contains(container);
    }

    /** Returns the packages that {@code import module} stands for. */
    List<String> packagesOf(String module) {
        return byModule.computeIfAbsent(
                module, key -> ModuleImports.packages(module, types).toList());
    }
}
