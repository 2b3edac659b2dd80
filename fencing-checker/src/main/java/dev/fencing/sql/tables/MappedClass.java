package dev.fencing.sql.tables;

import dev.fencing.sql.SqlText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An entity defined in an ORM mapping file.
 *
 * @param type the qualified class name
 * @param name the entity name in queries
 * @param tables the tables that it maps; empty if the class determines them
 * @param attributes the attribute names, by lower-case column name
 * @param readOnly whether the entity is immutable
 * @param update its custom UPDATE statement, if any
 * @param relations its cascading associations
 * @param properties the names of all its properties, if the file stores only those that it lists
 */
public record MappedClass(
        String type,
        String name,
        List<TableName> tables,
        Map<String, String> attributes,
        boolean readOnly,
        Optional<SqlText> update,
        List<MappedRelation> relations,
        Optional<Set<String>> properties) {

    public MappedClass {
        tables = List.copyOf(tables);
        attributes = Map.copyOf(attributes);
        relations = List.copyOf(relations);
    }
}
