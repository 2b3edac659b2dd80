package dev.fencing.gradle;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gradle.api.GradleException;
import org.gradle.api.Project;
import org.gradle.api.Task;
import org.gradle.api.artifacts.Configuration;
import org.gradle.api.artifacts.Dependency;
import org.gradle.api.artifacts.component.ModuleComponentIdentifier;
import org.gradle.api.artifacts.dsl.DependencyHandler;
import org.gradle.api.plugins.JavaPlugin;
import org.gradle.api.tasks.PathSensitivity;
import org.gradle.api.tasks.compile.CompileOptions;
import org.gradle.api.tasks.compile.JavaCompile;

/** Adds the javac checks to the main compilation of every Java project. */
final class JavacChecks {

    /** Error Prone uses these packages of javac. */
    private static final List<String> OPENS = Stream.of(
                    "api", "code", "comp", "file", "main", "model", "parser", "processing", "tree", "util")
            .map(name -> "--add-opens=jdk.compiler/com.sun.tools.javac." + name + "=ALL-UNNAMED")
            .toList();

    private static final Map<String, String> FLAGS =
            Map.of("tables", "Tables", "claimTables", "ClaimTables", "dialect", "Dialect");

    private JavacChecks() {}

    /** Call this when the root project has been evaluated. */
    static void addTo(Project root, Map<String, String> options) {
        File baseline = root.file(options.getOrDefault("baseline", "fencing-baseline.json"));
        String plugin = pluginArgument(options, root.getProjectDir(), baseline);
        root.allprojects(project -> {
            if (project.equals(root) || project.getState().getExecuted()) {
                addTo(project, plugin, baseline);
            } else {
                project.afterEvaluate(evaluated -> addTo(project, plugin, baseline));
            }
        });
    }

    /** Returns the argument that starts the checks with those options that javac has too. */
    static String pluginArgument(Map<String, String> options, File root, File baseline) {
        List<String> words = new ArrayList<>(List.of("-Xplugin:Fencing"));
        options.forEach((name, value) -> {
            if (FLAGS.containsKey(name)) {
                words.add("-XepOpt:Fencing:" + FLAGS.get(name) + "=" + withoutPadding(value));
            }
        });
        if (options.containsKey("baseline")) {
            words.addAll(List.of("-XepOpt:Fencing:Baseline=" + baseline, "-XepOpt:Fencing:Root=" + root));
        }
        if (options.containsKey("severities")) {
            // Some rules are not about Java.
            words.add("-XepIgnoreUnknownCheckNames");
            for (String severity : withoutPadding(options.get("severities")).split(",", -1)) {
                int level = severity.indexOf(':') + 1;
                words.add("-Xep:" + severity.substring(0, level)
                        + severity.substring(level).toUpperCase(Locale.ROOT).replace("WARNING", "WARN"));
            }
        }
        for (String word : words) {
            if (word.chars().anyMatch(Character::isWhitespace)) {
                throw new GradleException(
                        "javac cannot take the option '" + word
                                + "', because it contains a space. Remove that option from Fencing's, or turn off javacChecks.");
            }
        }
        return String.join(" ", words);
    }

    private static void addTo(Project project, String plugin, File baseline) {
        if (!project.getPluginManager().hasPlugin("java")) {
            return;
        }
        // That plugin starts Error Prone, which then runs every check on the processor path.
        boolean hasErrorProne = project.getPluginManager().hasPlugin("net.ltgt.errorprone");
        project.getTasks().named(JavaPlugin.COMPILE_JAVA_TASK_NAME, JavaCompile.class, task -> {
            task.getInputs()
                    .files(baseline)
                    .withPropertyName("fencingBaseline")
                    .withPathSensitivity(PathSensitivity.NONE);
            CompileOptions compiler = task.getOptions();
            compiler.setAnnotationProcessorPath(libraries(project, hasErrorProne)
                    .plus(Objects.requireNonNullElse(compiler.getAnnotationProcessorPath(), project.files())));
            // A new declaration also applies to the files that have not changed.
            compiler.setIncremental(false);
            if (!hasErrorProne) {
                compiler.setCompilerArgs(joined(
                        compiler.getCompilerArgs(),
                        List.of(
                                "-XDcompilePolicy=simple",
                                "-XDaddTypeAnnotationsToSymbol=true",
                                "--should-stop=ifError=FLOW",
                                plugin)));
                compiler.setFork(true);
                compiler.getForkOptions()
                        .setJvmArgs(joined(
                                Objects.requireNonNullElse(
                                        compiler.getForkOptions().getJvmArgs(), List.of()),
                                OPENS));
            }
        });
        project.getGradle().getTaskGraph().whenReady(graph -> {
            if (compilesKotlinForAnotherCommand(graph.getAllTasks())) {
                CompileOptions compiler = project.getTasks()
                        .named(JavaPlugin.COMPILE_JAVA_TASK_NAME, JavaCompile.class)
                        .get()
                        .getOptions();
                compiler.setCompilerArgs(compiler.getCompilerArgs().stream()
                        .filter(Predicate.not(plugin::equals))
                        .toList());
            }
        });
    }

    /**
     * Returns the checks and their libraries. No configuration of the build can extend a detached one, and the versions
     * that the build manages or locks do not apply to it.
     */
    private static Configuration libraries(Project project, boolean hasErrorProne) {
        DependencyHandler dependencies = project.getDependencies();
        Configuration libraries = project.getConfigurations()
                .detachedConfiguration(processors().stream()
                        .filter(library -> !hasErrorProne || library.startsWith("dev.fencing:"))
                        .map(dependencies::create)
                        .toArray(Dependency[]::new));
        Configuration own = project.getConfigurations().getByName(JavaPlugin.ANNOTATION_PROCESSOR_CONFIGURATION_NAME);
        // javac has one class loader for these and the build's processors, so a shared library needs the newer version.
        return libraries.withDependencies(declared -> own.getIncoming()
                .getResolutionResult()
                .allComponents(used -> {
                    if (used.getId() instanceof ModuleComponentIdentifier id) {
                        String module = id.getModuleIdentifier() + ":" + id.getVersion();
                        libraries
                                .getDependencyConstraints()
                                .add(dependencies.getConstraints().create(module));
                    }
                }));
    }

    /** Kotlin needs the classes of the Java code that it uses, and a finding there must not prevent the baseline. */
    private static boolean compilesKotlinForAnotherCommand(List<Task> tasks) {
        return tasks.stream().anyMatch(task -> task.getName().equals("compileKotlin"))
                && tasks.stream()
                        .anyMatch(task -> task instanceof FencingTask own
                                && !own.getCommand().get().equals("check"));
    }

    /** Returns a new list, because a build script may have assigned one that is immutable or shared. */
    private static List<String> joined(List<String> given, List<String> added) {
        List<String> all = new ArrayList<>(given);
        all.addAll(added);
        return all;
    }

    private static String withoutPadding(String list) {
        return list.strip().replaceAll("\\s*([,:])\\s*", "$1");
    }

    private static List<String> processors() {
        try (InputStream list = Objects.requireNonNull(JavacChecks.class.getResourceAsStream("javac-processors.txt"))) {
            return new String(list.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("The plugin's own archive cannot be read", e);
        }
    }
}
