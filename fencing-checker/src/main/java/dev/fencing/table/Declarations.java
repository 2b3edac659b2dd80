package dev.fencing.table;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * All tables declared by annotations, options and other modules' indexes. Immutable, with constant-time lookup by name.
 */
public final class Declarations {

    private final List<FencedTable> fenced;
    private final List<ClaimTable> claims;
    private final Map<String, List<FencedTable>> fencedByName;
    private final Map<String, List<ClaimTable>> claimsByName;
    private final Map<TableName, Spelling> spellings;

    public Declarations(List<FencedTable> fenced, List<ClaimTable> claims) {
        this(fenced, claims, Map.of());
    }

    /** Creates declarations in which some names are quoted. Spellings are ignored by {@code equals}. */
    public Declarations(List<FencedTable> fenced, List<ClaimTable> claims, Map<TableName, Spelling> spellings) {
        this.spellings = Map.copyOf(spellings);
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
        Declarations both = new Declarations(
                DeclarationMerge.fenced(fenced, other.fenced), DeclarationMerge.claims(claims, other.claims), merged);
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
        Set<TableName> known = new HashSet<>();
        others.fenced.forEach(table -> known.add(table.name()));
        others.claims.forEach(table -> known.add(table.name()));
        return new Declarations(
                fenced.stream().filter(table -> !known.contains(table.name())).toList(),
                claims.stream().filter(table -> !known.contains(table.name())).toList(),
                spellings);
    }

    /** Returns the fenced table that this name refers to, if any. */
    public Optional<FencedTable> fenced(TableName written) {
        return fencedByName.getOrDefault(written.name(), List.of()).stream()
                .filter(t -> t.name().matches(written))
                .findFirst();
    }

    /** Returns the claim table that this name refers to, if any. */
    public Optional<ClaimTable> claim(TableName written) {
        return claimsByName.getOrDefault(written.name(), List.of()).stream()
                .filter(t -> t.name().matches(written))
                .findFirst();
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

    private static <T> Map<String, List<T>> byName(List<T> tables, Function<T, TableName> name) {
        Map<String, List<T>> byName = new HashMap<>();
        for (T table : tables) {
            byName.computeIfAbsent(name.apply(table).name(), n -> new ArrayList<>(1))
                    .add(table);
        }
        return byName;
    }
}
