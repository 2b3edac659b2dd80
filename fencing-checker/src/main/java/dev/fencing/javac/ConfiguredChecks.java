package dev.fencing.javac;

import com.google.errorprone.BugPattern.SeverityLevel;
import com.google.errorprone.VisitorState;
import com.sun.tools.javac.main.Arguments;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Severity;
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

    Severity severity(Finding finding) {
        String check = "-Xep:" + finding.rule().id() + ":";
        boolean isOn = true;
        for (String word : arguments) {
            if (word.startsWith(EXCLUDED)
                    && String.valueOf(URI.create(finding.path()).getPath())
                            .matches(word.substring(EXCLUDED.length()))) {
                return Severity.OFF;
            } else if (word.equals("-XepDisableAllChecks")) {
                isOn = false;
            } else if ((word + ":").startsWith(check)) {
                isOn = !word.endsWith(":OFF");
            }
        }
        if (!isOn) {
            return Severity.OFF;
        }
        return levels.get(finding.rule().id()) == SeverityLevel.ERROR ? Severity.ERROR : Severity.WARNING;
    }
}
