package dev.fencing.code.models.mapping;

import dev.fencing.code.library.EntityMapping;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.table.EntityName;
import dev.fencing.table.Identifier;
import dev.fencing.table.MappedClass;
import dev.fencing.table.NamingStrategy;
import dev.fencing.table.TableName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which tables a class is mapped to, for the checks, the survey and the migration. It reads the mapping of the
 * class and of its superclasses, the build's settings, and the tables that the class declares.
 */
public final class EntityTables {

    /** How entities that extend each other share tables. */
    private enum Inheritance {
        /** All are rows of the topmost one's table. */
        SINGLE_TABLE,
        /** A row is spread over the tables of the entity and of all that it extends. */
        JOINED,
        /** Each class has its own table with all columns. */
        TABLE_PER_CLASS
    }

    private final ProgramIndex module;

    private final OwnTables own;

    private EntityTables(ProgramIndex module) {
        this.module = module;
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
                Stream.concat(Stream.of(provisionalName(entity)), primary(entity).possible().stream())
                        .map(Names::table),
                own.declaredBy(entity).stream());
    }

    /** Returns the declared tables of a class, if one of them may be its own and nothing tells which. */
    public List<TableName> doubtful(Known type) {
        return own.doubtful(type);
    }

    /** The same as {@link #rows}, without the names that only a declaration gives. */
    List<TableName> mappedRows(Known entity) {
        List<TableName> tables = NamingStrategies.of(module).appliedTo(asMapped(entity));
        EntityName name = primary(entity);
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
        List<Known> line = isMapped(entity) || inheritsTable(entity).isPresent() ? line(entity) : List.of();
        Inheritance inheritance = inheritance(line);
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
            boolean hasOwn = isEntity(each) && (inheritance != Inheritance.SINGLE_TABLE || isTopmost(each, line));
            tables.addAll(named.isEmpty() && hasOwn ? byDefault(name(each)) : named);
            tables.addAll(named(each, each.type().annotations(), EntityMapping::isSecondaryTable));
            if (!isEntity(entity) && has(each, EntityMapping::isInheritedTable)) {
                break;
            }
        }
        return tables.isEmpty() ? byDefault(name(entity)) : List.copyOf(tables);
    }

    /**
     * Returns the name that a class's mapping gives its primary table. In a hierarchy that shares one table, that is
     * the table of the topmost entity.
     */
    public EntityName primary(Known entity) {
        List<Known> line = line(entity);
        Known owner = isEntity(entity) && inheritance(line) == Inheritance.SINGLE_TABLE
                ? line.stream()
                        .filter(this::isEntity)
                        .reduce((below, above) -> above)
                        .orElse(entity)
                : inheritsTable(entity).filter(any -> !isEntity(entity)).orElse(entity);
        Optional<Annotation> table = owner.type().annotations().stream()
                .filter(each -> each.is("Table") || EntityMapping.isTable(type(owner, each)))
                .findFirst();
        Optional<String> written =
                table.flatMap(each -> text(each, "name", owner).or(() -> text(each, "value", owner)));
        boolean isPrefixed = !isEntity(entity)
                && entity.type().annotations().stream().noneMatch(each -> each.is("Entity"))
                && !isAbstract(entity)
                && !hasAnywhere(entity, EntityMapping::excludesPrefix)
                && (written.isEmpty()
                        || Attribute.constants(table.orElseThrow(), "keepGlobalPrefix")
                                .contains("true"));
        return new EntityName(
                table.flatMap(each -> text(each, "schema", owner)).map(Identifier::parse),
                Identifier.parse(written.orElseGet(() -> isPrefixed
                        // MyBatis-Plus begins a word at each capital, so SMSCredit is s_m_s_credit.
                        ? entity.type()
                                .name()
                                .replaceAll("(?<=.)(?=\\p{Lu})", "_")
                                .toLowerCase(Locale.ROOT)
                        : defaultName(isEntity(entity) ? owner : entity))),
                false,
                isPrefixed
                        ? EntityName.Kind.PREFIXED
                        : isAbstract(entity) ? EntityName.Kind.ABSTRACT : EntityName.Kind.JPA);
    }

    /** Whether the rows of a class are all in the tables of its subclasses. Of a compiled root, that is assumed. */
    boolean isAbstract(Known type) {
        return has(type, EntityMapping::isMappedSuperclass)
                || (isEntity(type)
                        && inheritance(line(type)) == Inheritance.TABLE_PER_CLASS
                        && (type.file().text().isEmpty() || type.isAbstract()));
    }

    /** Returns the declarations of a class without a table that name none, and so apply to the entities below it. */
    public Stream<Annotation> declaresForEntities(Known type) {
        return declarations(type.type().annotations(), type)
                .filter(each -> text(each, "value", type).isEmpty() && isAbstract(type));
    }

    /** Returns the superclasses of an entity that has a table, the nearest first. */
    public Stream<Known> above(Known entity) {
        return isEntity(entity) && !(isAbstract(entity) && entity.isAbstract())
                ? line(entity).stream().skip(1)
                : Stream.empty();
    }

    /** Returns the nearest class whose table annotation applies to its subclasses. */
    private Optional<Known> inheritsTable(Known type) {
        return line(type).stream()
                .filter(each -> has(each, EntityMapping::isInheritedTable))
                .findFirst();
    }

    /** Returns the {@code @FencedTable} and {@code @ClaimTable} annotations, without their containers. */
    public Stream<Annotation> declarations(List<Annotation> annotations, Known in) {
        return annotations.stream()
                .flatMap(each -> each.type().endsWith("FencedTable.Tables")
                                || each.type().endsWith("ClaimTable.Tables")
                        ? each.value("value").stream().flatMap(value -> contained(value).stream())
                        : Stream.of(each))
                .filter(each -> module.names(in.file()).isOurs(each, "FencedTable")
                        || module.names(in.file()).isOurs(each, "ClaimTable"));
    }

    /** Returns the name that a class declares if its annotation gives none, before a strategy or prefix applies. */
    public String provisionalName(Known type) {
        EntityName mapped = primary(type);
        if (mapped.kind() == EntityName.Kind.PREFIXED && inheritsTable(type).isEmpty()) {
            // Nothing shows that MyBatis-Plus maps this class.
            return Names.snakeCase(type.type().name());
        }
        return isClassName(type, mapped)
                ? Names.snakeCase(mapped.table().text())
                : mapped.table().toString();
    }

    /** Whether {@link #primary} is the name of a class, because no annotation names the table. */
    private boolean isClassName(Known entity, EntityName name) {
        return line(entity).stream()
                .anyMatch(each -> name.table().text().equals(each.type().name())
                        && each.type().annotations().stream()
                                .filter(annotation -> annotation.is("Entity")
                                        || annotation.is("Table")
                                        || EntityMapping.isTable(type(each, annotation)))
                                .allMatch(annotation -> text(annotation, "name", each)
                                        .or(() -> text(annotation, "value", each))
                                        .isEmpty()));
    }

    private String defaultName(Known entity) {
        return entity.type().annotations().stream()
                .filter(each -> each.is("Entity"))
                .flatMap(each -> text(each, "name", entity).stream())
                .findFirst()
                .orElse(entity.type().name());
    }

    /** Returns the collection and join tables. */
    List<TableName> collections(Known entity) {
        Set<TableName> tables = new LinkedHashSet<>(ofChildren(entity));
        for (Known each : isMapped(entity) ? line(entity) : List.<Known>of()) {
            for (Field field : each.type().fields()) {
                tables.addAll(named(each, field.annotations(), EntityMapping::isCollectionTable));
            }
            for (Method method : each.type().methods()) {
                tables.addAll(named(each, method.annotations(), EntityMapping::isCollectionTable));
            }
        }
        return NamingStrategies.of(module).appliedTo(List.copyOf(tables));
    }

    /**
     * Returns the tables of the objects in an aggregate of Spring Data JDBC, which rewrites them whenever it saves the
     * root.
     */
    private List<TableName> ofChildren(Known root) {
        boolean isAggregate = !isEntity(root) && hasAnywhere(root, EntityMapping::marksAggregate);
        Set<TableName> tables = new LinkedHashSet<>();
        Set<String> seen = new HashSet<>();
        for (Deque<Known> pending = new ArrayDeque<>(isAggregate ? List.of(root) : List.of()); !pending.isEmpty(); ) {
            for (KnownField field : fields(pending.pop()).toList()) {
                Attribute attribute = Attribute.of(module, field);
                module.mappedType(attribute.target())
                        .filter(child -> attribute.isPersistent()
                                && attribute.annotation("ReadOnlyProperty").isEmpty()
                                && child.type().kind() != TypeDeclaration.Kind.ENUM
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

    /** Whether a class, a superclass or one of their fields has an annotation of a kind. */
    private boolean hasAnywhere(Known type, Predicate<String> kind) {
        return line(type).stream().anyMatch(each -> has(each, kind))
                || fields(type)
                        .anyMatch(each ->
                                each.field().annotations().stream().anyMatch(mark -> kind.test(type(each.in(), mark))));
    }

    private Stream<KnownField> fields(Known type) {
        return line(type).stream().flatMap(in -> in.type().fields().stream().map(field -> new KnownField(in, field)));
    }

    /** Returns the entity and its mapped superclasses. */
    List<Known> line(Known entity) {
        return Stream.concat(
                        Stream.of(entity),
                        module.withSupertypes(entity.type().qualifiedName()).stream()
                                .skip(1)
                                .flatMap(type -> module.mappedType(type).stream()))
                .toList();
    }

    private Inheritance inheritance(List<Known> line) {
        // The strategy in a mapping file is not read, so every table may be written.
        boolean mapped = line.stream()
                .anyMatch(each -> module.mapped(each.type().qualifiedName()).isPresent());
        for (Known each : line) {
            for (Annotation annotation : each.type().annotations()) {
                if (EntityMapping.isInheritance(type(each, annotation))) {
                    String strategy =
                            annotation.value("strategy").map(Trees::nameOf).orElse("");
                    return switch (strategy) {
                        case "JOINED" -> Inheritance.JOINED;
                        case "TABLE_PER_CLASS" -> Inheritance.TABLE_PER_CLASS;
                        default -> Inheritance.SINGLE_TABLE;
                    };
                }
            }
        }
        return mapped ? Inheritance.JOINED : Inheritance.SINGLE_TABLE;
    }

    private boolean isTopmost(Known entity, List<Known> line) {
        return line.subList(line.indexOf(entity) + 1, line.size()).stream().noneMatch(this::isEntity);
    }

    /** Whether the class itself has a mapping. */
    boolean isMapped(Known known) {
        return isEntity(known) || has(known, EntityMapping::isTable);
    }

    boolean isEntity(Known known) {
        return has(known, EntityMapping::isEntity)
                || module.mapped(known.type().qualifiedName()).isPresent();
    }

    /** Whether an annotation of a class is of a kind. */
    boolean has(Known known, Predicate<String> kind) {
        return known.type().annotations().stream().anyMatch(each -> kind.test(type(known, each)));
    }

    /** Returns the name of an entity in queries. */
    String name(Known known) {
        Optional<MappedClass> mapped = module.mapped(known.type().qualifiedName());
        if (mapped.isPresent()) {
            return mapped.get().name();
        }
        return known.type().annotations().stream()
                .filter(each -> EntityMapping.isEntity(type(known, each)))
                .flatMap(each -> text(each, "name", known).stream())
                .findFirst()
                .orElse(known.type().name());
    }

    private List<TableName> named(Known in, List<Annotation> annotations, Predicate<String> kind) {
        List<TableName> tables = new ArrayList<>();
        for (Annotation annotation : annotations) {
            if (kind.test(type(in, annotation))) {
                Optional<String> schema = text(annotation, "schema", in);
                text(annotation, "name", in)
                        .or(() -> text(annotation, "value", in))
                        .ifPresent(name -> tables.addAll(underStrategies(schema, name)));
                annotation.value("value").ifPresent(value -> tables.addAll(named(in, contained(value), kind)));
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

    /** {@code @SecondaryTables({@SecondaryTable(name = "a"), @SecondaryTable(name = "b")})} */
    private static List<Annotation> contained(Expression value) {
        return Trees.elements(value).stream()
                .filter(Expression.Annotated.class::isInstance)
                .map(each -> ((Expression.Annotated) each).annotation())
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

    String type(Known in, Annotation annotation) {
        return module.names(in.file()).qualified(annotation.type(), "");
    }

    /** Returns the value of an annotation element, unless it is blank. */
    Optional<String> text(Annotation annotation, String element, Known in) {
        return module.strings(annotation, element, in).stream().findFirst().filter(found -> !found.isBlank());
    }
}
