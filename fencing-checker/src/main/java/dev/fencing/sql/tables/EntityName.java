package dev.fencing.sql.tables;

import java.util.List;
import java.util.Optional;

/**
 * The name that a mapping gives a table, before a {@link NamingStrategy} or a prefix is applied.
 *
 * @param declared whether the table's declaration states a name too
 */
public record EntityName(Optional<Identifier> schema, Identifier table, boolean declared, Kind kind) {

    /** What decides the real name. */
    public enum Kind {
        /** Hibernate's naming strategy. */
        JPA,
        /** The same, but the class is only a superclass of entities, so the table may not exist. */
        ABSTRACT,
        /** The table prefix of MyBatis-Plus. */
        PREFIXED
    }

    /** Returns the same name, given whether the table's declaration states one too. */
    public EntityName as(boolean isDeclared) {
        return new EntityName(schema, table, isDeclared, kind);
    }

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
        return kind == Kind.JPA && schema.isEmpty() && possible().equals(List.of(name.name()));
    }

    /** Combines two mappings of one declared name. If they disagree on the schema, it is unknown. */
    EntityName and(EntityName other) {
        boolean agree = schema.map(Identifier::lowerCase).equals(other.schema.map(Identifier::lowerCase));
        return new EntityName(
                agree ? schema : Optional.empty(),
                table,
                declared || other.declared,
                kind == other.kind ? kind : Kind.JPA);
    }
}
