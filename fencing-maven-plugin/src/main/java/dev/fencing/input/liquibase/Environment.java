package dev.fencing.input.liquibase;

import dev.fencing.input.format.DocumentNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The database, context or label that is assumed for one reading of a changelog. Properties and {@code modifySql} can
 * depend on these conditions, which the build does not know, so a changelog is read once for each condition that occurs
 * in it.
 */
final class Environment {

    private final String assumed;
    private final Set<String> conditions = new LinkedHashSet<>();

    /**
     * Creates an environment in which one condition holds.
     *
     * @param assumed a {@code dbms}, context or label value, such as {@code mysql}; an empty string for none
     */
    Environment(String assumed) {
        this.assumed = assumed;
    }

    /**
     * Whether a node has no {@code dbms}, context or label condition, or lists the assumed one. Also records the node's
     * conditions for {@link #conditions()}.
     */
    boolean applies(DocumentNode node) {
        List<String> own = Stream.of("dbms", "context", "contextFilter", "labels")
                .flatMap(name -> node.value(name).stream())
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .map(String::strip)
                .filter(condition -> !condition.equals("all"))
                .toList();
        conditions.addAll(own);
        return own.isEmpty() || own.contains(assumed);
    }

    /** Returns the {@code dbms}, context and label values of all nodes that were passed to {@link #applies}. */
    Set<String> conditions() {
        return conditions;
    }
}
