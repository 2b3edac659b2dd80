package dev.fencing.java.program.mapping;

import dev.fencing.java.libraries.EntityMapping;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.sql.tables.MappedClass;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The classes of a module that are mapped to tables, and the tables that they are mapped to. */
public final class Entities {

    /**
     * A class that is mapped to tables.
     *
     * @param name its name in queries
     * @param rows the tables that hold its attributes; more than one where the mapping leaves it open
     * @param collections the tables that its collections are kept in
     * @param tracked whether dirty checking applies to it
     */
    public record Entity(Known in, String name, List<TableName> rows, List<TableName> collections, boolean tracked) {
        public Entity {
            rows = List.copyOf(rows);
            collections = List.copyOf(collections);
        }

        /** Returns the tables that a change to an instance may write. */
        public List<TableName> tables() {
            return Stream.concat(rows.stream(), collections.stream()).distinct().toList();
        }

        public String className() {
            return in.type().qualifiedName();
        }
    }

    private static final int DEEPEST = 3;
    private static final Pattern CLASS_NAME = Pattern.compile("(?<![\\w.@])\\p{Lu}\\w*+");

    private final ProgramIndex module;
    private final ClassMappings mappings;
    private final EntityTables tables;

    private final Map<String, Entity> entities = new LinkedHashMap<>();
    private final Map<String, List<Entity>> below = new HashMap<>();
    /** The entities that a file names, of the first {@code searched}. Those of the class path are found one by one. */
    private record Named(int searched, List<String> entities) {}

    private final IdentityHashMap<SourceFile, Named> named = new IdentityHashMap<>();

    private Entities(ProgramIndex module) {
        this.module = module;
        this.mappings = new ClassMappings(module);
        this.tables = EntityTables.of(module);
    }

    public static Entities of(ProgramIndex module) {
        return module.shared(Entities.class, "", () -> collect(module));
    }

    private static Entities collect(ProgramIndex module) {
        Entities found = new Entities(module);
        for (SourceFile file : module.files()) {
            file.types().forEach(type -> found.add(new Known(file, type)));
        }
        for (SourceFile file : module.files()) {
            file.imports().stream()
                    .filter(each -> !each.isStatic() && !each.onDemand())
                    .forEach(each -> found.of(each.name()));
        }
        module.classPath().entities().forEach(found::of);
        if (module.classPath().exists(Names.OBJECT)) {
            Set<String> libraries = Libraries.ALL.packages();
            module.files().forEach(file -> found.addImportedOnDemand(file, libraries));
        }
        return found;
    }

    /** A wildcard import names no class, so each capitalised word of the file may be one of its package. */
    private void addImportedOnDemand(SourceFile file, Set<String> libraries) {
        for (SourceFile.Import each : file.imports()) {
            if (each.onDemand()
                    && !each.isStatic()
                    && !LibraryTypes.isStandard(each.name())
                    && !libraries.contains(each.name())) {
                CLASS_NAME
                        .matcher(SourceText.compact(file, SourceText.all(file)))
                        .results()
                        .map(word -> each.name() + "." + word.group())
                        .distinct()
                        .forEach(this::of);
            }
        }
    }

    int size() {
        return entities.size();
    }

    public List<Entity> all() {
        return List.copyOf(entities.values());
    }

    /** Returns the entities that a name in a JPQL query may mean. */
    public List<Entity> inQueries(TableName name) {
        return all().stream()
                .filter(each -> each.name().equalsIgnoreCase(name.name()))
                .toList();
    }

    /** Returns the qualified names of the entities whose simple names occur in the code of a file. */
    public List<String> namedIn(SourceFile file) {
        Named known = named.get(file);
        if (known == null || known.searched() != entities.size()) {
            known = new Named(
                    entities.size(),
                    entities.values().stream()
                            .map(entity -> entity.in().type())
                            .filter(type -> module.mentions().contains(file, type.name()))
                            .map(TypeDeclaration::qualifiedName)
                            .toList());
            named.put(file, known);
        }
        return known.entities();
    }

    public Optional<Entity> of(String qualifiedType) {
        if (!entities.containsKey(qualifiedType) && module.type(qualifiedType).isEmpty()) {
            module.mappedType(qualifiedType).ifPresent(this::add);
        }
        return Optional.ofNullable(entities.get(qualifiedType));
    }

    /**
     * Returns the entities that extend a type. A missing supertype is matched by name: {@code InternalTask} is a
     * {@code Task}.
     */
    public List<Entity> below(String qualifiedType) {
        List<Entity> known = below.getOrDefault(qualifiedType, List.of());
        if (!known.isEmpty() || module.type(qualifiedType).isPresent()) {
            return known;
        }
        List<Entity> likely = new ArrayList<>();
        String name = Names.simple(qualifiedType);
        below.forEach((type, entities) -> {
            if (module.type(type).isEmpty() && Names.simple(type).endsWith(name)) {
                likely.addAll(entities);
            }
        });
        return likely;
    }

