package dev.fencing.java.program.mapping;

import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.sql.tables.EntityName;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds, among the tables that a class declares by name, the one that holds its own rows under a name that its mapping
 * does not show, as with {@code @FencedTable("t_wallet")} under a naming strategy of the team's own.
 */
public final class OwnTables {

    /** A plural has at most this many more letters. */
    private static final int PLURAL = 2;

    private final ProgramIndex module;
    private final ClassMappings mappings;
    private final EntityTables tables;
    private final Predicate<String> isCreated;
    private @Nullable Set<String> mapped;
    private @Nullable Map<String, List<TableName>> byMappedName;

    OwnTables(ProgramIndex module, EntityTables tables) {
        this.module = module;
        this.mappings = new ClassMappings(module);
        this.tables = tables;
        this.isCreated = NameFacts.of(module).isCreated();
    }

    /** Returns the names that a class, its superclasses or another entity of the same table declare for that table. */
    Stream<TableName> of(Known entity) {
        if (byMappedName == null) {
            Map<String, List<TableName>> found = new HashMap<>();
            module.allTypes()
                    .filter(mappings::isMapped)
                    .forEach(each -> declaredBy(each)
                            .ifPresent(name -> found.computeIfAbsent(mappedName(each), key -> new ArrayList<>())
                                    .add(name)));
            byMappedName = found;
        }
        Set<String> rows = names(tables.mappedRows(entity));
        Map<String, List<TableName>> ofOthers = byMappedName;
        return Stream.concat(
                mappings.line(entity).stream()
                        .filter(each -> rows.contains(mappedName(each)))
                        .flatMap(each -> declaredBy(each).stream()),
                rows.stream().flatMap(name -> ofOthers.getOrDefault(name, List.of()).stream()));
    }

    /** Returns the declared tables of a class, if one of them may be its own and nothing tells which. */
    public List<TableName> doubtful(Known type) {
        return declaredBy(type).isPresent() ? List.of() : candidates(type);
    }

    /** Returns the declared tables of a class, if none is its own and nothing explains them. */
    public List<TableName> misnamed(Known type) {
        if (hasCreatedTable(type)) {
            // The migrations rule out a naming strategy. A second table that they create may be meant.
            return unmapped(type).stream()
                    .filter(each -> !isCreated.test(each.name()))
                    .toList();
        }
        List<TableName> doubtful = doubtful(type);
        String own = mappedName(type);
        boolean mayHaveAffix = doubtful.stream()
                .anyMatch(each -> each.name().endsWith(own) || each.name().startsWith(own + "_"));
        return mayHaveAffix ? List.of() : doubtful;
    }

    /** A naming strategy derives the name from the mapped one. For any other name, only the migrations can tell. */
    Optional<TableName> declaredBy(Known type) {
        List<TableName> candidates = candidates(type);
        List<TableName> derived = candidates.stream()
                .filter(each -> !hasExplicitName(type) || isCreated.test(each.name()))
                .filter(each ->
                        isDerived(each.name().replace("_", ""), mappedName(type).replace("_", "")))
                .toList();
        if (derived.size() == 1) {
            return Optional.of(derived.get(0));
        }
        return candidates.stream().findFirst().filter(only -> candidates.size() == 1 && isCreated.test(only.name()));
    }

    /** Beside {@code @Table(name = "invoice")}, the name {@code archived_invoice} alone shows no naming strategy. */
    private boolean hasExplicitName(Known type) {
        PrimaryNames names = new PrimaryNames(mappings);
        EntityName name = names.of(type);
        return name.kind() == EntityName.Kind.JPA && !names.isClassName(type, name);
    }

    private static boolean isDerived(String declared, String mapped) {
        int at = declared.lastIndexOf(mapped);
        return at >= 0 && declared.length() - at - mapped.length() <= PLURAL;
    }

    /** Returns the declared tables that no mapping explains, unless the table of the class is known to be another. */
    private List<TableName> candidates(Known type) {
        List<TableName> unmapped = unmapped(type);
        return unmapped.isEmpty() || hasCreatedTable(type) ? List.of() : unmapped;
    }

    private boolean hasCreatedTable(Known type) {
        return names(tables.mappedRows(type)).stream().anyMatch(isCreated);
    }

    private List<TableName> unmapped(Known type) {
        List<Optional<TableName>> declared = mappings.declarations(type.type().annotations(), type)
                .map(each -> mappings.text(each, "value", type).flatMap(TableName::parse))
                .toList();
        if (declared.isEmpty() || declared.contains(Optional.empty()) || mappings.isAbstract(type)) {
            return List.of();
        }
        List<TableName> named = declared.stream().flatMap(Optional::stream).toList();
        Set<String> rows = names(tables.mappedRows(type));
        if (!Collections.disjoint(names(named), rows)) {
            return List.of();
        }
        Set<String> collections = names(tables.collections(type));
        return named.stream()
                .filter(each -> !collections.contains(each.name()) && !mapped().contains(each.name()))
                .toList();
    }

    private Set<String> mapped() {
        if (mapped == null) {
            mapped = names(module.allTypes()
                    .filter(mappings::isMapped)
                    .flatMap(each -> Stream.concat(tables.mappedRows(each).stream(), tables.collections(each).stream()))
                    .toList());
        }
        return mapped;
    }

    private String mappedName(Known type) {
        return new PrimaryNames(mappings).of(type).table().lowerCase();
    }

    private static Set<String> names(List<TableName> tables) {
        return tables.stream().map(TableName::name).collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
