package dev.fencing.maven;

import java.lang.reflect.Proxy;
import java.util.List;
import org.apache.maven.execution.MavenSession;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.repository.WorkspaceReader;

/** Keeps Maven from asking remote repositories for the snapshots of modules that it has yet to build. */
final class UnbuiltModules {

    private UnbuiltModules() {}

    /** Returns a session in which each selected module has its version, even before it has a jar. */
    static RepositorySystemSession knownTo(MavenSession session) {
        RepositorySystemSession original = session.getRepositorySession();
        WorkspaceReader reader = original.getWorkspaceReader();
        if (reader == null) {
            return original;
        }
        // The reader has further interfaces, which differ between the versions of Maven.
        Object knowing = Proxy.newProxyInstance(
                reader.getClass().getClassLoader(),
                reader.getClass().getInterfaces(),
                (proxy, method, arguments) -> method.getName().equals("findVersions")
                                && arguments[0] instanceof Artifact wanted
                                && isSelected(wanted, session)
                        ? List.of(wanted.getVersion())
                        : method.invoke(reader, arguments));
        return knowing instanceof WorkspaceReader workspace
                ? new DefaultRepositorySystemSession(original).setWorkspaceReader(workspace)
                : original;
    }

    private static boolean isSelected(Artifact artifact, MavenSession session) {
        return session.getProjects().stream()
                .anyMatch(each -> each.getGroupId().equals(artifact.getGroupId())
                        && each.getArtifactId().equals(artifact.getArtifactId())
                        && each.getVersion().equals(artifact.getVersion()));
    }
}
