package dev.fencing.gradle;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.gradle.api.GradleException;
import org.gradle.api.Plugin;
import org.gradle.api.Project;
import org.gradle.api.tasks.TaskProvider;
import org.gradle.language.base.plugins.LifecycleBasePlugin;
import org.gradle.util.GradleVersion;

/** The plugin {@code dev.fencing}. It is applied to the root project, and its tasks cover the whole build. */
public final class FencingPlugin implements Plugin<Project> {

    private static final String OLDEST_GRADLE = "9.1";

    /** Creates the plugin. */
    public FencingPlugin() {}

    @Override
    public void apply(Project root) {
        requireSupported(root);
        Options options =
                new Options(root.getExtensions().create("fencing", FencingExtension.class), root.getProviders());
        Set<String> projects =
                root.getAllprojects().stream().map(Project::getBuildTreePath).collect(Collectors.toSet());
        Tasks tasks = new Tasks(
                root,
                options,
                root.getAllprojects().stream()
                        .map(project -> DescribeProject.register(project, projects))
                        .toList());

        TaskProvider<FencingTask> check =
                tasks.register("fencingCheck", "check", "Checks all projects for unfenced writes.", List.of("junit"));
        check.configure(FencingTask::skipIfUnchanged);
        tasks.register(
                "fencingSurvey",
                "survey",
                "Shows the jobs, the tables that they write, and which need a fence.",
                List.of());
        tasks.register(
                "fencingBaseline",
                "baseline",
                "Accepts the current findings, so that fencingCheck fails only on new ones.",
                List.of("prune"));
        tasks.register(
                "fencingMigration",
                "migration",
                "Writes the lease table and the guards as the next migration.",
                List.of("guardMode", "guardTables", "existingTables", "removeGuards", "tableGroup"));
        tasks.register(
                "fencingVerifyDatabase",
                "verify-database",
                "Checks a live database, and shows the mode and the records of its guards.",
                List.of("url", "user", "password", "tableGroup"));
        tasks.register(
                "fencingJobs",
                "jobs",
                "Lists, stops or pauses the jobs of a live database.",
                List.of(
                        "url",
                        "user",
                        "password",
                        "tableGroup",
                        "leaseTable",
                        "sharedCounter",
                        "action",
                        "job",
                        "reason",
                        "until",
                        "stop",
                        "after"));
        tasks.register(
                "fencingResetEpochs",
                "reset-epochs",
                "Moves all epochs forward after a restore, or only prints them.",
                List.of("url", "user", "password", "tableGroup", "leaseTable", "sharedCounter", "apply", "gap"));
        new Tasks(root, options, List.of())
                .register(
                        "fencingExplain",
                        "explain",
                        "Prints the page of the manual that -Pfencing.page names.",
                        List.of("page"));

        root.allprojects(project -> project.getPlugins()
                .withType(
                        LifecycleBasePlugin.class,
                        applied -> project.getTasks()
                                .named(LifecycleBasePlugin.CHECK_TASK_NAME, task -> task.dependsOn(check))));
        root.afterEvaluate(evaluated -> {
            if (options.javacChecks()) {
                JavacChecks.addTo(root, options.shared());
            }
        });
    }

    private static void requireSupported(Project project) {
        if (GradleVersion.current().compareTo(GradleVersion.version(OLDEST_GRADLE)) < 0) {
            throw new GradleException("Fencing needs Gradle " + OLDEST_GRADLE + " or later: upgrade Gradle.");
        }
        if (!project.equals(project.getRootProject())) {
            throw new GradleException("Fencing checks the whole build, but its plugin is applied to "
                    + project.getPath() + ". Apply it only in the build file of the root project, in "
                    + project.getRootDir() + ". Create that file if there is none.");
        }
    }

    /** Registers tasks that read these projects. */
    private record Tasks(Project root, Options options, List<TaskProvider<DescribeProject>> projects) {

        /** @param properties the options of this task alone */
        TaskProvider<FencingTask> register(String name, String command, String description, List<String> properties) {
            return root.getTasks().register(name, FencingTask.class, task -> {
                task.setGroup("fencing");
                task.setDescription(description);
                task.getCommand().set(command);
                task.getTitle().set(root.getName());
                task.getRoot().set(root.getProjectDir().getPath());
                task.getReports().set(root.getLayout().getBuildDirectory().dir("reports/fencing"));
                task.getOptions().set(root.provider(() -> options.with(properties)));
                for (TaskProvider<DescribeProject> project : projects) {
                    task.getProjects().from(project);
                    // Only a path makes Gradle read the project's build file if it configures projects on demand.
                    task.dependsOn(project.get().getPath());
                }
            });
        }
    }
}
