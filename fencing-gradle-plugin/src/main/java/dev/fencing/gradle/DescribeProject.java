package dev.fencing.gradle;

import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gradle.api.DefaultTask;
import org.gradle.api.Project;
import org.gradle.api.artifacts.Configuration;
import org.gradle.api.artifacts.ResolvableDependencies;
import org.gradle.api.artifacts.component.ComponentIdentifier;
import org.gradle.api.artifacts.component.ModuleComponentIdentifier;
import org.gradle.api.artifacts.component.ProjectComponentIdentifier;
import org.gradle.api.artifacts.result.DependencyResult;
import org.gradle.api.artifacts.result.ResolvedComponentResult;
import org.gradle.api.artifacts.result.ResolvedDependencyResult;
import org.gradle.api.artifacts.result.UnresolvedDependencyResult;
import org.gradle.api.file.ConfigurableFileCollection;
import org.gradle.api.file.FileCollection;
import org.gradle.api.file.RegularFile;
import org.gradle.api.file.RegularFileProperty;
import org.gradle.api.file.SourceDirectorySet;
import org.gradle.api.provider.MapProperty;
import org.gradle.api.provider.Provider;
import org.gradle.api.provider.SetProperty;
import org.gradle.api.specs.Spec;
import org.gradle.api.tasks.Input;
import org.gradle.api.tasks.InputFiles;
import org.gradle.api.tasks.OutputFile;
import org.gradle.api.tasks.PathSensitive;
import org.gradle.api.tasks.PathSensitivity;
import org.gradle.api.tasks.SourceSet;
import org.gradle.api.tasks.SourceSetContainer;
import org.gradle.api.tasks.TaskAction;
import org.gradle.api.tasks.TaskProvider;
import org.gradle.api.tasks.compile.JavaCompile;
import org.gradle.jvm.toolchain.JavaInstallationMetadata;
import org.gradle.work.DisableCachingByDefault;

/**
 * Writes a project's folders and libraries to a file, with a line break between the entries of a list. Each project has
 * such a task, because Gradle lets only a project's own tasks resolve its dependencies. Not part of the API.
 */
@DisableCachingByDefault(because = "The description holds absolute paths.")
public abstract class DescribeProject extends DefaultTask {

    /** Returns the project's name, folders and compiler settings. */
    @Input
    public abstract MapProperty<String, String> getLayout();

    /** Returns the projects of this build on which it depends, directly or not. */
    @Input
    public abstract SetProperty<String> getUsed();

    /** Returns the libraries that cannot be found. */
    @Input
    public abstract SetProperty<String> getUnresolved();

    @InputFiles
    @PathSensitive(PathSensitivity.ABSOLUTE)
    public abstract ConfigurableFileCollection getLibraries();

    /** Returns H2's jar if the tests use it, because H2 then gets a migration too. */
    @InputFiles
    @PathSensitive(PathSensitivity.ABSOLUTE)
    public abstract ConfigurableFileCollection getTestLibraries();

    @OutputFile
    public abstract RegularFileProperty getFile();

    @TaskAction
    public void describe() throws IOException {
        Properties description = new Properties();
        description.putAll(getLayout().get());
        description.setProperty("used", String.join("\n", getUsed().get()));
        description.setProperty("unresolved", String.join("\n", getUnresolved().get()));
        description.setProperty("libraries", lines(getLibraries().getFiles()));
        description.setProperty("testLibraries", lines(getTestLibraries().getFiles()));
        try (Writer out = Files.newBufferedWriter(getFile().get().getAsFile().toPath())) {
            description.store(out, null);
        }
    }

    /** @param projects the paths of the build's projects, which are read from their sources and need not be built */
    static TaskProvider<DescribeProject> register(Project project, Set<String> projects) {
        TaskProvider<DescribeProject> described = project.getTasks()
                .register("fencingDescribe", DescribeProject.class, task -> {
                    task.getFile().set(file(project));
                    task.getLayout().put("name", project.getBuildTreePath());
                    task.getLayout().put("folder", project.getProjectDir().getPath());
                    task.getLayout()
                            .put(
                                    "output",
                                    project.getLayout()
                                            .getBuildDirectory()
                                            .map(folder -> folder.getAsFile().getPath()));
                });
        project.getPluginManager()
                .withPlugin("java", java -> described.configure(task -> task.addJava(project, projects)));
        return described;
    }

    /**
     * A project without a build file may only group other projects, and then nothing cleans or ignores its build
     * folder.
     */
    private static Provider<RegularFile> file(Project project) {
        return project.getBuildFile().exists()
                ? project.getLayout().getBuildDirectory().file("fencing/project.properties")
                : project.getRootProject()
                        .getLayout()
                        .getBuildDirectory()
                        .file("fencing/projects" + project.getPath().replace(':', '/') + "/project.properties");
    }

