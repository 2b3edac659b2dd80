package dev.fencing.java.program.mapping;

import dev.fencing.finding.Indirection;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.libraries.EntityLocking;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.MappedClass;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.context.IndirectWriteFinder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Determines which fenced tables JPA writes when an entity is changed, saved or deleted. */
public final class FencedEntities {

    /** How an entity maps the epoch column of its table. */
    public enum EpochMapping {
        ABSENT,
        SAFE,
        WRITABLE
    }

    /** An event of an entity, named like the end of its callbacks' annotations: Persist, Update or Remove. */
    public record Event(String entity, String name) {}

    private final Map<Event, Set<FencedTable>> callbacks;
    private final ProgramIndex module;
    private final Declarations declarations;
    private final Entities entities;
    private final XmlProperties xml;
    private final IndirectEntities indirect;
    private final Set<String> parts = new HashSet<>();
    private final Map<String, List<Attribute>> attributes = new HashMap<>();

    private final Map<String, List<Entity>> byType = new HashMap<>();
    private final Map<String, Boolean> writers = new HashMap<>();
    private final Map<String, List<KnownField>> stored = new LinkedHashMap<>();
    private int known;
    private int listed;
    private List<Entity> ofJpa = List.of();

    public FencedEntities(ProgramIndex module, Declarations declarations) {
        this(module, declarations, IndirectWriteFinder.NONE, Map.of());
    }

    /** {@code callbacks} holds the fenced tables that the lifecycle callbacks of each entity write. */
    public FencedEntities(
            ProgramIndex module,
            Declarations declarations,
            IndirectWriteFinder indirect,
            Map<Event, Set<FencedTable>> callbacks) {
        this.callbacks = callbacks;
        this.indirect = new IndirectEntities(this, indirect);
        this.module = module;
        this.declarations = declarations;
        this.entities = Entities.of(module);
        this.xml = XmlProperties.of(module);
    }

    /** Returns the JPA entities that an object of this type may be. */
    public List<Entity> of(String type) {
        // Entities of the class path are found one by one, so an earlier answer may be incomplete.
        if (known != entities.size()) {
            known = entities.size();
            byType.clear();
        }
        return byType.computeIfAbsent(type, this::find);
    }

    private List<Entity> find(String type) {
        if (type.isEmpty()
                || type.startsWith("java.")
                || (entities.of(type).isEmpty() && module.signature(type).isEmpty())) {
            return List.of();
        }
        return entities.below(type).stream()
                .filter(each -> isJpa(each) && module.isSubtype(each.className(), type))
                .toList();
    }

    /** Returns the names of the entities of a type whose changes may write a fenced table or a claim table. */
    public List<String> writing(String type) {
        return of(type).stream()
                .map(Entity::className)
                .filter(name -> writers.computeIfAbsent(
                        name, key -> entities.of(key).filter(this::writes).isPresent()))
                .toList();
    }

    /** Returns the fields whose change may write a fenced table: those of its entities, and of the values in them. */
    public List<KnownField> storedFields() {
        if (stored.isEmpty()) {
            Set<String> fields = new HashSet<>();
            for (Entity entity : all().stream().filter(this::writes).toList()) {
                Set<String> visited = new HashSet<>();
                for (Deque<String> pending = new ArrayDeque<>(List.of(entity.className())); !pending.isEmpty(); ) {
                    for (KnownField field : module.withSupertypes(pending.pop()).stream()
                            .filter(visited::add)
                            .flatMap(this::fields)
                            .toList()) {
                        Attribute attribute = Attribute.of(module, field);
                        if (attribute.isPersistent()
                                && (of(attribute.owner()).isEmpty()
                                        || !changed(entity, Optional.of(attribute))
                                                .isEmpty())) {
                            if (fields.add(field.qualifiedName())) {
                                stored.computeIfAbsent(attribute.owner(), key -> new ArrayList<>())
                                        .add(field);
                            }
                            if (of(attribute.target()).isEmpty()) {
                                pending.add(attribute.target());
                            }
                        }
                    }
                }
            }
        }
        return stored.values().stream().flatMap(List::stream).toList();
    }

    /** Whether a class declares one of the {@link #storedFields}. */
    public boolean isStored(String type) {
        return (!stored.isEmpty() || !storedFields().isEmpty()) && stored.containsKey(type);
    }

    private Stream<KnownField> fields(String type) {
        return module.signature(type).stream().flatMap(Known::fields);
    }

    private boolean writes(Entity entity) {
        return !fenced(entity.tables()).isEmpty()
                || !changed(entity, Optional.empty()).isEmpty()
                || declarations.claims().stream()
                        .anyMatch(claim -> entity.tables().stream().anyMatch(claim.name()::matches));
    }

