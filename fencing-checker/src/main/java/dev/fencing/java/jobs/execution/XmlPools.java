package dev.fencing.java.jobs.execution;

import dev.fencing.java.program.resolve.ProgramIndex;
import java.util.Set;

/** The names of the pools that a build declares in Spring's XML files. Nothing else is known about those files. */
public record XmlPools(Set<String> names) {

    /** Sets it for a program, before that is checked. The first call decides. */
    public void applyTo(ProgramIndex module) {
        module.shared(XmlPools.class, "", () -> this);
    }

    public static XmlPools of(ProgramIndex module) {
        return module.shared(XmlPools.class, "", () -> new XmlPools(Set.of()));
    }
}
