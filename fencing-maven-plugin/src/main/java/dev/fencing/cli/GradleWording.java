package dev.fencing.cli;

import java.util.Locale;
import java.util.regex.Pattern;

/** Rewrites the Maven commands that messages and pages recommend as those of the Gradle plugin. */
final class GradleWording {

    private static final Pattern GOAL = Pattern.compile("\\b(mvn )?fencing:(check|baseline|migration|explain)\\b");

    private GradleWording() {}

    static String of(String text) {
        // The migration contains the guards, so Gradle has no task for them alone.
        String tasks = text.replace("that fencing:guards generates", "that fencing:migration generates")
                .replace("mvn fencing:verify-database", "gradle fencingVerifyDatabase");
        return GOAL.matcher(tasks)
                .replaceAll(goal -> (goal.group(1) == null ? "" : "gradle ") + "fencing"
                        + goal.group(2).substring(0, 1).toUpperCase(Locale.ROOT)
                        + goal.group(2).substring(1))
                .replace("fencingExplain -Dpage=", "fencingExplain -Pfencing.page=")
                .replace("-Dfencing.", "-Pfencing.");
    }
}
