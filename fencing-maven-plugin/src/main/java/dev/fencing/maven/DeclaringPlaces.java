package dev.fencing.maven;

import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.ExternalDeclarations;
import dev.fencing.run.config.ModuleLibraries;
import dev.fencing.sql.syntax.dialect.Drivers;
import dev.fencing.sql.tables.Declarations;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.project.DefaultDependencyResolutionRequest;
import org.apache.maven.project.DependencyResolutionException;
import org.apache.maven.project.DependencyResolutionResult;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.ProjectDependenciesResolver;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.graph.DependencyFilter;

/** Finds the table indexes that apply to a module: those of its libraries, and those that this run has compiled. */
record DeclaringPlaces(
        MavenProject project, MavenSession session, ProjectDependenciesResolver resolver, Reactor reactor) {

    /**
     * @param used the modules whose sources are read with the project's own
     * @param complete whether a library that cannot be resolved is an error
     */
    ExternalDeclarations beside(UsedModules used, boolean complete) {
        if (project.getFile() == null) {
            return ExternalDeclarations.none();
        }
        Set<String> modules = reactor.names();
        Set<Path> built = new LinkedHashSet<>();
        Set<Path> libraries = new LinkedHashSet<>();
        Set<String> unresolved = new LinkedHashSet<>();
        Set<String> drivers = new TreeSet<>();
        for (MavenProject module :
                Stream.concat(Stream.of(project), used.modules().stream()).toList()) {
            // A current index adds what generated sources declare. The compiler plugin sets the artifact's file.
            ModulePom pom = new ModulePom(module);
            if (module.getArtifact().getFile() != null && pom.compilesWithChecks() && pom.hasUnreadCode()) {
                built.add(pom.classes());
            }
            // Maven cannot follow the dependencies of a module that is neither selected nor installed.
            boolean own = module.equals(project);
            if (own || !session.getProjects().contains(module)) {
                DependencyResolutionResult result = complete ? dependencies(module) : resolve(module);
                unresolved.addAll(missing(result.getUnresolvedDependencies(), modules));
                if (own || used.inMainCode().contains(Reactor.name(module))) {
                    result.getDependencies().stream()
                            .filter(each -> own ? !each.getScope().equals("test") : isTransitive(each))
                            .map(Dependency::getArtifact)
                            .forEach(each -> Drivers.database(each.getGroupId(), each.getArtifactId())
                                    .ifPresent(drivers::add));
                }
                if (!result.getCollectionErrors().isEmpty()) {
                    // If one POM cannot be read, Maven resolves no jar at all.
                    unresolved.add("the dependencies of " + module.getArtifactId());
                }
                result.getResolvedDependencies().stream()
                        .filter(each -> own || isTransitive(each))
                        .map(Dependency::getArtifact)
                        .filter(each -> each.getPath() != null
                                && !modules.contains(each.getGroupId() + ":" + each.getArtifactId()))
                        .forEach(each -> libraries.add(each.getPath()));
            }
        }
        // The production driver may be in a profile that this build has not activated.
        project.getModel().getProfiles().stream()
                .flatMap(profile -> profile.getDependencies().stream())
                .filter(each -> !"test".equals(each.getScope()))
                .forEach(each -> Drivers.database(each.getGroupId(), each.getArtifactId())
                        .ifPresent(drivers::add));
        return new ExternalDeclarations(
                List.copyOf(built),
                List.copyOf(libraries),
                Declarations.none(),
                List.copyOf(unresolved),
                List.copyOf(drivers));
    }

    /** Whether the project lacks the runtime outside its tests, in the active profiles. */
    boolean lacksRuntime() {
        if (project.getFile() == null) {
            return false;
        }
        DependencyResolutionResult result = resolve(project);
        return result.getCollectionErrors().isEmpty()
                && !new ModuleLibraries(List.of(), libraries(result.getDependencies())).hasRuntime();
    }

    /** Returns the libraries on a module's class path. */
    List<ModuleLibraries.Library> libraries(MavenProject module) {
        return libraries(dependencies(module).getResolvedDependencies());
    }

    private static List<ModuleLibraries.Library> libraries(List<Dependency> dependencies) {
        return dependencies.stream()
                .map(each -> new ModuleLibraries.Library(
                        each.getArtifact().getGroupId(),
                        each.getArtifact().getArtifactId(),
                        each.getScope().equals("test")))
                .toList();
    }

    /** Returns those of the project's libraries that can be resolved. */
    List<Path> jars() {
        return project.getFile() == null
                ? List.of()
                : resolve(project).getResolvedDependencies().stream()
                        .flatMap(each -> Stream.ofNullable(each.getArtifact().getPath()))
                        .toList();
    }

    private static boolean isTransitive(Dependency dependency) {
        return !dependency.isOptional() && !Set.of("test", "provided").contains(dependency.getScope());
    }

    /** Modules of this build need no jar, because their sources are read. */
    private DependencyResolutionResult dependencies(MavenProject module) {
        DependencyResolutionResult result = resolve(module);
        unknown(result.getUnresolvedDependencies(), reactor.names()).ifPresent(sentence -> {
            throw new ConfigurationException(sentence);
        });
        return result;
    }

    /** Asks for no jar of this build. It may not be built yet, and Maven would look for it in remote repositories. */
    private DependencyResolutionResult resolve(MavenProject module) {
        Set<String> modules = reactor.names();
        DependencyFilter libraries = (node, parents) -> node.getArtifact() == null
                || !modules.contains(node.getArtifact().getGroupId() + ":"
                        + node.getArtifact().getArtifactId());
        // A module is described for the check of the build, and again in its turn. A plugin may have added dependencies
        // by then.
        Map<String, DependencyResolutionResult> resolved =
                SessionState.of(session, List.of("resolved", reactor), ConcurrentHashMap::new);
        String key = module.getId()
                + List.copyOf(module.getDependencies()).stream()
                        .map(each -> each.getManagementKey() + ":" + each.getVersion() + ":" + each.getScope())
                        .toList();
        DependencyResolutionResult known = resolved.get(key);
        if (known != null) {
            return known;
        }
        try {
            DependencyResolutionResult result = resolver.resolve(
                    new DefaultDependencyResolutionRequest(module, UnbuiltModules.knownTo(session, reactor))
                            .setResolutionFilter(libraries));
            resolved.put(key, result);
            return result;
        } catch (DependencyResolutionException e) {
            return e.getResult();
        }
    }

    private static List<String> missing(List<Dependency> unresolved, Set<String> modules) {
        return unresolved.stream()
                .filter(dependency -> !dependency.getScope().equals("test"))
                .map(Dependency::getArtifact)
                .map(artifact -> artifact.getGroupId() + ":" + artifact.getArtifactId())
                .filter(name -> !modules.contains(name))
                .distinct()
                .toList();
    }

    /**
     * Returns the error for unresolved dependencies, unless none of them can matter.
     *
     * @param modules the modules of this build, as {@code groupId:artifactId}
     */
    static Optional<String> unknown(List<Dependency> unresolved, Set<String> modules) {
        List<String> names = missing(unresolved, modules);
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Cannot resolve " + String.join(", ", names)
                                + ", which may declare tables: run mvn install there, or start Maven at the root of the build.");
    }
}
