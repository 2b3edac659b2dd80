package dev.fencing.javac;

import dev.fencing.javac.CompilerNaming.SettingsFile;
import java.util.List;
import java.util.regex.Pattern;

/** Reads {@code spring.jpa.open-in-view} from the resources beside the compiler's output. */
final class CompilerOpenInView {

    private static final Pattern SETTING = Pattern.compile(
            "(?im)^[ \\t]*+(?:spring\\.)?(?:jpa\\.)?open[-_]?in[-_]?view[ \\t]*+[:=][ \\t\"']*+(?:\\$\\{[\\w.-]++:)?(\\w*+)");
    private static final Pattern NEXT_DOCUMENT = Pattern.compile("(?m)^[#!]?---");

    private CompilerOpenInView() {}

    /** Whether the common settings switch it off, and no profile switches it on. */
    static boolean isOff(List<SettingsFile> settings) {
        boolean isOff = false;
        for (SettingsFile file : settings) {
            if (SETTING.matcher(file.text())
                    .results()
                    .anyMatch(found -> !found.group(1).equalsIgnoreCase("false"))) {
                return false;
            }
            isOff |= file.name().startsWith("application.")
                    && NEXT_DOCUMENT
                            .splitAsStream(file.text())
                            .anyMatch(document -> !document.contains("on-profile")
                                    && SETTING.matcher(document).find());
        }
        return isOff;
    }
}
