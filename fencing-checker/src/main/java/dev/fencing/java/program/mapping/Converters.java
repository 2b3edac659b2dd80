package dev.fencing.java.program.mapping;

import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;

/** Recognises the converters that MapStruct generates. Such a converter returns only what it is given. */
public final class Converters {

    private Converters() {}

    public static boolean isConverter(ProgramIndex module, Known in) {
        return in.type().annotations().stream()
                .map(each -> module.qualified(each.type(), in))
                .anyMatch(type -> type.equals(ManagedEntities.MAPPER)
                        || in.file().imports().stream()
                                .anyMatch(each ->
                                        each.onDemand() && (each.name() + "." + type).equals(ManagedEntities.MAPPER)));
    }
}
