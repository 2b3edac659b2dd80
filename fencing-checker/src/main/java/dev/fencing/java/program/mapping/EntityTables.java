package dev.fencing.java.program.mapping;

import dev.fencing.java.libraries.EntityMapping;
import dev.fencing.java.program.mapping.ClassMappings.Inheritance;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.sql.tables.EntityName;
import dev.fencing.sql.tables.Identifier;
import dev.fencing.sql.tables.MappedClass;
import dev.fencing.sql.tables.NamingStrategy;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which tables a class is mapped to, for the checks, the survey and the migration. It reads the mapping of the
 * class and of its superclasses, the build's settings, and the tables that the class declares.
 */
public final class EntityTables {

    private final ProgramIndex module;

    private final ClassMappings mappings;
    private final PrimaryNames primary;
    private final OwnTables own;
    private @Nullable List<Renamed> renamed;

    private EntityTables(ProgramIndex module) {
        this.module = module;
        this.mappings = new ClassMappings(module);
        this.primary = new PrimaryNames(mappings);
        this.own = new OwnTables(module, this);
    }

    public static EntityTables of(ProgramIndex module) {
        return module.shared(EntityTables.class, "", () -> new EntityTables(module));
    }

    /** Returns the primary and secondary tables, under every name that they may have. */
    List<TableName> rows(Known entity) {
        return Stream.concat(mappedRows(entity).stream(), own.of(entity))
                .distinct()
                .toList();
    }

    /** Returns the names under which an annotation may declare the primary table of an entity. */
    public Stream<TableName> primaryNames(Known entity) {
        return Stream.concat(
                Stream.concat(Stream.of(primary.provisional(entity)), primary.of(entity).possible().stream())
                        .map(Names::table),
                own.declaredBy(entity).stream());
    }

    public OwnTables own() {
        return own;
    }

    /** A table whose declared name is taken for the result of a naming strategy. */
    public record Renamed(TableName mapped, TableName declared) {}

    public List<Renamed> renamed() {
        if (renamed == null) {
            renamed = module.allTypes()
                    .filter(mappings::isMapped)
                    .flatMap(type ->
                            own
                                    .declaredBy(type)
                                    .map(name -> new Renamed(Names.table(primary.provisional(type)), name))
                                    .stream())
                    .toList();
        }
        return renamed;
    }

    /** The same as {@link #rows}, without the names that only a declaration gives. */
    List<TableName> mappedRows(Known entity) {
        List<TableName> tables = CustomNamingStrategy.of(module).appliedTo(asMapped(entity));
        EntityName name = primary.of(entity);
        if (name.kind() != EntityName.Kind.PREFIXED) {
            return tables;
        }
        NameFacts facts = NameFacts.of(module);
        List<String> prefixes = facts.prefixes().isEmpty() ? List.of("") : facts.prefixes();
        Stream<TableName> prefixed = prefixes.stream()
                .flatMap(prefix -> Stream.concat(
                        tables.stream().map(each -> new TableName(each.schema(), prefix + each.name())),
                        Stream.of(new TableName(
                                tables.get(0).schema(), prefix + name.table().lowerCase()))));
        // An option may declare the table without its prefix, unless that is the name of another table.
        return Stream.concat(
                        prefixed,
                        tables.stream()
                                .filter(each -> !prefixes.contains("")
                                        && !facts.isCreated().test(each.name())))
                .distinct()
                .toList();
    }

    /** Leaves out the names that lack a configured prefix, where the same name with it is among them. */
    public Stream<TableName> likely(List<TableName> tables) {
        List<String> prefixes = NameFacts.of(module).prefixes();
        return tables.stream()
                .filter(table -> prefixes.contains("")
                        || prefixes.stream()
                                .noneMatch(
                                        each -> tables.contains(new TableName(table.schema(), each + table.name()))));
    }

