package dev.fencing.sql.tables;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a build knows about its naming strategy, and from that the real names of the tables that entities declare.
 *
 * <p>The configuration files do not tell everything, because code can set a strategy too. So a table that the
 * migrations create decides. Without one, every possible name is protected.
 *
 * @param likely the strategies that the build suggests, the most likely first; empty if there is no hint
 * @param certain whether no other strategy can apply
 * @param prefixes the table prefixes of MyBatis-Plus that may apply, in lower case; one may be empty
 */
public record Naming(List<NamingStrategy> likely, boolean certain, List<String> prefixes) {

    /** The simple name of Hibernate's class for {@link NamingStrategy#AS_WRITTEN}. */
    public static final String STANDARD = "PhysicalNamingStrategyStandardImpl";

    private static final String SNAKE_CASE_7 = "PhysicalNamingStrategySnakeCaseImpl";
    private static final Set<String> SNAKE_CASE =
            Set.of(SNAKE_CASE_7, "CamelCaseToUnderscoresNamingStrategy", "SpringPhysicalNamingStrategy");

    public Naming {
        likely = List.copyOf(likely);
        prefixes = List.copyOf(prefixes);
    }

    public Naming(List<NamingStrategy> likely, boolean certain) {
        this(likely, certain, List.of());
    }

    /**
     * Describes a build.
     *
     * @param configured the class names of the strategies that its configuration names
     * @param boot whether it uses Spring Boot, which has its own default
     * @param hibernate7 whether it is known to use Hibernate 7 or later
     */
    public static Naming of(List<String> configured, boolean boot, boolean hibernate7) {
        Set<NamingStrategy> likely = new LinkedHashSet<>();
        for (String name : configured) {
            if (simple(name).equals(STANDARD)) {
                likely.add(NamingStrategy.AS_WRITTEN);
            } else if (SNAKE_CASE.contains(simple(name))) {
                likely.addAll(snakeCase(hibernate7 || simple(name).equals(SNAKE_CASE_7)));
            }
        }
        if (configured.isEmpty() && boot) {
            likely.addAll(snakeCase(hibernate7));
        }
        return new Naming(
                List.copyOf(likely),
                !configured.isEmpty() && configured.stream().allMatch(Naming::isKnown));
    }

    /** Whether this class name is that of a strategy whose results can be computed. */
    public static boolean isKnown(String strategy) {
        return simple(strategy).equals(STANDARD) || SNAKE_CASE.contains(simple(strategy));
    }

    /** Returns the names that a declared table may have, in lower case, the most likely first. */
    public List<String> candidates(TableName declared, EntityName entity) {
        Set<String> names = new LinkedHashSet<>();
        if (entity.kind() == EntityName.Kind.PREFIXED) {
            if (entity.declared() || prefixes.isEmpty()) {
                names.add(declared.name());
            }
            prefixes.forEach(prefix -> names.add(prefix + entity.table().lowerCase()));
            names.addAll(List.of(entity.table().lowerCase(), declared.name()));
            return List.copyOf(names);
        }
        if (entity.declared() || likely.isEmpty()) {
            names.add(declared.name());
        }
        names.addAll(entity.under(likely));
        if (!certain) {
            names.addAll(entity.possible());
            names.add(declared.name());
        }
        return List.copyOf(names);
    }

    /**
     * Gives the tables that entities declare their real names.
     *
     * @param created the tables that the build's SQL creates, as far as they are known
     * @throws DeclarationException if two declarations turn out to be of one table, and disagree
     */
    public Declarations apply(Declarations declarations, Collection<TableName> created) {
        Declarations named = declarations;
        for (TableName declared : declarations.names()) {
            Optional<EntityName> entity = declarations.entity(declared);
            if (entity.isPresent()) {
                List<String> candidates = candidates(declared, entity.get());
                List<String> names = new ArrayList<>(candidates.stream()
                        .filter(name -> created.stream().map(TableName::name).anyMatch(name::equals))
                        .findFirst()
                        .map(List::of)
                        .orElse(candidates));
                String name = names.remove(0);
                Optional<String> schema = declared.schema().or(() -> schemaIfNeeded(entity.get(), name, created));
                named = named.renamed(declared, new TableName(schema, name), names);
            }
        }
        return named;
    }

    /** A name without a schema covers every schema, which is right unless another one has a table of that name. */
    private static Optional<String> schemaIfNeeded(EntityName entity, String name, Collection<TableName> created) {
        List<Optional<String>> schemas = created.stream()
                .filter(table -> table.name().equals(name))
                .map(TableName::schema)
                .distinct()
                .toList();
        return entity.schema().stream()
                .flatMap(schema -> Stream.of(NamingStrategy.values())
                        .map(strategy -> strategy.apply(schema).lowerCase()))
                .filter(schema -> schemas.size() > 1 && schemas.contains(Optional.of(schema)))
                .findFirst();
    }

    private static List<NamingStrategy> snakeCase(boolean hibernate7) {
        return hibernate7
                ? List.of(NamingStrategy.SNAKE_CASE_7)
                : List.of(NamingStrategy.SNAKE_CASE_6, NamingStrategy.SNAKE_CASE_7);
    }

    private static String simple(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }
}
