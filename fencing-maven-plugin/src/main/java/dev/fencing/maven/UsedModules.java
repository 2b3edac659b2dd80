package dev.fencing.maven;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.maven.model.Dependency;
import org.apache.maven.project.MavenProject;

/**
 * The modules of the same build that a module depends on, directly or transitively. Their sources are read with its
 * own.
 */
record UsedModules(MavenProject user, Set<MavenProject> modules) {

    static UsedModules of(MavenProject project, Collection<MavenProject> all) {
        Map<String, MavenProject> byName = new HashMap<>();
        all.forEach(each -> byName.put(Reactor.name(each), each));
        Set<MavenProject> seen = new LinkedHashSet<>();
        Deque<MavenProject> rest = new ArrayDeque<>(List.of(project));
        while (!rest.isEmpty()) {
            for (Dependency dependency : rest.pop().getDependencies()) {
                MavenProject used = byName.get(dependency.getGroupId() + ":" + dependency.getArtifactId());
                if (used != null && !used.equals(project) && seen.add(used)) {
                    rest.push(used);
                }
            }
        }
        return new UsedModules(project, seen);
    }

    /** Returns their Java source folders. */
    List<Path> sources() {
        Set<Path> sources = new LinkedHashSet<>();
        for (MavenProject used : modules) {
            Path folder = used.getBasedir().toPath().toAbsolutePath().normalize();
            sources.addAll(new ModulePom(used).sourceRoots());
            used.getCompileSourceRoots()
                    .forEach(root -> sources.add(folder.resolve(root).normalize()));
        }
        return List.copyOf(sources);
    }

    /** Whether a module is the using module or one of its dependencies. */
    boolean areRead(String groupId, String artifactId) {
        String name = groupId + ":" + artifactId;
        return Reactor.name(user).equals(name)
                || modules.stream().anyMatch(each -> Reactor.name(each).equals(name));
    }
}
