package dev.fencing.java;

import dev.fencing.finding.NamedWrite;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the other inputs of a project say about its Java sources.
 *
 * @param answering the qualified names of the mapper methods whose update count must be tested
 * @param statements the tables that each statement of a mapper file leaves to its callers to fence, by the qualified
 *     name of its method
 * @param mapperSql the texts of each statement of a mapper file, by the qualified name of its method
 * @param named the writes in other files that code can run by a name
 * @param otherFiles the paths of the sources that are known but not checked
 * @param unreliable the mappers that have a cache, and the statements of which {@code mapperSql} does not have every
 *     text
 */
public record ProjectInputs(
        Set<String> answering,
        Map<String, List<TableName>> statements,
        Map<String, List<SqlSource>> mapperSql,
        Set<String> otherFiles,
        List<NamedWrite> named,
        Set<String> unreliable) {

    public static final ProjectInputs NONE =
            new ProjectInputs(Set.of(), Map.of(), Map.of(), Set.of(), List.of(), Set.of());

    public ProjectInputs {
        answering = Set.copyOf(answering);
        statements = Map.copyOf(statements);
        mapperSql = Map.copyOf(mapperSql);
        otherFiles = Set.copyOf(otherFiles);
    }
}
