package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.Frameworks;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import java.util.Optional;
import java.util.function.Function;

/**
 * What the build knows about the applications that lack the runtime.
 *
 * @param lacking for the path of a source, returns the name of such an application that contains it
 */
public record RuntimePresence(Function<String, Optional<String>> lacking) {

    /** Sets it for a program, before that is checked. The first call decides. */
    public void applyTo(ProgramIndex module) {
        module.shared(RuntimePresence.class, "", () -> this);
    }

    public static RuntimePresence of(ProgramIndex module) {
        return module.shared(RuntimePresence.class, "", () -> new RuntimePresence(path -> Optional.empty()));
    }

    /** Whether a program is a Spring Boot application. A library gets the runtime from one in another build. */
    public static boolean isApplication(ProgramIndex module) {
        return module.allTypes()
                .flatMap(in -> in.type().annotations().stream())
                .anyMatch(each -> Frameworks.startsBoot(Names.simple(each.type())));
    }

    /** Returns the name of an application in which a job would take no lease. */
    public Optional<String> missingFor(Member job) {
        return lacking.apply(job.in().file().path());
    }
}
