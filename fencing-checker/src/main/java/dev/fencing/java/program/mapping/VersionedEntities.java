package dev.fencing.java.program.mapping;

import dev.fencing.java.libraries.EntityLocking;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import java.util.List;

/** Tells the entities whose updates fail if the row has changed since it was read. */
public record VersionedEntities(ProgramIndex module) {

    public boolean isVersioned(String type) {
        return module.withSupertypes(type).stream()
                .flatMap(each -> module.mappedType(each).stream())
                .anyMatch(in -> comparesColumns(in) || hasVersion(in));
    }

    private boolean hasVersion(Known in) {
        return in.fields()
                .map(field -> Attribute.of(module, field))
                .anyMatch(each -> each.annotation(EntityLocking.VERSION).isPresent());
    }

    private static boolean comparesColumns(Known in) {
        return in.type().annotations().stream()
                .filter(each -> each.is(EntityLocking.COMPARES_COLUMNS))
                .flatMap(each -> Attribute.constants(each, "type").stream())
                .anyMatch(List.of("ALL", "DIRTY")::contains);
    }
}
