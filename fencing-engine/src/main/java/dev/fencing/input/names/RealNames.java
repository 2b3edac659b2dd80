package dev.fencing.input.names;

import dev.fencing.finding.Migration;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.names.CreatedNames.Created;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.EntityName;
import dev.fencing.sql.tables.Identifier;
import dev.fencing.sql.tables.NamingStrategy;
import dev.fencing.sql.tables.Spelling;
import dev.fencing.sql.tables.TableName;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the one table that a declaration means, among those that the migrations create. */
public record RealNames(NameSettings settings, Declarations declarations) {

    /** The schemas that unqualified names are in, unless a setting says otherwise. */
    private static final Set<String> USUAL_SCHEMAS = Set.of("public", "dbo");

    /** Treats each script, such as {@code schema.sql}, as a history that no migration tool runs. */
    public static List<List<MigrationStep>> asHistories(List<SqlSource> scripts) {
        return scripts.stream()
                .map(script -> List.of(new MigrationStep(
                        "",
                        List.of(script),
                        List.of(),
                        Migration.Timing.IN_ORDER,
                        List.of(),
                        Optional.empty(),
                        true,
                        Optional.empty())))
                .toList();
    }

    /** Returns the tables with these lower-case names that any history creates, with their schemas if known. */
    public Set<TableName> created(Set<String> names, List<List<MigrationStep>> histories) {
        return histories.stream()
                .flatMap(history -> CreatedNames.after(history, names, "", settings).stream())
                .map(table -> new TableName(table.schema(), table.name().table().text()))
                .collect(Collectors.toSet());
    }

    /** Whether some migrations need a table of this lower-case name, which may be older than they are. */
    public static boolean isRequired(String name, List<List<MigrationStep>> histories) {
        return histories.stream().anyMatch(history -> CreatedNames.reliesOn(history, name));
    }

    /**
     * Looks for a declared table.
     *
     * @param histories the alternative sequences of migrations; those for other databases are ignored
     */
    public TableLookupResult find(TableName declared, String dialect, List<List<MigrationStep>> histories) {
        Set<String> names = new HashSet<>(declarations.aliases(declared));
        names.add(declared.name());
        RealName assumed = assumed(declared, dialect);
        Map<String, Created> matches = new LinkedHashMap<>();
        Map<String, Created> namesakes = new LinkedHashMap<>();
        boolean areVariants = true;
        for (List<MigrationStep> history : histories) {
            List<Created> created = CreatedNames.after(MigrationStep.on(dialect, history), names, dialect, settings);
            created.forEach(table -> namesakes.putIfAbsent(key(table), table));
            List<Created> matching = matching(declared, assumed, created);
            matching.forEach(table -> matches.putIfAbsent(key(table), table));
            areVariants &= matching.size() <= 1;
        }
        // A schema that is shipped with and without the name of a database is guarded in the connection's own.
        if (areVariants && matches.values().stream().anyMatch(RealNames::isUnqualified)) {
            matches.values().removeIf(table -> !isUnqualified(table));
        }
        if (matches.size() > 1) {
            return new TableLookupResult.Ambiguous(
                    "The declared table " + declared + " matches " + listed(matches)
                            + ". Declare it with its schema, and in quotes if its case matters, or exclude the scripts that do not apply.");
        }
        return matches.values().stream()
                .<TableLookupResult>map(table -> new TableLookupResult.Found(table.name()))
                .findFirst()
                .orElseGet(() -> new TableLookupResult.Missing(missing(declared, assumed, namesakes), assumed));
    }

    private static boolean isUnqualified(Created table) {
        return table.name().qualified().schema().isEmpty();
    }

    private List<Created> matching(TableName declared, RealName assumed, List<Created> created) {
        boolean ofEntity = ofHibernate(declared).isPresent();
        List<Created> tables = assumed.schema()
                .map(schema -> inSchema(declared, schema, created))
                // Hibernate does not qualify such a name, so the connection's own schema applies.
                .orElseGet(() -> ofEntity ? preferring(created, this::isInApplicationSchema) : created);
        return ofEntity || assumed.table().quoted()
                ? preferring(tables, table -> exact(table.name()).equals(exact(assumed)))
                : tables;
    }

