package dev.fencing.javac;

import com.google.errorprone.BugPattern.SeverityLevel;
import com.google.errorprone.VisitorState;
import com.sun.tools.javac.main.Arguments;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Severity;
import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * Tells how Error Prone will report a finding. It reads the plugin's arguments, because the methods for these options
 * differ between Error Prone's versions.
 */
record ConfiguredChecks(List<String> arguments, Map<String, SeverityLevel> levels) {

    private static final String EXCLUDED = "-XepExcludedPaths:";

    static ConfiguredChecks of(VisitorState state) {
        List<String> arguments = Arguments.instance(state.context).getPluginOpts().stream()
                .flatMap(List::stream)
                .toList();
        return new ConfiguredChecks(arguments, state.severityMap());
    }

    /** {@code usual} is the severity that the finding has unless an option sets that of its rule. */
    Severity severity(Finding finding, Severity usual) {
        String check = "-Xep:" + finding.rule().id() + ":";
        boolean isOn = true;
        // Only an option can make an error of a rule that has none of its own.
        boolean isRaised = finding.rule().defaultSeverity() != Severity.ERROR;
        for (String word : arguments) {
            if (word.startsWith(EXCLUDED)
                    && String.valueOf(URI.create(finding.path()).getPath())
                            .matches(word.substring(EXCLUDED.length()))) {
                return Severity.OFF;
            } else if (word.equals("-XepDisableAllChecks")) {
                isOn = false;
            } else if ((word + ":").startsWith(check)) {
                isOn = !word.endsWith(":OFF");
                isRaised |= word.endsWith(":ERROR");
            }
        }
        if (!isOn) {
            return Severity.OFF;
        } else if (levels.get(finding.rule().id()) != SeverityLevel.ERROR) {
            return Severity.WARNING;
        } else if (isRaised || usual == Severity.ERROR) {
            return Severity.ERROR;
        }
        // Error Prone applies this option only to the checks whose findings are all warnings.
        return arguments.contains("-XepDisableAllWarnings") ? Severity.OFF : Severity.WARNING;
    }
}
