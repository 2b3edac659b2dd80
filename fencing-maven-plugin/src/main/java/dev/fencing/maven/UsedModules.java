package dev.fencing.maven;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.maven.model.Dependency;
import org.apache.maven.project.MavenProject;

/**
 * The modules of the same build that a module depends on, directly or transitively.
 *
 * @param main those that are reached without a dependency in test scope
 */
record UsedModules(MavenProject user, Set<MavenProject> modules, Set<MavenProject> main) {

    static UsedModules of(MavenProject project, Collection<MavenProject> all) {
        Map<String, MavenProject> byName = new HashMap<>();
        all.forEach(each -> byName.put(Reactor.name(each), each));
        return new UsedModules(
                project,
                reached(project, byName, dependency -> true),
                reached(project, byName, dependency -> !"test".equals(dependency.getScope())));
    }

    private static Set<MavenProject> reached(
            MavenProject project, Map<String, MavenProject> byName, Predicate<Dependency> followed) {
        Set<MavenProject> seen = new LinkedHashSet<>();
        Deque<MavenProject> rest = new ArrayDeque<>(List.of(project));
        while (!rest.isEmpty()) {
            for (Dependency dependency : rest.pop().getDependencies()) {
                MavenProject used = byName.get(dependency.getGroupId() + ":" + dependency.getArtifactId());
                if (used != null && followed.test(dependency) && !used.equals(project) && seen.add(used)) {
                    rest.push(used);
                }
            }
        }
        return seen;
    }

    /** Returns the names of the modules that its main code uses. */
    Set<String> inMainCode() {
        return main.stream().map(Reactor::name).collect(Collectors.toSet());
    }

    /** Returns the names of the others. */
    Set<String> onlyInTests() {
        return modules.stream()
                .filter(each -> !main.contains(each))
                .map(Reactor::name)
                .collect(Collectors.toSet());
    }

    /** Whether a module is the using module or one of its dependencies. */
    boolean areRead(MavenProject module) {
        String name = Reactor.name(module);
        return Reactor.name(user).equals(name)
                || modules.stream().anyMatch(each -> Reactor.name(each).equals(name));
    }
}
