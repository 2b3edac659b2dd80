package dev.fencing.maven;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.project.MavenProject;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.repository.WorkspaceReader;

/** Keeps Maven from asking remote repositories for the modules that it has yet to build, or that are not selected. */
final class UnbuiltModules {

    private UnbuiltModules() {}

    /** Returns a session in which each module has its version and its POM, even before it has a jar. */
    static RepositorySystemSession knownTo(MavenSession session, Reactor reactor) {
        RepositorySystemSession original = session.getRepositorySession();
        WorkspaceReader reader = original.getWorkspaceReader();
        if (reader == null) {
            return original;
        }
        // The reader has further interfaces, which differ between the versions of Maven.
        Object knowing = Proxy.newProxyInstance(
                reader.getClass().getClassLoader(), reader.getClass().getInterfaces(), (proxy, method, arguments) -> {
                    Optional<Object> known = arguments != null && arguments[0] instanceof Artifact wanted
                            ? module(wanted, reactor).flatMap(module -> answer(method.getName(), wanted, module))
                            : Optional.empty();
                    return known.isPresent() ? known.get() : method.invoke(reader, arguments);
                });
        return knowing instanceof WorkspaceReader workspace
                ? new DefaultRepositorySystemSession(original).setWorkspaceReader(workspace)
                : original;
    }

    private static Optional<Object> answer(String method, Artifact wanted, MavenProject module) {
        return switch (method) {
            case "findVersions" -> Optional.of(List.of(wanted.getVersion()));
            case "findModel" -> Optional.of(module.getModel());
            case "findArtifact" ->
                wanted.getExtension().equals("pom")
                        ? Optional.of(new ModulePom(module).file().toFile())
                        : Optional.empty();
            default -> Optional.empty();
        };
    }

    private static Optional<MavenProject> module(Artifact artifact, Reactor reactor) {
        return reactor.modules().stream()
                .filter(each -> each.getGroupId().equals(artifact.getGroupId())
                        && each.getArtifactId().equals(artifact.getArtifactId())
                        && each.getVersion().equals(artifact.getVersion()))
                .findFirst();
    }
}