    void addJava(Project project, Set<String> projects) {
        SourceSetContainer sets = project.getExtensions().getByType(SourceSetContainer.class);
        SourceSet main = sets.getByName(SourceSet.MAIN_SOURCE_SET_NAME);
        TaskProvider<JavaCompile> compiler = project.getTasks().named(main.getCompileJavaTaskName(), JavaCompile.class);
        List<SourceSet> production = ProductionCode.in(project, sets);
        getLayout().putAll(project.provider(() -> layout(production, compiler.get())));
        List<SourceSet> withKotlin =
                production.stream().filter(DescribeProject::hasKotlin).toList();
        if (!withKotlin.isEmpty()) {
            // Kotlin is checked from its classes.
            withKotlin.forEach(set -> dependsOn(project.getTasks().named(set.getCompileTaskName("kotlin"))));
            getLayout()
                    .put(
                            "classes",
                            project.provider(() -> lines(
                                    production,
                                    set -> set.getOutput().getClassesDirs().getFiles())));
            getLayout()
                    .put(
                            "kotlinSources",
                            project.provider(() -> lines(
                                    withKotlin, set -> kotlin(set).orElseThrow().getSrcDirs())));
        }
        // The survey promises nothing, so it goes on without a library.
        List<String> requested = project.getGradle().getStartParameter().getTaskNames();
        boolean isLenient = !requested.isEmpty() && requested.stream().allMatch(name -> name.endsWith("fencingSurvey"));
        for (SourceSet set : production) {
            // Java need not be compiled, but a compilation may generate files in the source folders.
            mustRunAfter(project.getTasks().named(set.getClassesTaskName()));
            Spec<ComponentIdentifier> isLibrary =
                    set.equals(main) ? id -> !isOneOf(projects, id) : id -> id instanceof ModuleComponentIdentifier;
            for (String name :
                    List.of(set.getCompileClasspathConfigurationName(), set.getRuntimeClasspathConfigurationName())) {
                ResolvableDependencies classPath =
                        project.getConfigurations().getByName(name).getIncoming();
                FileCollection jars = classPath
                        .artifactView(view -> view.lenient(isLenient).componentFilter(isLibrary))
                        .getFiles();
                // Another source set often depends on the output of main. A plain list does not make Gradle compile
                // that.
                getLibraries().from(set.equals(main) ? jars : project.provider(jars::getFiles));
                Provider<ResolvedComponentResult> graph =
                        classPath.getResolutionResult().getRootComponent();
                getUsed().addAll(graph.map(root -> used(root, projects)));
                getUnresolved().addAll(graph.map(DescribeProject::unresolved));
            }
        }
        Configuration tests = project.getConfigurations()
                .getByName(sets.getByName(SourceSet.TEST_SOURCE_SET_NAME).getRuntimeClasspathConfigurationName());
        getTestLibraries()
                .from(tests.getIncoming()
                        .artifactView(view -> view.lenient(true)
                                .componentFilter(id -> id instanceof ModuleComponentIdentifier library
                                        && library.getModule().equals("h2")))
                        .getFiles());
    }

    private static Optional<SourceDirectorySet> kotlin(SourceSet set) {
        return set.getExtensions().findByName("kotlin") instanceof SourceDirectorySet sources
                ? Optional.of(sources)
                : Optional.empty();
    }

    private static boolean hasKotlin(SourceSet set) {
        return kotlin(set)
                .filter(sources ->
                        !sources.matching(files -> files.include("**/*.kt")).isEmpty())
                .isPresent();
    }

    private static Map<String, String> layout(List<SourceSet> sets, JavaCompile compiler) {
        JavaInstallationMetadata jdk = compiler.getJavaCompiler().get().getMetadata();
        String encoding = compiler.getOptions().getEncoding();
        return Map.of(
                "sources", lines(sets, set -> set.getJava().getSrcDirs()),
                "processed",
                        lines(
                                sets,
                                set -> set.getOutput().getGeneratedSourcesDirs().getFiles()),
                "resources", lines(sets, set -> set.getResources().getSrcDirs()),
                "encoding", encoding == null ? "" : encoding,
                "release",
                        compiler.getOptions()
                                .getRelease()
                                .map(String::valueOf)
                                .getOrElse(compiler.getSourceCompatibility().replaceFirst("^1\\.", "")),
                "jdkVersion", String.valueOf(jdk.getLanguageVersion().asInt()),
                "jdk", jdk.getInstallationPath().getAsFile().getPath());
    }

    private static boolean isOneOf(Set<String> projects, ComponentIdentifier id) {
        return id instanceof ProjectComponentIdentifier project && projects.contains(project.getBuildTreePath());
    }

    private static List<String> used(ResolvedComponentResult root, Set<String> projects) {
        return dependencies(root).stream()
                .flatMap(each -> each instanceof ResolvedDependencyResult found
                        ? Stream.of(found.getSelected().getId())
                        : Stream.empty())
                .filter(id -> !id.equals(root.getId()) && isOneOf(projects, id))
                .map(id -> ((ProjectComponentIdentifier) id).getBuildTreePath())
                .sorted()
                .toList();
    }

    private static List<String> unresolved(ResolvedComponentResult root) {
        return dependencies(root).stream()
                .filter(UnresolvedDependencyResult.class::isInstance)
                .map(each -> each.getRequested().getDisplayName())
                .toList();
    }

    private static List<DependencyResult> dependencies(ResolvedComponentResult root) {
        Set<ComponentIdentifier> seen = new HashSet<>(Set.of(root.getId()));
        List<DependencyResult> all = new ArrayList<>(root.getDependencies());
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i) instanceof ResolvedDependencyResult dependency
                    && seen.add(dependency.getSelected().getId())) {
                all.addAll(dependency.getSelected().getDependencies());
            }
        }
        return all;
    }

    private static String lines(List<SourceSet> sets, Function<SourceSet, Collection<File>> folders) {
        return lines(sets.stream()
                .flatMap(set -> folders.apply(set).stream())
                .distinct()
                .toList());
    }

    private static String lines(Collection<File> files) {
        return files.stream().map(File::getPath).collect(Collectors.joining("\n"));
    }
}