    /** Returns the additional tables of an entity's subclasses. */
    public List<TableName> ofSubclasses(Entity entity) {
        List<TableName> own = entity.tables();
        return below.getOrDefault(entity.className(), List.of()).stream()
                .flatMap(each -> each.tables().stream())
                .filter(table -> !own.contains(table))
                .distinct()
                .toList();
    }

    /** Returns the entity for the type argument of a repository, which needs no mapping annotation. */
    public Optional<Entity> ofRows(String type) {
        return of(type).or(() -> module.type(type)
                .or(() -> module.signature(type).filter(each -> !each.isInterface()))
                .map(unmapped -> new Entity(
                        unmapped, unmapped.type().name(), tables.rows(unmapped), tables.collections(unmapped), false)));
    }

    /** Returns the path of the attribute for a column; by default, its name in camel case. */
    public String attribute(Entity entity, String column) {
        for (String each : module.withSupertypes(entity.className())) {
            Optional<Known> known = module.mappedType(each);
            Optional<String> found = module.mapped(each)
                    .map(mapped -> mapped.attributes().get(column.toLowerCase(Locale.ROOT)))
                    .or(() -> known.flatMap(type -> attribute(type, column, DEEPEST)));
            if (found.isPresent()) {
                return found.get();
            }
        }
        return camelCase(column);
    }

    public ProgramIndex module() {
        return module;
    }

    /** Returns the column of an attribute; by default, its name in snake case. */
    public String column(String type, String attribute) {
        return module.field(type, attribute)
                .flatMap(field -> column(field.in(), field.field().annotations()))
                .orElseGet(() -> Names.snakeCase(attribute));
    }

    /** @param deep how many classes may be embedded in one another */
    private Optional<String> attribute(Known known, String column, int deep) {
        for (Field field : known.type().fields()) {
            String mapped = column(known, field.annotations()).orElse(field.name());
            if (mapped.equalsIgnoreCase(column) || Names.snakeCase(mapped).equals(column)) {
                return Optional.of(field.name());
            }
        }
        for (Field field : known.type().fields()) {
            Optional<String> inside =
                    embedded(known, field).filter(type -> deep > 0).flatMap(type -> attribute(type, column, deep - 1));
            if (inside.isPresent()) {
                return inside.map(attribute -> field.name() + "." + attribute);
            }
        }
        for (Method method : known.type().methods()) {
            boolean mapped = column(known, method.annotations())
                    .filter(column::equalsIgnoreCase)
                    .isPresent();
            if (mapped && method.name().matches("(get|is)\\p{Lu}.*")) {
                String property = method.name().substring(method.name().startsWith("get") ? 3 : 2);
                return Optional.of(Character.toLowerCase(property.charAt(0)) + property.substring(1));
            }
        }
        return Optional.empty();
    }

    /** Returns the type of a field if it is embeddable. */
    private Optional<Known> embedded(Known in, Field field) {
        return module.mappedType(module.names(in.file())
                        .qualified(field.type(), in.type().qualifiedName()))
                .filter(type -> mappings.has(type, EntityMapping::isEmbedded));
    }

    private Optional<String> column(Known in, List<Annotation> annotations) {
        return annotations.stream()
                .filter(each -> EntityMapping.isColumn(mappings.type(in, each)))
                .flatMap(each -> mappings.nameOrValue(each, in).stream())
                .findFirst();
    }

    public static String camelCase(String column) {
        StringBuilder camel = new StringBuilder();
        boolean upper = false;
        for (int i = 0; i < column.length(); i++) {
            char c = column.charAt(i);
            if (c == '_') {
                upper = true;
            } else {
                camel.append(upper ? Character.toUpperCase(c) : c);
                upper = false;
            }
        }
        return camel.toString();
    }

    private void add(Known known) {
        TypeDeclaration type = known.type();
        if (mappings.isMapped(known)) {
            boolean readOnly = mappings.has(known, EntityMapping::isReadOnly)
                    || module.mapped(type.qualifiedName())
                            .filter(MappedClass::readOnly)
                            .isPresent();
            Entity entity = new Entity(
                    known,
                    mappings.name(known),
                    tables.rows(known),
                    tables.collections(known),
                    mappings.isEntity(known) && !readOnly);
            entities.put(type.qualifiedName(), entity);
            module.withSupertypes(type.qualifiedName())
                    .forEach(each -> below.computeIfAbsent(each, key -> new ArrayList<>())
                            .add(entity));
        }
        type.types().forEach(inner -> add(new Known(known.file(), inner)));
    }
}
