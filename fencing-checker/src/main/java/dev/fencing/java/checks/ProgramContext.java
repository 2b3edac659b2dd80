package dev.fencing.java.checks;

import dev.fencing.java.claims.ClaimAnalysis;
import dev.fencing.java.flow.models.orm.EntityQueries;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.summaries.MemberSelector;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.context.ProtocolCollector;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The inputs and analyses that the checks of all files share.
 *
 * @param today the date used to expire allowances
 * @param mapperSql the statements of the mapper files, by their ids
 * @param answering the qualified names of the mapper methods whose update count must be tested
 */
public record ProgramContext(
        ProgramIndex module,
        Declarations declarations,
        LocalDate today,
        Map<String, List<SqlSource>> mapperSql,
        Set<String> answering,
        ProtocolCollector protocols,
        EntityQueries queries,
        MethodSummaries summaries,
        ClaimAnalysis claims,
        MemberSelector demand,
        OrmAnalysis orm) {

    /** Whether a text contains the name of a declared table, even as a part of a word. */
    boolean mentionsTable(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        return declarations.names().stream().map(TableName::name).anyMatch(lower::contains);
    }
}
