package dev.fencing.sqlrules.survey;

import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.context.SeenUpdate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * What the search for job tables needs to know besides the Java sources.
 *
 * @param mapperSql the queries in mapper files, by the qualified names of their methods
 * @param keys gives the keys that the schema shows for a table
 */
public record JobTableSearch(
        Collection<SeenUpdate> writes, Map<String, String> mapperSql, Function<TableName, TableKeys> keys) {
    /**
     * A job table, with the methods that probably need {@code @ClaimStatement}.
     *
     * @param counting the claims that can return no more than a count
     * @param testCalls the calls that give a takeover test its worker and reaper
     */
    public record Table(InferredTable inferred, List<String> claimMethods, List<String> counting, String testCalls) {}

    /** The job tables, and the likely claims of tables whose names are computed. */
    public record Result(List<Table> tables, List<SurveyedStatement> computed) {}
}