    public List<Entity> all() {
        if (listed != entities.size()) {
            listed = entities.size();
            ofJpa = entities.all().stream().filter(FencedEntities::isJpa).toList();
        }
        return ofJpa;
    }

    /** Whether an entity stores a field that it inherits or declares. A mapping file may leave it out. */
    public boolean maps(Entity entity, Attribute attribute) {
        return xml.maps(entity, attribute);
    }

    public boolean isEmbeddable(String type) {
        return !type.isEmpty()
                && module.mappedType(type)
                        .filter(known -> has(known, "Embeddable"))
                        .isPresent();
    }

    /** Whether objects of a type may be stored within an entity, as an embeddable or a converted value. */
    public boolean isPart(String type) {
        if (parts.isEmpty()) {
            Worklist<String> pending =
                    Worklist.of(all().stream().map(Entity::className).toList());
            for (String next : pending) {
                module.withSupertypes(next).stream()
                        .filter(parts::add)
                        .flatMap(this::fields)
                        .forEach(
                                field -> pending.add(Attribute.of(module, field).target()));
            }
        }
        return parts.contains(type) || isEmbeddable(type);
    }

    /** Returns the entities that embed a type, directly or not. */
    public List<Entity> embedding(String type) {
        return all().stream()
                .filter(entity -> attributes(entity).stream()
                        .anyMatch(each -> each.target().equals(type)))
                .toList();
    }

    public List<FencedTable> fenced(List<TableName> tables) {
        return tables.stream()
                .flatMap(each -> declarations.fenced(each).stream())
                .distinct()
                .toList();
    }

    /**
     * Returns the tables that dirty checking writes after an attribute has changed; any attribute, if none is given.
     */
    public Set<FencedTable> changed(Entity entity, Optional<Attribute> changed) {
        return changed(entity, changed, () -> true);
    }

    /** The same, given whether the change may put an unsaved entity into the attribute. */
    public Set<FencedTable> changed(Entity entity, Optional<Attribute> changed, BooleanSupplier addsChild) {
        Set<FencedTable> tables = changedByJpa(entity, changed, addsChild);
        tables.addAll(indirect.changed(entity, changed, addsChild).keySet());
        return tables;
    }

    /** Returns how the database passes a change on to a table, unless JPA itself writes that. */
    public Optional<Indirection> indirection(
            Entity entity, Optional<Attribute> changed, BooleanSupplier addsChild, FencedTable table) {
        return Optional.ofNullable(indirect.changed(entity, changed, addsChild).get(table))
                .filter(any -> !changedByJpa(entity, changed, addsChild).contains(table));
    }

    public IndirectEntities indirect() {
        return indirect;
    }

    private Set<FencedTable> changedByJpa(Entity entity, Optional<Attribute> changed, BooleanSupplier addsChild) {
        Set<FencedTable> tables = new LinkedHashSet<>();
        if (changed.filter(attribute -> !xml.maps(entity, attribute)).isPresent()) {
            return tables;
        }
        if (changed.filter(Attribute::isInverse).isEmpty()) {
            tables.addAll(fenced(entity.rows()));
            // A custom update statement is checked where it is declared.
            if (has(entity.in(), "SQLUpdate")
                    || module.mapped(entity.className())
                            .flatMap(MappedClass::update)
                            .isPresent()) {
                tables.removeIf(FencedTable::hasEpochColumn);
            }
            tables.addAll(callbacks.getOrDefault(new Event(entity.className(), "Update"), Set.of()));
        }
        for (Attribute attribute : changed.map(List::of).orElseGet(() -> attributes(entity))) {
            tables.addAll(collectionTables(entity, attribute));
            Set<FencedTable> saved = cascaded(List.of(attribute), Cascade.SAVE);
            tables.addAll(
                    saved.isEmpty() || addsChild.getAsBoolean() ? saved : cascaded(List.of(attribute), Cascade.MERGE));
            if (attribute.has("orphanRemoval", "true")) {
                tables.addAll(cascaded(List.of(attribute), Cascade.DELETE));
            }
        }
        return tables;
    }

    /** Returns the tables of other entities, and the collection tables, that saving or deleting an entity writes. */
    public Set<FencedTable> cascaded(Entity entity, Cascade cascade) {
        Set<FencedTable> tables = cascaded(attributes(entity), cascade);
        attributes(entity).forEach(attribute -> tables.addAll(collectionTables(entity, attribute)));
        tables.addAll(cascade == Cascade.BULK_DELETE ? emptiedWith(entity) : ofCallbacks(entity, cascade));
        fenced(entity.tables()).forEach(tables::remove);
        return tables;
    }

