package dev.fencing.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.graph.Dependency;
import org.junit.jupiter.api.Test;

/** An unresolved jar may declare tables, whose writes would then go unchecked. */
class DeclaringPlacesTest {

    @Test
    void anUnresolvedJarStopsTheCheck() {
        assertThat(DeclaringPlaces.unknown(List.of(dependency("shop", "tables", "compile")), Set.of("shop:orders")))
                .contains(
                        "Cannot resolve shop:tables, which may declare tables: run mvn install there, or start Maven at the root of the build.");
    }

    @Test
    void aModuleWhoseSourcesAreReadNeedsNoJar() {
        assertThat(DeclaringPlaces.unknown(List.of(dependency("shop", "tables", "compile")), Set.of("shop:tables")))
                .isEmpty();
    }

    @Test
    void anUnresolvedTestDependencyIsIgnored() {
        assertThat(DeclaringPlaces.unknown(List.of(dependency("org.junit", "junit", "test")), Set.of()))
                .isEmpty();
    }

    private static Dependency dependency(String group, String artifact, String scope) {
        return new Dependency(new DefaultArtifact(group, artifact, "jar", "1"), scope);
    }
}
