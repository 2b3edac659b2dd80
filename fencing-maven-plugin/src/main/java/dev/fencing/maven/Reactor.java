package dev.fencing.maven;

import dev.fencing.input.java.SourceDeclarations;
import dev.fencing.process.ModuleSources;
import dev.fencing.process.Request;
import dev.fencing.process.RequestRunner;
import dev.fencing.run.config.ConfigurationException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.project.DefaultProjectBuildingRequest;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.ProjectBuilder;
import org.apache.maven.project.ProjectBuildingException;
import org.apache.maven.project.ProjectBuildingRequest;
import org.apache.maven.project.ProjectBuildingResult;

/**
 * All modules of the build, including those that {@code -pl}, {@code -N} or the working directory leave out. One
 * instance serves a whole Maven session, so each module's declarations are read once.
 */
final class Reactor {

    private final List<MavenProject> modules;
    private final boolean lacksModules;
    private final Map<String, SourceDeclarations> annotated = new ConcurrentHashMap<>();

    Reactor(Collection<MavenProject> projects) {
        Map<String, MavenProject> byName = new TreeMap<>();
        projects.stream().filter(each -> each.getFile() != null).forEach(each -> byName.putIfAbsent(name(each), each));
        this.modules = List.copyOf(byName.values());
        this.lacksModules = NotLoaded.mayHaveCode(modules);
    }

    /** @param search whether to load the modules that Maven itself has not loaded */
    static synchronized Reactor of(MavenSession session, ProjectBuilder builder, boolean search) {
        // The class is part of the key because modules may load the plugin in different class loaders.
        return SessionState.of(session, List.of(Reactor.class, search), () -> {
            List<MavenProject> projects = new ArrayList<>(session.getAllProjects());
            if (search && session.getTopLevelProject().getFile() != null) {
                projects.addAll(notLoaded(session, builder));
            }
            return new Reactor(projects);
        });
    }

    private static List<MavenProject> notLoaded(MavenSession session, ProjectBuilder builder) {
        Path root = Aggregators.outermost(session.getTopLevelProject());
        boolean loaded = session.getAllProjects().stream()
                .anyMatch(each -> new ModulePom(each).file().equals(root));
        if (loaded && session.getRequest().isRecursive()) {
            return List.of();
        }
        ProjectBuildingRequest request = new DefaultProjectBuildingRequest(session.getProjectBuildingRequest());
        request.setResolveDependencies(false);
        try {
            return builder.build(List.of(root.toFile()), true, request).stream()
                    .map(ProjectBuildingResult::getProject)
                    .toList();
        } catch (ProjectBuildingException e) {
            throw unreadable(root, e);
        }
    }

    static ConfigurationException unreadable(Path pom, Exception cause) {
        return new ConfigurationException("Cannot read the modules of " + pom + ", which may declare tables ("
                + String.valueOf(cause.getMessage()).strip().replaceAll("\\s+", " ")
                + "): fix the POM, or leave them out with -Dfencing.searchModules=false.");
    }

    /** Whether a profile lists a module that is not among these, and that may have code. */
    boolean lacksModules() {
        return lacksModules;
    }

    static String name(MavenProject module) {
        return module.getGroupId() + ":" + module.getArtifactId();
    }

    /** The modules, sorted by name rather than by build order. */
    List<MavenProject> modules() {
        return modules;
    }

    Set<String> names() {
        return modules.stream().map(Reactor::name).collect(Collectors.toSet());
    }

    /** What the annotations in a module's sources declare. */
    SourceDeclarations annotated(MavenProject module, RequestRunner analysis) {
        return annotated.computeIfAbsent(
                name(module),
                name -> analysis.run(new Request.ReadDeclarations(
                        sources(module),
                        UsedModules.of(module, modules).modules().stream()
                                .map(Reactor::sources)
                                .toList(),
                        CompilerRelease.of(module))));
    }

    private static ModuleSources sources(MavenProject module) {
        ModulePom pom = new ModulePom(module);
        return new ModuleSources(
                pom.sourceRoots(), pom.buildFolder(), pom.encoding().name());
    }
}
