package dev.fencing.maven;

import dev.fencing.run.config.ModuleLibraries;
import dev.fencing.run.config.ModuleLibraries.Library;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.maven.model.Dependency;
import org.apache.maven.model.Model;
import org.apache.maven.project.MavenProject;

/** Lists the libraries that a module runs with: its own, and those of the modules that it uses or that use it. */
public final class ModuleDependencies {

    private ModuleDependencies() {}

    /** @param resolver returns the resolved dependencies of a module */
    static ModuleLibraries of(
            MavenProject project, List<MavenProject> all, Function<MavenProject, List<Library>> resolver) {
        Set<MavenProject> related = new LinkedHashSet<>(List.of(project));
        for (MavenProject module : all) {
            Set<MavenProject> used = UsedModules.of(module, all).modules();
            if (module.equals(project) || used.contains(project)) {
                related.add(module);
                related.addAll(used);
            }
        }
        ModuleLibraries own = collect(related, resolver);
        // An aggregator, or a module with nothing but migrations, has no driver of its own.
        return own.hasDriver() ? own : collect(all, resolver);
    }

    private static ModuleLibraries collect(
            Collection<MavenProject> modules, Function<MavenProject, List<Library>> resolver) {
        return new ModuleLibraries(
                modules.stream()
                        // The effective POM does not inherit the inactive profiles of its parents.
                        .flatMap(module -> Stream.iterate(module, Objects::nonNull, MavenProject::getParent))
                        .flatMap(module -> declared(module.getModel()).stream())
                        .toList(),
                modules.stream()
                        .filter(module -> module.getFile() != null)
                        .flatMap(module -> resolver.apply(module).stream())
                        .toList());
    }

    /** Returns the dependencies of a POM and of its Flyway and Liquibase plugins, in all profiles. */
    public static List<Library> declared(Model pom) {
        Stream<Dependency> ofPlugins = Stream.concat(
                        Stream.ofNullable(pom.getBuild()),
                        pom.getProfiles().stream().flatMap(profile -> Stream.ofNullable(profile.getBuild())))
                .flatMap(build -> build.getPlugins().stream())
                .filter(plugin -> plugin.getArtifactId().matches("(?:flyway|liquibase)-maven-plugin"))
                .flatMap(plugin -> plugin.getDependencies().stream());
        return Stream.of(
                        pom.getDependencies().stream(),
                        pom.getProfiles().stream().flatMap(profile -> profile.getDependencies().stream()),
                        ofPlugins)
                .flatMap(Function.identity())
                .map(each -> new Library(each.getGroupId(), each.getArtifactId(), "test".equals(each.getScope())))
                .toList();
    }
}
