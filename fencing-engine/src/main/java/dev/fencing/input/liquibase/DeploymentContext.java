package dev.fencing.input.liquibase;

import dev.fencing.input.format.DocumentNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One assumption about where a Liquibase changelog is deployed: a database type, a context or a label. Properties and
 * {@code modifySql} can depend on these, as in {@code <property dbms="mysql" …>}. The real deployment is unknown at
 * build time, so the changelog is read once for each such value that it mentions.
 */
final class DeploymentContext {

    private final String assumed;
    private final Set<String> conditions = new LinkedHashSet<>();

    /**
     * Creates an environment in which one condition holds.
     *
     * @param assumed a {@code dbms}, context or label value, such as {@code mysql}; an empty string for none
     */
    DeploymentContext(String assumed) {
        this.assumed = assumed;
    }

    /**
     * Whether a changelog element applies in this environment: it has no {@code dbms}, context or label attribute, or
     * lists the assumed value in one. Also records the listed values for {@link #conditions()}.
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
