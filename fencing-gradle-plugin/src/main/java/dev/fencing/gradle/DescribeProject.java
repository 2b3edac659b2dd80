package dev.fencing.gradle;

import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.gradle.api.DefaultTask;
import org.gradle.api.Project;
import org.gradle.api.artifacts.Configuration;
import org.gradle.api.artifacts.component.ComponentIdentifier;
import org.gradle.api.artifacts.component.ModuleComponentIdentifier;
import org.gradle.api.artifacts.component.ProjectComponentIdentifier;
import org.gradle.api.artifacts.result.DependencyResult;
import org.gradle.api.artifacts.result.ResolvedComponentResult;
import org.gradle.api.artifacts.result.ResolvedDependencyResult;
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
        getLayout().putAll(project.provider(() -> layout(main, compiler.get())));
        if (main.getExtensions().findByName("kotlin") instanceof SourceDirectorySet kotlin && hasKotlin(kotlin)) {
            // Kotlin is checked from its classes.
            dependsOn(project.getTasks().named("compileKotlin"));
            getLayout()
                    .put(
                            "classes",
                            project.provider(() ->
                                    lines(main.getOutput().getClassesDirs().getFiles())));
            getLayout().put("kotlinSources", project.provider(() -> lines(kotlin.getSrcDirs())));
        }
        // Java need not be compiled, but a compilation may generate files in the source folders.
        mustRunAfter(project.getTasks().named(main.getClassesTaskName()));
        for (String name :
                List.of(main.getCompileClasspathConfigurationName(), main.getRuntimeClasspathConfigurationName())) {
            Configuration classPath = project.getConfigurations().getByName(name);
            getLibraries().from(files(classPath, id -> !isOneOf(projects, id)));
            getUsed()
                    .addAll(classPath
                            .getIncoming()
                            .getResolutionResult()
                            .getRootComponent()
                            .map(root -> used(root, projects)));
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

    private static boolean hasKotlin(SourceDirectorySet sources) {
        return !sources.matching(files -> files.include("**/*.kt")).isEmpty();
    }

    private static Map<String, String> layout(SourceSet main, JavaCompile compiler) {
        JavaInstallationMetadata jdk = compiler.getJavaCompiler().get().getMetadata();
        String encoding = compiler.getOptions().getEncoding();
        return Map.of(
                "sources", lines(main.getJava().getSrcDirs()),
                "resources", lines(main.getResources().getSrcDirs()),
                "encoding", encoding == null ? "" : encoding,
                "release",
                        compiler.getOptions()
                                .getRelease()
                                .map(String::valueOf)
                                .getOrElse(compiler.getSourceCompatibility().replaceFirst("^1\\.", "")),
                "jdkVersion", String.valueOf(jdk.getLanguageVersion().asInt()),
                "jdk", jdk.getInstallationPath().getAsFile().getPath());
    }

    private static FileCollection files(Configuration classPath, Spec<ComponentIdentifier> wanted) {
        return classPath
                .getIncoming()
                .artifactView(view -> view.componentFilter(wanted))
                .getFiles();
    }

    private static boolean isOneOf(Set<String> projects, ComponentIdentifier id) {
        return id instanceof ProjectComponentIdentifier project && projects.contains(project.getBuildTreePath());
    }

    private static List<String> used(ResolvedComponentResult root, Set<String> projects) {
        Set<ComponentIdentifier> seen = new HashSet<>(Set.of(root.getId()));
        Deque<DependencyResult> rest = new ArrayDeque<>(root.getDependencies());
        while (!rest.isEmpty()) {
            if (rest.pop() instanceof ResolvedDependencyResult dependency
                    && seen.add(dependency.getSelected().getId())) {
                rest.addAll(dependency.getSelected().getDependencies());
            }
        }
        return seen.stream()
                .filter(id -> !id.equals(root.getId()) && isOneOf(projects, id))
                .map(id -> ((ProjectComponentIdentifier) id).getBuildTreePath())
                .sorted()
                .toList();
    }

    private static String lines(Collection<File> files) {
        return files.stream().map(File::getPath).collect(Collectors.joining("\n"));
    }
}
