package dev.fencing.gradle;

import java.io.File;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.gradle.api.Project;
import org.gradle.api.file.FileCollection;
import org.gradle.api.plugins.JavaPlugin;
import org.gradle.api.tasks.SourceSet;
import org.gradle.api.tasks.SourceSetContainer;
import org.gradle.api.tasks.testing.Test;

/** Tells a project's production code from its tests and benchmarks. */
final class ProductionCode {

    /** No task of the type {@code Test} runs fixtures or benchmarks. Spring generates {@code aot} from the rest. */
    private static final Pattern OTHER_NAME =
            Pattern.compile("(?:test|.*Test)s?(?:[A-Z\\d_-].*)?|.*[_-]tests?|jmh|gatling|benchmarks?|aot");

    private ProductionCode() {}

    /** Returns {@code main}, and each other source set that is not named, configured or run as a test. */
    static List<SourceSet> in(Project project, SourceSetContainer sets) {
        return sets.stream()
                .filter(set -> SourceSet.isMain(set)
                        || !(OTHER_NAME.matcher(set.getName()).matches()
                                || usesTestLibraries(project, set)
                                || isRunAsTest(project, set)))
                .toList();
    }

    private static boolean usesTestLibraries(Project project, SourceSet set) {
        return project.getConfigurations().getByName(set.getCompileClasspathConfigurationName()).getHierarchy().stream()
                .anyMatch(each -> each.getName().equals(JavaPlugin.TEST_IMPLEMENTATION_CONFIGURATION_NAME));
    }

    private static boolean isRunAsTest(Project project, SourceSet set) {
        Set<File> tests = new HashSet<>();
        for (Test task : List.copyOf(project.getTasks().withType(Test.class))) {
            FileCollection folders = task.getTestClassesDirs();
            if (folders != null) {
                tests.addAll(folders.getFiles());
            }
        }
        return !Collections.disjoint(tests, set.getOutput().getClassesDirs().getFiles());
    }
}
