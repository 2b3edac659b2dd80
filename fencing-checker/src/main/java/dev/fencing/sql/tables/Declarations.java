package dev.fencing.sql.tables;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * All tables declared by annotations, options and other modules' indexes. Immutable, with constant-time lookup by name.
 */
public final class Declarations {

    private final List<FencedTable> fenced;
    private final List<ClaimTable> claims;
    private final Map<String, List<FencedTable>> fencedByName;
    private final Map<String, List<ClaimTable>> claimsByName;
    private final Map<TableName, Spelling> spellings;
    private final Map<TableName, EntityName> entities;
    private final Map<TableName, List<String>> aliases;

    public Declarations(List<FencedTable> fenced, List<ClaimTable> claims) {
        this(fenced, claims, Map.of());
    }

    /** Creates declarations in which some names are quoted. Spellings are ignored by {@code equals}. */
    public Declarations(List<FencedTable> fenced, List<ClaimTable> claims, Map<TableName, Spelling> spellings) {
        this(fenced, claims, spellings, Map.of(), Map.of());
    }

    private Declarations(
            List<FencedTable> fenced,
            List<ClaimTable> claims,
            Map<TableName, Spelling> spellings,
            Map<TableName, EntityName> entities,
            Map<TableName, List<String>> aliases) {
        this.spellings = Map.copyOf(spellings);
        this.entities = Map.copyOf(entities);
        this.aliases = Map.copyOf(aliases);
        this.fenced = List.copyOf(fenced);
        this.claims = List.copyOf(claims);
        this.fencedByName = byName(this.fenced, FencedTable::name);
        this.claimsByName = byName(this.claims, ClaimTable::name);
    }

    public static Declarations none() {
        return new Declarations(List.of(), List.of());
    }

    public List<FencedTable> fenced() {
        return fenced;
    }

    public List<ClaimTable> claims() {
        return claims;
    }

    /** Returns the names that the table's declaration quotes. */
    public Spelling spelling(TableName declared) {
        return spellings.getOrDefault(declared, Spelling.UNQUOTED);
    }

    /** Returns the names of the fenced tables and the claim tables. */
    public List<TableName> names() {
        return Stream.concat(
                        fenced.stream().map(FencedTable::name), claims.stream().map(ClaimTable::name))
                .distinct()
                .toList();
    }

    /** Returns the name in the JPA mapping, if an entity declares the table. */
    public Optional<EntityName> entity(TableName declared) {
        return Optional.ofNullable(entities.get(declared));
    }

    /** Returns a copy in which these tables are those of entities. {@link Naming#apply} gives them their real names. */
    public Declarations withEntities(Map<TableName, EntityName> names) {
        return new Declarations(fenced, claims, spellings, names, aliases);
    }

    /** Returns the other names that a table may have because its naming strategy is uncertain, in lower case. */
    public List<String> aliases(TableName declared) {
        return aliases.getOrDefault(declared, List.of());
    }

    public boolean isEmpty() {
        return fenced.isEmpty() && claims.isEmpty();
    }

    /**
     * Returns the union with other declarations.
     *
     * @throws DeclarationException if two declarations of a table conflict, or it is both a fenced table and a claim
     *     table
     */
    public Declarations and(Declarations other) {
        Map<TableName, Spelling> merged = new HashMap<>(spellings);
        other.spellings.forEach((table, spelling) -> merged.merge(table, spelling, Spelling::or));
        Map<TableName, EntityName> mapped = new HashMap<>(entities);
        other.entities.forEach((table, name) -> mapped.merge(table, name, EntityName::and));
        Map<TableName, List<String>> allAliases = new HashMap<>(other.aliases);
        allAliases.putAll(aliases);
        Declarations both = new Declarations(
                DeclarationMerge.fenced(fenced, other.fenced),
                DeclarationMerge.claims(claims, other.claims),
                merged,
                mapped,
                allAliases);
        for (ClaimTable table : both.claims) {
            if (both.fenced(table.name()).isPresent()) {
                throw new DeclarationException(
                        "The table " + table.name() + " is declared as both a fenced table and a claim table:"
                                + " keep only the claim table declaration, or move the fenced columns to a separate table.");
            }
        }
        return both;
    }

    /** Returns the declarations of the tables that {@code others} does not declare. */
    public Declarations without(Declarations others) {
        Set<TableName> known = Set.copyOf(others.names());
        return new Declarations(
                fenced.stream().filter(table -> !known.contains(table.name())).toList(),
                claims.stream().filter(table -> !known.contains(table.name())).toList(),
                spellings,
                entities,
                aliases);
    }

    /** Renames a table. If the new name is declared too, the two declarations must agree. */
    Declarations renamed(TableName from, TableName to, List<String> otherNames) {
        Spelling spelling = spelling(from);
        List<FencedTable> oldFenced =
                fenced.stream().filter(table -> table.name().equals(from)).toList();
        List<ClaimTable> oldClaims =
                claims.stream().filter(table -> table.name().equals(from)).toList();
        Declarations moved = new Declarations(
                oldFenced.stream().map(table -> table.named(to)).toList(),
                oldClaims.stream()
                        .map(table -> table.renamed(to, table.epochColumn()))
                        .toList(),
                Map.of(to, from.name().equals(to.name()) ? spelling : spelling.withTable(Optional.empty())),
                entity(from).map(name -> Map.of(to, name)).orElse(Map.of()),
                Map.of(to, otherNames));
        Declarations rest = from.equals(to) ? this : without(new Declarations(oldFenced, oldClaims));
        return rest.and(moved);
    }

    /** Returns the fenced table that this name refers to, if any. */
    public Optional<FencedTable> fenced(TableName written) {
        return fencedByName.getOrDefault(written.name(), List.of()).stream()
                .filter(t -> isNamed(t.name(), written))
                .findFirst();
    }

    /** Returns the claim table that this name refers to, if any. */
    public Optional<ClaimTable> claim(TableName written) {
        return claimsByName.getOrDefault(written.name(), List.of()).stream()
                .filter(t -> isNamed(t.name(), written))
                .findFirst();
    }

    /** Whether a name in a statement may refer to a declared table, by its name or an alias. */
    public boolean isNamed(TableName declared, TableName written) {
        return declared.matches(written)
                || (aliases(declared).contains(written.name())
                        && declared.matches(new TableName(written.schema(), declared.name())));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Declarations that && fenced.equals(that.fenced) && claims.equals(that.claims);
    }

    @Override
    public int hashCode() {
        return 31 * fenced.hashCode() + claims.hashCode();
    }

    @Override
    public String toString() {
        return "fenced " + fenced + ", claims " + claims;
    }

    private <T> Map<String, List<T>> byName(List<T> tables, Function<T, TableName> name) {
        Map<String, List<T>> byName = new HashMap<>();
        for (T table : tables) {
            byName.computeIfAbsent(name.apply(table).name(), n -> new ArrayList<>(1))
                    .add(table);
        }
        for (T table : tables) {
            aliases(name.apply(table))
                    .forEach(alias -> byName.computeIfAbsent(alias, n -> new ArrayList<>(1))
                            .add(table));
        }
        return byName;
    }
}
