package dev.fencing.java.jobs.entities;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds why Hibernate updates an entity that the application has only loaded. */
public record AlwaysDirty(OrmAnalysis orm) {

    /** Returns the reason, worded to follow "because". */
    public Optional<String> of(Entity entity) {
        return orm.entities().attributes(entity).stream()
                .filter(each -> !each.has("updatable", "false") && isConverted(each) && lacksEquals(each.target()))
                .map(each -> "the converted value of " + each.name() + " has no equals that compares its contents")
                .findFirst()
                .or(() -> new LifecycleCallbacks(orm.graph(), orm.entities(), orm.changes())
                        .methods(entity.className(), "PostLoad"::equals)
                        .filter(each -> orm.changes().in(each).stream()
                                .anyMatch(site -> orm.changes()
                                        .affected(site.origin().change())
                                        .contains(entity)))
                        .map(each -> "its callback " + each.method().name() + " changes it")
                        .findFirst());
    }

    /**
     * A class of the application that is neither an entity nor embedded is stored by a converter, which may apply
     * itself, or as JSON. Hibernate compares it with a copy, unless it is immutable or a custom type does the
     * comparison.
     */
    private boolean isConverted(Attribute attribute) {
        ProgramIndex module = orm.graph().module();
        Stream<String> converters = attribute.annotation("Convert").stream()
                .flatMap(each -> Attribute.constants(each, "converter").stream())
                .flatMap(name -> module.signature(attribute.owner()).map(in -> module.qualified(name, in)).stream());
        return !attribute.isAssociation()
                && orm.entities().of(attribute.target()).isEmpty()
                && !orm.entities().isEmbeddable(attribute.target())
                && Stream.of("Id", "EmbeddedId", "Embedded", "Type", "Immutable", "Mutability")
                        .allMatch(each -> attribute.annotation(each).isEmpty())
                && Stream.concat(converters, Stream.of(attribute.target()))
                        .flatMap(orm.graph()::applicationTypes)
                        .noneMatch(in -> Trees.hasAnnotation(in.type().annotations(), "Immutable"));
    }

    /** A generated {@code equals} is only as good as those of the fields. */
    private boolean lacksEquals(String type) {
        ProgramIndex module = orm.graph().module();
        Worklist<String> pending = Worklist.of(List.of(type));
        for (String next : pending) {
            Known in = module.type(next)
                    .filter(each -> !each.isEnum() && !each.isInterface() && !each.isAbstract())
                    .orElse(null);
            // Kotlin's reader leaves out the methods that a data class gets.
            if (in == null
                    || in.file().isKotlin()
                    || module.hierarchy(in).stream()
                            .flatMap(Known::methods)
                            .anyMatch(each -> each.method().name().equals("equals"))
                    || module.hasSupertype(next, Containers::isContainer)) {
                continue;
            } else if (!in.isRecord()
                    && module.hierarchy(in).stream()
                            .noneMatch(each -> Names.hasAnnotation(
                                    each.type().annotations(),
                                    Set.of("Data", "Value", "EqualsAndHashCode")::contains))) {
                return true;
            }
            in.fields()
                    .filter(field -> !field.isStatic())
                    .forEach(field -> pending.add(Attribute.of(module, field).target()));
        }
        return false;
    }
}