    private List<TableName> asMapped(Known entity) {
        List<Known> line =
                mappings.isMapped(entity) || mappings.inheritsTable(entity).isPresent()
                        ? mappings.line(entity)
                        : List.of();
        Inheritance inheritance = mappings.inheritance(line);
        Set<TableName> tables = new LinkedHashSet<>();
        for (Known each : line) {
            boolean itself = each.type().equals(entity.type());
            if (!itself && inheritance == Inheritance.TABLE_PER_CLASS) {
                continue;
            }
            List<TableName> named = module.mapped(each.type().qualifiedName())
                    .map(MappedClass::tables)
                    .filter(all -> !all.isEmpty())
                    .orElseGet(() -> named(each, each.type().annotations(), EntityMapping::isTable));
            boolean hasOwn = mappings.isEntity(each)
                    && (inheritance != Inheritance.SINGLE_TABLE || mappings.isTopmost(each, line));
            tables.addAll(named.isEmpty() && hasOwn ? byDefault(mappings.name(each)) : named);
            tables.addAll(named(each, each.type().annotations(), EntityMapping::isSecondaryTable));
            if (!mappings.isEntity(entity) && mappings.has(each, EntityMapping::isInheritedTable)) {
                break;
            }
        }
        return tables.isEmpty() ? byDefault(mappings.name(entity)) : List.copyOf(tables);
    }

    /** Returns the collection and join tables. */
    List<TableName> collections(Known entity) {
        Set<TableName> tables = new LinkedHashSet<>(ofChildren(entity));
        for (Known each : mappings.isMapped(entity) ? mappings.line(entity) : List.<Known>of()) {
            for (Field field : each.type().fields()) {
                tables.addAll(named(each, field.annotations(), EntityMapping::isCollectionTable));
            }
            for (Method method : each.type().methods()) {
                tables.addAll(named(each, method.annotations(), EntityMapping::isCollectionTable));
            }
        }
        return CustomNamingStrategy.of(module).appliedTo(List.copyOf(tables));
    }

    /**
     * Returns the tables of the objects in an aggregate of Spring Data JDBC, which rewrites them whenever it saves the
     * root.
     */
    private List<TableName> ofChildren(Known root) {
        boolean isAggregate = !mappings.isEntity(root) && mappings.hasAnywhere(root, EntityMapping::marksAggregate);
        Set<TableName> tables = new LinkedHashSet<>();
        Set<String> seen = new HashSet<>();
        for (Deque<Known> pending = new ArrayDeque<>(isAggregate ? List.of(root) : List.of()); !pending.isEmpty(); ) {
            for (KnownField field : mappings.fields(pending.pop()).toList()) {
                Attribute attribute = Attribute.of(module, field);
                module.mappedType(attribute.target())
                        .filter(child -> attribute.isPersistent()
                                && attribute.annotation("ReadOnlyProperty").isEmpty()
                                && !child.isEnum()
                                && seen.add(field.qualifiedName()))
                        .ifPresent(child -> {
                            pending.add(child);
                            if (attribute.annotations().stream()
                                    .noneMatch(each -> each.type().contains("Embedded"))) {
                                tables.addAll(asMapped(child));
                            }
                        });
            }
        }
        return List.copyOf(tables);
    }

    private List<TableName> named(Known in, List<Annotation> annotations, Predicate<String> kind) {
        List<TableName> tables = new ArrayList<>();
        for (Annotation annotation : annotations) {
            if (kind.test(mappings.type(in, annotation))) {
                Optional<String> schema = mappings.text(annotation, "schema", in);
                mappings.nameOrValue(annotation, in).ifPresent(name -> tables.addAll(underStrategies(schema, name)));
                annotation
                        .value("value")
                        .ifPresent(value -> tables.addAll(named(in, ClassMappings.contained(value), kind)));
            }
        }
        return tables;
    }

    /** Returns a name as it is written, and as naming strategies change it. */
    private static List<TableName> underStrategies(Optional<String> schema, String name) {
        return Stream.of(NamingStrategy.AS_WRITTEN, NamingStrategy.SNAKE_CASE_6, NamingStrategy.SNAKE_CASE_7)
                .filter(strategy -> strategy == NamingStrategy.AS_WRITTEN || !name.contains("."))
                .map(strategy -> schema.map(each -> strategy.apply(Identifier.parse(each)) + ".")
                                .orElse("")
                        + (strategy == NamingStrategy.AS_WRITTEN ? name : strategy.apply(Identifier.parse(name))))
                .flatMap(each -> TableName.parse(each).stream())
                .distinct()
                .toList();
    }

    /** Returns the default table names under the usual naming strategies. */
    private static List<TableName> byDefault(String name) {
        return Stream.concat(
                        Stream.of(TableName.of(name), TableName.of(Names.snakeCase(name))),
                        underStrategies(Optional.empty(), name).stream())
                .distinct()
                .toList();
    }
}
