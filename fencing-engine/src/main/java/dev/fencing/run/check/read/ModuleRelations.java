package dev.fencing.run.check.read;

import dev.fencing.java.budget.Worklist;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which modules of a build depend on each other, and which may end up in one process. */
final class ModuleRelations {

    private final List<LoadedModule> modules;
    private final Map<LoadedModule, Set<LoadedModule>> used = new HashMap<>();
    private final Map<LoadedModule, Set<LoadedModule>> users = new HashMap<>();

    /** For each module, the applications that contain it. It is empty if the module may also be deployed otherwise. */
    private final Map<LoadedModule, Set<LoadedModule>> applications = new HashMap<>();

    private final Map<LoadedModule, Set<LoadedModule>> connected = new HashMap<>();

    ModuleRelations(List<LoadedModule> modules) {
        this.modules = modules;
        for (LoadedModule module : modules) {
            Stream.concat(
                            Stream.of(module),
                            modules.stream()
                                    .filter(each -> module.module().uses().contains(each.name())))
                    .forEach(each -> {
                        used.computeIfAbsent(module, key -> new LinkedHashSet<>())
                                .add(each);
                        users.computeIfAbsent(each, key -> new LinkedHashSet<>())
                                .add(module);
                    });
        }
    }

    /** Returns a module, and then those that it depends on. */
    Set<LoadedModule> withUsed(LoadedModule module) {
        return used.getOrDefault(module, Set.of());
    }

    /** Returns a module and those that depend on it. */
    Set<LoadedModule> withUsers(LoadedModule module) {
        return users.getOrDefault(module, Set.of());
    }

    /** Returns the modules to which a chain of dependencies, in either direction, leads from one. */
    Set<LoadedModule> connectedTo(LoadedModule one) {
        if (!connected.containsKey(one)) {
            Set<LoadedModule> found = Worklist.closure(
                    List.of(one), next -> Stream.concat(withUsed(next).stream(), withUsers(next).stream()));
            found.forEach(each -> connected.put(each, found));
        }
        return connected.getOrDefault(one, Set.of());
    }

    /** Two modules are apart only if each is known to belong to applications, and none of these has both. */
    boolean runTogether(LoadedModule one, LoadedModule other) {
        Set<LoadedModule> first = applications(one);
        Set<LoadedModule> second = applications(other);
        return first.isEmpty() || second.isEmpty() || !Collections.disjoint(first, second);
    }

    /** Whether a module may run with only its own dependencies, and not just as a part of another. */
    boolean isDeployed(LoadedModule module) {
        return !servesTests(module) && (withUsers(module).size() == 1 || module.hasMainMethod());
    }

    private Set<LoadedModule> applications(LoadedModule module) {
        return applications.computeIfAbsent(module, key -> {
            Set<LoadedModule> outermost = withUsers(module).stream()
                    .filter(each -> withUsers(each).size() == 1 && !servesTests(each))
                    .collect(Collectors.toSet());
            return outermost.stream().allMatch(LoadedModule::hasMainMethod) ? outermost : Set.of();
        });
    }

    /**
     * Whether a module only helps the tests of other modules. A module of end-to-end tests depends on the application
     * in the same way, but has no main code, and the application has a main method.
     */
    boolean servesTests(LoadedModule module) {
        return withUsers(module).stream().allMatch(user -> user.equals(module) || isUsedByTests(user))
                && isUsedByTests(module);
    }

    private boolean isUsedByTests(LoadedModule module) {
        return modules.stream()
                        .anyMatch(each -> each.module().usesInTests().contains(module.name())
                                && !each.inputs().sources().isEmpty())
                && !module.hasMainMethod();
    }
}
