package dev.fencing.table;

import java.util.List;
import java.util.Optional;

/**
 * The name that a JPA mapping gives a table, before a {@link NamingStrategy} is applied.
 *
 * <p>Released API: keep its name, package and public members.
 *
 * @param declared whether the table's declaration states a name too
 */
public record EntityName(Optional<Identifier> schema, Identifier table, boolean declared) {

    /** Returns the distinct names that these strategies give the table, in lower case. */
    public List<String> under(List<NamingStrategy> strategies) {
        return strategies.stream()
                .map(strategy -> strategy.apply(table).lowerCase())
                .distinct()
                .toList();
    }

    /** Returns the names under all strategies. */
    public List<String> possible() {
        return under(List.of(NamingStrategy.values()));
    }

    /** Whether the mapping says nothing beyond this name, apart from its case. */
    public boolean isOnly(TableName name) {
        return schema.isEmpty() && possible().equals(List.of(name.name()));
    }

    /** Combines two mappings of one declared name. If they disagree on the schema, it is unknown. */
    EntityName and(EntityName other) {
        boolean agree = schema.map(Identifier::lowerCase).equals(other.schema.map(Identifier::lowerCase));
        return new EntityName(agree ? schema : Optional.empty(), table, declared || other.declared);
    }
}
