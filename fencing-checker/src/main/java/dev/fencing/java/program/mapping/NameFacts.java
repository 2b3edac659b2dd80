package dev.fencing.java.program.mapping;

import dev.fencing.java.program.resolve.ProgramIndex;
import java.util.List;
import java.util.function.Predicate;

/**
 * What a build knows about the names of its tables, apart from its Java code.
 *
 * @param prefixes the table prefixes of MyBatis-Plus that may apply
 * @param isCreated whether the migrations create or rely on a table of a lower-case name
 */
public record NameFacts(List<String> prefixes, Predicate<String> isCreated) {

    /** Sets the facts of a program, before its entities are read. The first call decides. */
    public void applyTo(ProgramIndex module) {
        module.shared(NameFacts.class, "", () -> this);
    }

    public static NameFacts of(ProgramIndex module) {
        return module.shared(NameFacts.class, "", () -> new NameFacts(List.of(), name -> false));
    }
}
