package dev.fencing.code.checks;

import dev.fencing.code.commit.goals.TransactionProofs;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.models.orm.EntityQueries;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.summary.Demand;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.rule.context.Protocols;
import dev.fencing.sql.SqlSource;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableName;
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
        Protocols protocols,
        EntityQueries queries,
        MethodSummaries summaries,
        TransactionProofs proofs,
        Demand demand,
        OrmAnalysis orm) {

    /** Whether a text contains the name of a declared table, even as a part of a word. */
    boolean mentionsTable(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        return declarations.names().stream().map(TableName::name).anyMatch(lower::contains);
    }
}
