package dev.fencing.maven;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.maven.plugin.logging.Log;
import org.apache.maven.project.MavenProject;

/** Says what a run does not check, so that a green build is not taken for more than it is. */
final class Unchecked {

    private Unchecked() {}

    /**
     * @param selected the modules that Maven builds
     * @param runsCheck whether a module is checked when it is selected, or says that it is skipped
     * @param searched whether the modules that Maven has not loaded were looked for
     */
    static void print(
            List<MavenProject> modules,
            List<MavenProject> selected,
            Predicate<MavenProject> runsCheck,
            boolean searched,
            Log log) {
        String withoutPlugin = names(modules, runsCheck.negate());
        if (!withoutPlugin.isEmpty()) {
            log.warn("These modules are not checked, because their POMs do not run the plugin: " + withoutPlugin
                    + ". Declare it in the POM that they inherit from, or set the property fencing.skip in them.");
        }
        String leftOut = names(modules, runsCheck.and(each -> !selected.contains(each)));
        if (!leftOut.isEmpty()) {
            log.warn("This is a partial check. These modules are read, but not checked: " + leftOut
                    + ". Let CI check the whole build.");
        }
        List<String> inactive = NotLoaded.modules(modules);
        if (!inactive.isEmpty()) {
            log.warn("These modules are in inactive profiles, so their tables, jobs and writes are unknown: "
                    + String.join(", ", inactive)
                    + ". Activate the profiles, or set the property fencing.skip in these modules.");
        }
        if (!searched) {
            log.warn("fencing.searchModules is false, so the tables and callers in modules that Maven has not loaded"
                    + " are unknown. Let CI check the whole build.");
        }
    }

    private static String names(List<MavenProject> modules, Predicate<MavenProject> wanted) {
        return modules.stream()
                .filter(each -> !each.getPackaging().equals("pom"))
                .filter(wanted)
                .map(MavenProject::getArtifactId)
                .collect(Collectors.joining(", "));
    }
}
