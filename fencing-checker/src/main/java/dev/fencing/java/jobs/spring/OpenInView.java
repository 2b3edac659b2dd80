package dev.fencing.java.jobs.spring;

import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.SourceFile;
import java.util.function.Predicate;

/**
 * What a build knows about {@code spring.jpa.open-in-view}.
 *
 * @param isOff whether it is off in every profile of the applications that run a file
 */
public record OpenInView(Predicate<SourceFile> isOff) {

    /** Sets it for a program, before that is checked. The first call decides. */
    public void applyTo(ProgramIndex module) {
        module.shared(OpenInView.class, "", () -> this);
    }

    public static OpenInView of(ProgramIndex module) {
        return module.shared(OpenInView.class, "", () -> new OpenInView(file -> false));
    }
}
