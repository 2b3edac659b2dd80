package dev.fencing.maven;

import dev.fencing.report.SarifReport;
import dev.fencing.run.config.InputPaths;
import dev.fencing.run.config.ReportFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.project.MavenProject;
import org.jspecify.annotations.Nullable;

/**
 * The folders of a project.
 *
 * @param root the top project's folder, wherever Maven was started
 * @param folder the module's folder, or the working directory if there is no project
 * @param output the folder for reports
 * @param usualPlaces the default locations of migrations, scripts, mappers and Java sources
 * @param isAggregator whether it only lists modules, and so may have no input
 */
record ProjectLayout(Path root, Path folder, Path output, List<Path> usualPlaces, boolean isAggregator) {

    static final String SARIF = "fencing.sarif";
    static final String HTML = "index.html";

    static ProjectLayout of(MavenProject project, MavenSession session) {
        if (project.getFile() == null) {
            Path folder = Path.of(session.getExecutionRootDirectory())
                    .toAbsolutePath()
                    .normalize();
            return new ProjectLayout(folder, folder, folder.resolve("target/fencing"), List.of(), false);
        }
        Path folder = new ModulePom(project).folder();
        return new ProjectLayout(
                root(folder, project),
                folder,
                Path.of(project.getBuild().getDirectory()).resolve("fencing"),
                usualPlaces(project, folder),
                project.getPackaging().equals("pom"));
    }

    /** Returns the report files, given the options by parameter name and the default file names. */
    ReportFiles outputs(Function<String, Optional<String>> options, String sarif, String html) {
        Function<String, Optional<Path>> file =
                name -> options.apply(name).map(value -> InputPaths.resolved("fencing." + name, value, folder));
        return new ReportFiles(
                file.apply("sarif").orElse(output.resolve(sarif)),
                file.apply("html").orElse(output.resolve(html)),
                file.apply("junit"),
                new SarifReport.Options(
                        options.apply("sarifBaselined")
                                .map(Boolean::parseBoolean)
                                .orElse(false),
                        options.apply("sarifPathPrefix").orElse("")));
    }

    static String title(MavenProject project) {
        return project.getFile() == null ? "this folder" : project.getName();
    }

    /**
     * Returns the outermost folder that is reached through parent POMs, or through enclosing folders that each have a
     * POM.
     */
    private static Path root(Path folder, MavenProject project) {
        Path root = folder;
        for (@Nullable MavenProject at = project; at != null; at = at.getParent()) {
            if (at.getFile() != null && root.startsWith(new ModulePom(at).folder())) {
                root = new ModulePom(at).folder();
            }
        }
        for (Optional<Path> up = above(root); up.isPresent(); up = above(root)) {
            root = up.get();
        }
        return root;
    }

    private static Optional<Path> above(Path folder) {
        return Optional.ofNullable(folder.getParent()).filter(up -> Files.exists(up.resolve("pom.xml")));
    }

    private static List<Path> usualPlaces(MavenProject project, Path folder) {
        Set<Path> places = new LinkedHashSet<>();

        Path build = Path.of(project.getBuild().getDirectory());
        // Generated sources come from tools, or from sources that are read elsewhere.
        List.copyOf(project.getCompileSourceRoots()).stream()
                .map(source -> folder.resolve(source).normalize())
                .filter(source -> !source.startsWith(build))
                .forEach(places::add);
        places.addAll(new ModulePom(project).addedSourceRoots());
        places.addAll(PomInputs.defaultLocations(project.getModel()));
        return List.copyOf(places);
    }
}
