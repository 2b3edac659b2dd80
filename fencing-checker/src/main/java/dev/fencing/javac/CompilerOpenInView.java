package dev.fencing.javac;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Reads {@code spring.jpa.open-in-view} from the resources beside the compiler's output. */
final class CompilerOpenInView {

    private static final Pattern SETTING = Pattern.compile(
            "(?im)^[ \\t]*+(?:spring\\.)?(?:jpa\\.)?open[-_]?in[-_]?view[ \\t]*+[:=][ \\t\"']*+(?:\\$\\{[\\w.-]++:)?(\\w*+)");
    private static final Pattern NEXT_DOCUMENT = Pattern.compile("(?m)^[#!]?---");

    private CompilerOpenInView() {}

    /** Whether the common settings switch it off, and no profile switches it on. */
    static boolean isOff(SearchPaths paths) throws IOException {
        boolean isOff = false;
        for (Path file : CompilerNaming.settings(paths)) {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            if (SETTING.matcher(text)
                    .results()
                    .anyMatch(found -> !found.group(1).equalsIgnoreCase("false"))) {
                return false;
            }
            isOff |= String.valueOf(file.getFileName()).startsWith("application.")
                    && NEXT_DOCUMENT
                            .splitAsStream(text)
                            .anyMatch(document -> !document.contains("on-profile")
                                    && SETTING.matcher(document).find());
        }
        return isOff;
    }
}
