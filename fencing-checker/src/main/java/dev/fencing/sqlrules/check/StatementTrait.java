package dev.fencing.sqlrules.check;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.claim.HolderColumns;
import dev.fencing.sql.proof.fence.JobRowQuery;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A further fact about a statement, by which the Java analysis recognises a mistake of a worker. */
public enum StatementTrait {
    /** It reads a claim table by neither its key nor its epoch, so it may return jobs of other claims. */
    SEARCHES_JOBS,
    /** It writes a table that is not declared. */
    WRITES_UNDECLARED,
    /** It sets the lease of a job, and leaves its status and its epoch as they are. */
    RENEWS;

    static Set<StatementTrait> of(ParsedSql sql, Declarations declarations) {
        Set<StatementTrait> traits = EnumSet.noneOf(StatementTrait.class);
        if (sql.writes().isEmpty()
                && JobRowQuery.of(sql.tokens(), declarations)
                        .filter(StatementTrait::searches)
                        .isPresent()) {
            traits.add(SEARCHES_JOBS);
        }
        for (Write write : sql.writes()) {
            Optional<TableName> table = Target.tableOf(write);
            Optional<ClaimTable> jobs = table.flatMap(declarations::claim);
            if (table.isPresent()
                    && jobs.isEmpty()
                    && table.flatMap(declarations::fenced).isEmpty()) {
                traits.add(WRITES_UNDECLARED);
            } else if (jobs.isPresent() && write instanceof Write.Update update && renews(update, jobs.get())) {
                traits.add(RENEWS);
            }
        }
        return traits;
    }

    private static boolean searches(JobRowQuery query) {
        ClaimTable table = query.table();
        Tokens where = query.select().where();
        Set<String> names =
                where.list().stream().filter(Token::isName).map(where::nameOf).collect(Collectors.toSet());
        if (names.contains(table.epochColumn()) || where.has(TokenKind.HOLE)) {
            return false;
        }
        // Without a declared key, a column such as job_id may be the key.
        return Collections.disjoint(names, table.keyColumns())
                && (!table.declaredKey().isEmpty()
                        || names.stream().anyMatch(each -> HolderColumns.isOne(table, each)));
    }

    private static boolean renews(Write.Update update, ClaimTable table) {
        List<String> columns =
                update.assignments().stream().map(Assignment::column).toList();
        return columns.contains(table.leaseColumn())
                && !columns.contains(table.statusColumn())
                && !columns.contains(table.epochColumn());
    }
}
