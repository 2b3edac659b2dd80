package dev.fencing.java.libraries;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The description of one library.
 *
 * @param parts the types of columns and conditions
 * @param writers the types that write with generated SQL
 * @param operations by type and method, as in {@code java.sql.Connection#prepareStatement}; a final star is a wildcard
 * @param wildcards for each type, the method names that end in a star, without it and the longest first
 */
public record Library(
        String name,
        Map<String, List<Operation>> operations,
        Map<String, List<String>> wildcards,
        Set<String> types,
        Set<String> parts,
        Set<String> writers) {

    /** The operations of a method; more than one where they differ in the number or kind of arguments. */
    List<Operation> operations(String type, String method) {
        if (!types.contains(type)) {
            return List.of();
        }
        List<Operation> exact = operations.get(type + "#" + method);
        if (exact != null) {
            return exact;
        }
        for (String prefix : wildcards.getOrDefault(type, List.of())) {
            if (method.startsWith(prefix)) {
                return operations.getOrDefault(type + "#" + prefix + "*", List.of());
            }
        }
        return List.of();
    }

    static Builder named(String name) {
        return new Builder(name);
    }

    /** Describes a library, type by type. */
    static final class Builder {

        private final String name;
        private final HashMap<String, List<Operation>> operations = new HashMap<>();
        private final HashSet<String> all = new HashSet<>();
        private final HashSet<String> parts = new HashSet<>();
        private final HashSet<String> writers = new HashSet<>();
        private List<String> types = List.of();

        private Builder(String name) {
            this.name = name;
        }

        /** The types that the methods which follow belong to. */
        Builder types(String... qualified) {
            types = List.of(qualified);
            all.addAll(types);
            return this;
        }

        /** The types of parts of statements that the methods which follow belong to. */
        Builder parts(String... qualified) {
            parts.addAll(List.of(qualified));
            return types(qualified);
        }

        Builder method(Operation operation, String... names) {
            if (operation instanceof Operation.WritesEntity || operation instanceof Operation.WritesOwn) {
                writers.addAll(types);
            }
            for (String type : types) {
                for (String each : names) {
                    operations
                            .computeIfAbsent(type + "#" + each, key -> new ArrayList<>())
                            .add(operation);
                }
            }
            return this;
        }

        Library build() {
            return new Library(
                    name, Map.copyOf(operations), wildcards(), Set.copyOf(all), Set.copyOf(parts), Set.copyOf(writers));
        }

        private Map<String, List<String>> wildcards() {
            Map<String, List<String>> prefixes = new HashMap<>();
            for (String key : operations.keySet()) {
                if (key.endsWith("*")) {
                    int hash = key.indexOf('#');
                    prefixes.computeIfAbsent(key.substring(0, hash), type -> new ArrayList<>())
                            .add(key.substring(hash + 1, key.length() - 1));
                }
            }
            prefixes.values().forEach(each -> each.sort(Comparator.comparingInt(prefix -> -prefix.length())));
            return Map.copyOf(prefixes);
        }
    }

    /** Returns the operations of a method of this library's query builder. */
    public List<Operation> ofSteps(String method) {
        return Stream.of(
                        "org.jooq.Query",
                        "jakarta.persistence.criteria.CriteriaUpdate",
                        QueryDsl.CLAUSE,
                        MyBatisPlus.WRAPPER)
                .filter(types::contains)
                .flatMap(type -> operations(type, method).stream())
                .toList();
    }

    /** Returns the operations of a method of this library's prepared statements. */
    public List<Operation> ofStatements(String method) {
        return types.stream()
                .sorted()
                .flatMap(type -> operations(type, method).stream())
                .filter(each -> each instanceof Operation.Binds
                        || each instanceof Operation.Executes
                        || each instanceof Operation.Batches
                        || each instanceof Operation.BindsRows
                        || each instanceof Operation.FetchesResult)
                .distinct()
                .toList();
    }
}
