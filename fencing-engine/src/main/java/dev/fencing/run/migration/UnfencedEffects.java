package dev.fencing.run.migration;

import dev.fencing.run.check.read.Build;
import dev.fencing.run.check.read.Program;
import java.util.List;
import java.util.stream.Stream;

/** Tells the user which effects of the jobs a fence does not stop. */
final class UnfencedEffects {

    private UnfencedEffects() {}

    /** Returns the lines of the list; none if no job has such an effect. */
    static List<String> in(Build build) {
        List<String> effects = build.programs().stream()
                .filter(program -> !program.checked().isEmpty() && usesFencing(program))
                .flatMap(program -> program.sources().effects().stream())
                .distinct()
                .toList();
        return effects.isEmpty()
                ? List.of()
                : Stream.concat(
                                Stream.of("Fencing cannot fence these effects of your jobs. A stale worker can still"
                                        + " cause them, so make sure that a repeat does no harm, for example with an"
                                        + " idempotency key:"),
                                effects.stream().map(effect -> "- " + effect))
                        .toList();
    }

    private static boolean usesFencing(Program program) {
        return program.read().stream().anyMatch(module -> module.mentions("dev.fencing."));
    }
}
