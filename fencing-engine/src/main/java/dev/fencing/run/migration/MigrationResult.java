package dev.fencing.run.migration;

import dev.fencing.report.Printable;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What the goal {@code migration} has written, and what it tells the user.
 *
 * @param written the new files
 * @param messages what was done
 * @param warnings the undeclared tables that lose their guards, and those that keep them
 * @param steps what the user still has to do in the project
 * @param deployment how to deploy the migration while the application is running
 */
public record MigrationResult(
        List<Path> written, List<String> messages, List<String> warnings, List<String> steps, List<String> deployment) {

    /** Passes each line of the outcome to a log that has no levels. */
    public void print(Consumer<String> log) {
        print(log, line -> log.accept(warnings.contains(line) ? "warning: " + line : line));
    }

    /** Passes each line of the outcome to one of two logs. */
    public void print(Consumer<String> info, Consumer<String> warning) {
        messages.forEach(message -> info.accept(Printable.clean(message)));
        warnings.forEach(message -> warning.accept(Printable.clean(message)));
        if (steps.isEmpty() && deployment.isEmpty()) {
            if (warnings.isEmpty()) {
                info.accept("Nothing remains to be done.");
            }
            return;
        }
        warning.accept("What remains to be done:");
        Stream.concat(steps.stream(), deployment.stream())
                .flatMap(step -> ("- " + Printable.clean(step).replace("\n", "\n    ")).lines())
                .forEach(warning);
    }
}
