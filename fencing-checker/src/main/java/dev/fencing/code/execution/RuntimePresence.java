package dev.fencing.code.execution;

import dev.fencing.code.library.Frameworks;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;

/** Whether the build knows that none of its modules has the runtime outside its tests. */
public record RuntimePresence(boolean isMissing) {

    /** Sets it for a program, before that is checked. The first call decides. */
    public void applyTo(ProgramIndex module) {
        module.shared(RuntimePresence.class, "", () -> this);
    }

    public static RuntimePresence of(ProgramIndex module) {
        return module.shared(RuntimePresence.class, "", () -> new RuntimePresence(false));
    }

    /** The job of a library gets the runtime from an application in another build. */
    public boolean isMissingFor(ProgramIndex module, Member job) {
        return isMissing
                && module.allTypes()
                        .filter(in -> module.runTogether(in, job.in()))
                        .flatMap(in -> in.type().annotations().stream())
                        .anyMatch(each -> Frameworks.startsBoot(Names.simple(each.type())));
    }
}
