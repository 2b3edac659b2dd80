package dev.fencing.java.jobs.paths;

import dev.fencing.java.program.resolve.ProgramIndex;
import java.util.Set;

/**
 * What a build knows about the settings of dynamic-datasource.
 *
 * @param primary the names that the primary pool may have; none if those settings are out of view
 */
public record DynamicPools(Set<String> primary) {

    /** Sets it for a program, before that is checked. The first call decides. */
    public void applyTo(ProgramIndex module) {
        module.shared(DynamicPools.class, "", () -> this);
    }

    public static DynamicPools of(ProgramIndex module) {
        return module.shared(DynamicPools.class, "", () -> new DynamicPools(Set.of()));
    }
}
