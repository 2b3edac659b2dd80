package dev.fencing.javac;

import com.google.errorprone.bugpatterns.BugChecker;
import com.sun.source.util.JavacTask;
import com.sun.source.util.Plugin;
import dev.fencing.finding.Rule;
import dev.fencing.finding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/**
 * {@code -Xplugin:Fencing}: Error Prone with all of Fencing's checks and none of its own. It takes Error Prone's
 * options. javac instantiates every plugin that it finds, so this class must load without Error Prone.
 */
public final class FencingPlugin implements Plugin {

    @Override
    public String getName() {
        return "Fencing";
    }

    @Override
    public void init(JavacTask task, String... arguments) {
        Plugin errorProne = ServiceLoader.load(Plugin.class, loader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(plugin -> plugin.getName().equals("ErrorProne"))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "-Xplugin:Fencing needs com.google.errorprone:error_prone_core on the processor path."));
        errorProne.init(task, options(List.of(arguments)).toArray(String[]::new));
    }

    /** A check that is enabled by name ignores the options for all checks, so those are applied here. */
    private static List<String> options(List<String> given) {
        List<String> options = new ArrayList<>(List.of("-XepDisableAllChecks"));
        for (Rule rule : rules()) {
            boolean warns = rule.defaultSeverity() == Severity.WARNING
                    || given.contains(
                            rule.defaultSeverity() == Severity.ERROR
                                    ? "-XepAllErrorsAsWarnings"
                                    : "-XepAllDisabledChecksAsWarnings");
            if (warns ? !given.contains("-XepDisableAllWarnings") : rule.defaultSeverity() == Severity.ERROR) {
                // ":ERROR" would also raise the rule's warnings.
                options.add("-Xep:" + rule.id() + (warns ? ":WARN" : ""));
            }
        }
        options.addAll(given);
        return options;
    }

    private static List<Rule> rules() {
        return ServiceLoader.load(BugChecker.class, loader()).stream()
                .map(ServiceLoader.Provider::type)
                .filter(FencingCheck.class::isAssignableFrom)
                .map(check -> Rule.valueOf(check.getSimpleName()))
                .toList();
    }

    private static ClassLoader loader() {
        return FencingPlugin.class.getClassLoader();
    }
}
