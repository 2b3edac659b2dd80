package dev.fencing.java.program.mapping;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.MappedClass;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides which fields of a class an {@code hbm.xml} file stores. Unlike annotations, it maps only what it lists. */
final class XmlProperties {
    private final ProgramIndex module;
    private final Map<String, Optional<Set<String>>> fields = new HashMap<>();

    private XmlProperties(ProgramIndex module) {
        this.module = module;
    }

    static XmlProperties of(ProgramIndex module) {
        return module.shared(XmlProperties.class, "", () -> new XmlProperties(module));
    }

    /** Whether a field may be stored. That of a component always is. */
    boolean maps(Entity entity, Attribute attribute) {
        String type = entity.className();
        return !module.isSubtype(type, attribute.owner())
                || fields.computeIfAbsent(type, this::stored)
                        .map(names -> names.contains(attribute.name()))
                        .orElse(true);
    }

    /** Returns the listed properties, and the fields that their getters may read, unless the list is not known. */
    private Optional<Set<String>> stored(String type) {
        List<String> hierarchy = module.withSupertypes(type);
        List<MappedClass> mappings =
                hierarchy.stream().flatMap(each -> module.mapped(each).stream()).toList();
        if (module.mapped(type).isEmpty()
                || mappings.stream().anyMatch(each -> each.properties().isEmpty())) {
            return Optional.empty();
        }
        Set<String> names = new HashSet<>();
        Worklist<String> pending = Worklist.of(List.of());
        mappings.forEach(each -> each.properties().orElseThrow().forEach(pending::add));
        for (String name : pending) {
            if (names.add(name)) {
                // The accessors that Lombok generates for isOpen are those of the property open.
                names.add("is" + Names.capitalize(name));
                hierarchy.stream()
                        .flatMap(each -> getters(each, name))
                        .flatMap(getter -> Trees.find(getter.body().orElseThrow(), Expression.class))
                        .map(each ->
                                each instanceof Expression.Call call ? Names.property(call.name()) : Trees.nameOf(each))
                        .filter(each -> !each.isEmpty())
                        .forEach(pending::add);
            }
        }
        return Optional.of(names);
    }

    private Stream<Method> getters(String type, String property) {
        return module.signature(type).stream()
                .flatMap(in -> in.type().methods().stream())
                .filter(method -> Names.property(method.name()).equalsIgnoreCase(property) && !method.isVoid())
                .flatMap(method -> module.type(type).isPresent()
                        ? Stream.of(method)
                        : module.classPath().code(type, method.name()).stream())
                .filter(method -> method.body().isPresent());
    }
}
