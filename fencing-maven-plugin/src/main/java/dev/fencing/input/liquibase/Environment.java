package dev.fencing.input.liquibase;

import dev.fencing.input.format.DocumentNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One run of a changelog. Properties and {@code modifySql} can depend on the database, contexts and labels, which the
 * build does not know, so a changelog is read once for each condition that occurs in it.
 */
final class Environment {

    private final String assumed;
    private final Set<String> conditions = new LinkedHashSet<>();

    /** @param assumed the condition that holds in this run, empty for none */
    Environment(String assumed) {
        this.assumed = assumed;
    }

    /** Whether a node applies in this run. */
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

    /** Returns the conditions that this run has encountered. */
    Set<String> conditions() {
        return conditions;
    }
}