    /** Returns the tables that the lifecycle callbacks of an entity write. */
    public List<FencedTable> ofCallbacks(Entity entity, Cascade cascade) {
        return cascade.events().stream()
                .flatMap(event -> callbacks.getOrDefault(new Event(entity.className(), event), Set.of()).stream())
                .toList();
    }

    /** Returns the tables that a JPQL DELETE of an entity writes. */
    public List<FencedTable> ofBulkDelete(Entity entity) {
        return Stream.of(fenced(entity.tables()), fenced(entities.ofSubclasses(entity)), emptiedWith(entity))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the collection and join tables that such a statement empties, whichever side owns them. */
    private List<FencedTable> emptiedWith(Entity entity) {
        List<FencedTable> tables = new ArrayList<>();
        for (Entity deleted : of(entity.className())) {
            for (Attribute attribute : attributes(deleted)) {
                tables.addAll(collectionTables(deleted, attribute));
                text(attribute, "ManyToMany", "mappedBy")
                        .ifPresent(owning -> of(attribute.target())
                                .forEach(owner -> attributes(owner).stream()
                                        .filter(each -> each.name().equals(owning))
                                        .forEach(each -> tables.addAll(collectionTables(owner, each)))));
            }
        }
        return tables;
    }

    /** Returns the attributes of an entity from which saving it cascades to a table. */
    public List<Attribute> cascading(Entity entity, FencedTable table) {
        return attributes(entity).stream()
                .filter(each -> cascaded(List.of(each), Cascade.SAVE).contains(table))
                .toList();
    }

    private Set<FencedTable> cascaded(List<Attribute> start, Cascade cascade) {
        Set<FencedTable> tables = new LinkedHashSet<>();
        Set<String> visited = new HashSet<>();
        for (Deque<Attribute> pending = new ArrayDeque<>(start); !pending.isEmpty(); ) {
            Attribute attribute = pending.pop();
            for (Entity target : of(attribute.target())) {
                if (attribute.cascades(cascade) && visited.add(target.className())) {
                    tables.addAll(fenced(target.tables()));
                    tables.addAll(ofCallbacks(target, cascade));
                    pending.addAll(attributes(target));
                } else if (attribute.ownsTargetColumn()) {
                    tables.addAll(fenced(target.rows()));
                }
            }
        }
        return tables;
    }

    private List<FencedTable> collectionTables(Entity entity, Attribute attribute) {
        if (!attribute.isCollection() || attribute.isInverse() || attribute.ownsTargetColumn()) {
            return List.of();
        }
        Optional<String> declared =
                text(attribute, "JoinTable", "name").or(() -> text(attribute, "CollectionTable", "name"));
        List<String> suffixes = new ArrayList<>(List.of(Names.snakeCase(attribute.name())));
        of(attribute.target()).forEach(target -> target.rows().forEach(table -> suffixes.add(table.name())));
        return fenced(declared.map(Stream::of)
                .orElseGet(() -> Stream.concat(
                                Stream.of(Names.snakeCase(entity.name())),
                                entity.rows().stream().map(TableName::name))
                        .flatMap(prefix -> suffixes.stream().map(suffix -> prefix + "_" + suffix)))
                .map(Names::table)
                .toList());
    }

    /** Applies the test of the runtime's {@code LockedLoad} to the annotations. */
    public EpochMapping epochMapping(Entity entity, FencedTable table) {
        List<Attribute> mapped =
                attributes(entity).stream().filter(each -> isEpoch(each, table)).toList();
        boolean safe = module.mapped(entity.className()).isEmpty()
                && mapped.stream()
                        .allMatch(each -> each.has("insertable", "false")
                                && (each.has("updatable", "false")
                                        || text(each, "ColumnTransformer", "write")
                                                .map(FencedEntities::normalized)
                                                .equals(Optional.of("greatest(" + table.epochColumn() + ",?)"))));
        // An override or a getter may map the column under a name that no field shows.
        boolean hidden = mapped.isEmpty()
                && (!entities.attribute(entity, table.epochColumn()).equals(Entities.camelCase(table.epochColumn()))
                        || Stream.concat(
                                        entity.in().type().annotations().stream(),
                                        attributes(entity).stream().flatMap(each -> each.annotations().stream()))
                                .anyMatch(each -> each.type().contains("AttributeOverride")));
        return !safe || hidden ? EpochMapping.WRITABLE : mapped.isEmpty() ? EpochMapping.ABSENT : EpochMapping.SAFE;
    }

    /** Whether Hibernate writes only the changed columns. A subclass does not inherit that in every version. */
    public static boolean updatesDynamically(Entity entity) {
        return entity.in().type().annotations().stream()
                .anyMatch(each ->
                        each.is("DynamicUpdate") && List.of("true").containsAll(Attribute.constants(each, "value")));
    }

    /** Whether an entity has the mapping that {@code LockedLoad} is meant for, with which jobs may change it. */
    public boolean isForLockedLoad(Entity entity, FencedTable table) {
        return table.comparison() == FencedTable.Comparison.REENTRANT
                && epochMapping(entity, table) == EpochMapping.SAFE;
    }

    /** Whether Spring Data inserts a new object, rather than merging it into the row with its id. */
    public boolean isInsertedWhenNew(Entity entity) {
        return nullVersion(entity).isPresent()
                || attributes(entity).stream()
                        .anyMatch(each -> each.annotation("GeneratedValue").isPresent());
    }

    /** Returns the version by which Spring Data tells a new object, if that starts as {@code null}. */
    public Optional<KnownField> nullVersion(Entity entity) {
        return version(entity)
                .filter(each -> each.target().contains("."))
                .flatMap(each -> module.fieldSignature(each.owner(), each.name()))
                .filter(each -> each.field().initializer().stream().allMatch(value -> Trees.isLiteral(value, "null")));
    }

    /** Returns the fields that are annotated as the key, or else the one with the usual name. */
    public List<KnownField> keyFields(Entity entity) {
        List<KnownField> all = module.withSupertypes(entity.className()).stream()
                .flatMap(this::fields)
                .toList();
        List<KnownField> annotated = all.stream()
                .filter(field -> ManagedEntities.KEYS.stream()
                        .anyMatch(key ->
                                Attribute.of(module, field).annotation(key).isPresent()))
                .toList();
        return annotated.isEmpty()
                ? all.stream()
                        .filter(field -> field.field().name().equals("id"))
                        .toList()
                : annotated;
    }

    /**
     * Returns the entity classes of a type, and those to which some of their associations lead in any number of steps.
     */
    public Set<String> reached(String type, Predicate<Attribute> follows) {
        return Worklist.closure(
                of(type).stream().map(Entity::className).toList(),
                name -> entities.of(name).stream()
                        .flatMap(each -> attributes(each).stream())
                        .filter(follows)
                        .flatMap(each -> of(each.target()).stream())
                        .map(Entity::className));
    }

    /** Returns the attribute with {@code @Version}. */
    public Optional<Attribute> version(Entity entity) {
        return attributes(entity).stream()
                .filter(each -> each.annotation(EntityLocking.VERSION).isPresent())
                .findFirst();
    }

    /** Whether an attribute maps the epoch or sequence column. */
    public boolean isEpoch(Attribute attribute, FencedTable table) {
        String column = text(attribute, "Column", "name").orElse(attribute.name());
        return Stream.of(column, Names.snakeCase(column))
                .map(FencedEntities::normalized)
                .anyMatch(each -> each.equals(table.epochColumn())
                        || table.sequenceColumn().equals(Optional.of(each)));
    }

    /** Returns the persistent attributes, including inherited and embedded ones. */
    public List<Attribute> attributes(Entity entity) {
        return attributes.computeIfAbsent(entity.className(), key -> {
            List<Attribute> all = new ArrayList<>();
            Set<String> visited = new HashSet<>();
            for (Deque<String> pending = new ArrayDeque<>(List.of(key)); !pending.isEmpty(); ) {
                module.withSupertypes(pending.pop()).stream()
                        .filter(visited::add)
                        .flatMap(type -> module.mappedType(type).stream())
                        .flatMap(Known::fields)
                        .map(field -> Attribute.of(module, field))
                        .filter(Attribute::isPersistent)
                        .forEach(attribute -> {
                            all.add(attribute);
                            if (isEmbeddable(attribute.target())) {
                                pending.add(attribute.target());
                            }
                        });
            }
            return all;
        });
    }

    private Optional<String> text(Attribute attribute, String annotation, String element) {
        return attribute
                .annotation(annotation)
                .flatMap(found -> module.signature(attribute.owner())
                        .flatMap(in -> new ClassMappings(module).text(found, element, in)));
    }

    private static String normalized(String sql) {
        return sql.replaceAll("[\\s\"`]", "").toLowerCase(Locale.ROOT);
    }

    private static boolean isJpa(Entity entity) {
        return entity.tracked() || has(entity.in(), "Entity");
    }

    private static boolean has(Known known, String annotation) {
        return Trees.hasAnnotation(known.type().annotations(), annotation);
    }
}
