package dev.fencing.testing;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The content of a table at one time. In a table without a primary key, the whole row is the key. */
record Rows(Table table, Map<String, Map<String, String>> byKey) {

    List<Change> changesTo(Rows next) {
        return Stream.concat(byKey.keySet().stream(), next.byKey.keySet().stream())
                .filter(key -> !Objects.equals(byKey.get(key), next.byKey.get(key)))
                .distinct()
                .map(key -> new Change(
                        table, key, Optional.ofNullable(byKey.get(key)), Optional.ofNullable(next.byKey.get(key))))
                // On MySQL, Hibernate keeps a sequence in such a table.
                .filter(change -> !change.columns().equals(List.of("next_val")))
                .toList();
    }
}