    private List<Created> inSchema(TableName declared, Identifier schema, List<Created> created) {
        Set<String> spellings = Stream.concat(
                        Stream.of(schema),
                        mappedSchema(declared).stream()
                                .flatMap(each ->
                                        Stream.of(NamingStrategy.values()).map(strategy -> strategy.apply(each))))
                .map(Identifier::lowerCase)
                .collect(Collectors.toSet());
        List<Created> known = created.stream()
                .filter(table -> table.schema().filter(spellings::contains).isPresent())
                .toList();
        if (!known.isEmpty()) {
            return known;
        }
        // One entity that names its own schema suggests that this is not the schema of unqualified names.
        boolean mayBeDefault = declared.schema().isPresent()
                || USUAL_SCHEMAS.contains(schema.lowerCase())
                || settings.hibernateSchema()
                        .filter(schema.text()::equalsIgnoreCase)
                        .isPresent()
                || ofHibernate(declared).flatMap(EntityName::schema).isEmpty();
        return created.stream()
                .filter(table -> table.schema().isEmpty()
                        && (mayBeDefault || table.name().hasPlaceholder()))
                .map(table -> {
                    RealName name = table.name();
                    if (declared.schema().isEmpty() || name.schema().isPresent()) {
                        return table;
                    }
                    RealName qualified =
                            new RealName(name.dialect(), Optional.of(schema), name.table(), Optional.empty());
                    return new Created(qualified, table.path());
                })
                .toList();
    }

    private boolean isInApplicationSchema(Created table) {
        return table.schema()
                .map(schema -> settings.applicationSchema()
                        .map(schema::equalsIgnoreCase)
                        .orElse(USUAL_SCHEMAS.contains(schema)))
                .orElse(!table.name().hasPlaceholder());
    }

    /** Returns the name that the application uses, as far as the declaration and the settings tell. */
    private RealName assumed(TableName declared, String dialect) {
        Spelling spelling = declarations.spelling(declared);
        Optional<EntityName> entity = ofHibernate(declared);
        List<NamingStrategy> likely = settings.naming(false, false).likely();
        Optional<NamingStrategy> strategy = entity.flatMap(name -> Stream.concat(
                        likely.stream(), Stream.of(NamingStrategy.SNAKE_CASE_7, NamingStrategy.SNAKE_CASE_6))
                .filter(each -> each.apply(name.table()).lowerCase().equals(declared.name()))
                .findFirst());
        Identifier table = entity.filter(
                        name -> !name.declared() || spelling.table().isEmpty())
                .flatMap(name -> strategy.map(each -> physical(each, name.table())))
                .orElseGet(() -> spelled(declared.name(), spelling.table()));
        Optional<Identifier> mapped =
                mappedSchema(declared).map(schema -> physical(strategy.orElse(NamingStrategy.AS_WRITTEN), schema));
        Optional<Identifier> schema = declared.schema()
                .map(name -> mapped.filter(each -> each.lowerCase().equals(name)
                                && spelling.schema().isEmpty())
                        .orElseGet(() -> spelled(name, spelling.schema())))
                .or(() -> mapped);
        return new RealName(dialect, schema, table, Optional.empty());
    }

    private Optional<Identifier> mappedSchema(TableName declared) {
        return ofHibernate(declared)
                .flatMap(name -> name.schema()
                        .or(() -> settings.hibernateSchema()
                                .map(schema -> new Identifier(schema, !schema.matches("\\w+")))));
    }

    private Optional<EntityName> ofHibernate(TableName declared) {
        return declarations.entity(declared).filter(name -> name.kind() != EntityName.Kind.PREFIXED);
    }

    private Identifier physical(NamingStrategy strategy, Identifier name) {
        return strategy.apply(new Identifier(name.text(), name.quoted() || settings.quoted()));
    }

    private static Identifier spelled(String name, Optional<String> exact) {
        return new Identifier(exact.orElse(name), exact.isPresent());
    }

    private static String exact(RealName name) {
        return name.spelling(Spelling.UNQUOTED).table().orElse(name.table().lowerCase());
    }

    /** Histories may write one name in different ways, and give one placeholder different values. */
    private static String key(Created table) {
        RealName name =
                table.name().hasPlaceholder() ? table.name() : table.name().qualified();
        Optional<String> schema = name.schema().map(Identifier::lowerCase);
        return schema.filter(each -> !USUAL_SCHEMAS.contains(each)).orElse("") + "." + exact(table.name());
    }

    private static String missing(TableName declared, RealName assumed, Map<String, Created> namesakes) {
        if (namesakes.isEmpty()) {
            return "No migration creates the declared table " + declared
                    + ". Create it in a migration, or give its real name in the declaration.";
        }
        return "No migration creates the declared table " + assumed.sql() + ", only " + listed(namesakes)
                + ". Correct the schema in the mapping or the declaration, or set the migration tool's default schema,"
                + " such as spring.flyway.default-schema.";
    }

    private static String listed(Map<String, Created> tables) {
        return tables.values().stream()
                .map(table -> table.name().qualified().sql() + " (" + table.path() + ")")
                .collect(Collectors.joining(" and "));
    }

    private static List<Created> preferring(List<Created> all, Predicate<Created> better) {
        return all.stream().anyMatch(better) ? all.stream().filter(better).toList() : all;
    }
}
