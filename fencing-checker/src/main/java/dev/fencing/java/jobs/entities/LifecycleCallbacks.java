package dev.fencing.java.jobs.entities;

import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.mapping.FencedEntities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.sql.tables.FencedTable;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the fenced tables that the callbacks and listeners of entities write by changing other entities. */
record LifecycleCallbacks(CallGraph graph, FencedEntities entities, EntityChanges changes) {

    /** Returns the tables for each event that has any. */
    Map<FencedEntities.Event, Set<FencedTable>> tables() {
        Map<FencedEntities.Event, Set<FencedTable>> found = new HashMap<>();
        for (Entity entity : entities.all()) {
            String name = entity.className();
            methods(name)
                    .forEach(method -> method.method().annotations().stream()
                            .map(annotation -> Names.simple(annotation.type()))
                            .filter(ManagedEntities::isWriteCallback)
                            .forEach(annotation -> written(entity, method)
                                    .forEach(table -> found.computeIfAbsent(
                                                    new FencedEntities.Event(
                                                            name, annotation.replaceFirst("Pre|Post", "")),
                                                    key -> new LinkedHashSet<>())
                                            .add(table))));
        }
        return found;
    }

    /** Returns the methods of an entity, of its superclasses and of their listeners. */
    Stream<Member> methods(String entity) {
        return methods(entity, ManagedEntities::isWriteCallback);
    }

    /** The same for the callbacks with certain annotations. */
    Stream<Member> methods(String entity, Predicate<String> annotations) {
        ProgramIndex module = graph.module();
        return graph.applicationTypes(entity)
                .flatMap(in -> Stream.concat(
                        Stream.of(in),
                        in.type().annotations().stream()
                                .filter(each -> each.is(ManagedEntities.LISTENERS))
                                .flatMap(each -> Attribute.constants(each, "value").stream())
                                .flatMap(listener -> graph.applicationTypes(module.qualified(listener, in)))))
                .flatMap(in -> in.type().methods().stream()
                        .filter(method -> Names.hasAnnotation(method.annotations(), annotations))
                        .flatMap(method -> graph.declared(in.type().qualifiedName(), method.name()).stream()));
    }

    /**
     * A change to an object that the callback loads is reported there, and one to the entity's own row adds nothing.
     */
    private Stream<FencedTable> written(Entity entity, Member callback) {
        return changes.in(callback).stream()
                .filter(site -> changes.isLeftToCallers(callback, site))
                .map(site -> site.origin().change())
                .flatMap(change -> change.depth() == ObjectChange.Depth.SELF
                        ? changes.affected(change).stream()
                                .filter(entity::equals)
                                .flatMap(same -> entities.changed(same, change.attribute()).stream())
                                .filter(table -> !entities.fenced(entity.rows()).contains(table))
                        : changes.affected(change).stream()
                                .flatMap(other -> entities.changed(other, change.attribute()).stream()));
    }
}
