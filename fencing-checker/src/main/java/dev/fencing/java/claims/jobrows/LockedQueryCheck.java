package dev.fencing.java.claims.jobrows;

import dev.fencing.finding.JavaPlace;
import dev.fencing.finding.WriteContext;
import dev.fencing.java.flow.models.orm.EntityQueries;
import dev.fencing.java.flow.models.orm.LockedQueries;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.summaries.PassedConstants;
import dev.fencing.java.jobs.summaries.StatementContext;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.SqlText;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes the queries to which JPA adds a lock steps of their claim table's protocol. Their text does not show the lock.
 *
 * <pre>{@code
 * // with @Lock(PESSIMISTIC_WRITE)
 * Optional<Job> findByIdAndEpoch(long id, long epoch);
 * }</pre>
 *
 * <p>This claim check still passes after a cancel that changes only the status. To find that, the query goes to the
 * rules for SQL with {@code FOR UPDATE} appended. Only findings about the order of statements are kept, and no write is
 * accepted here.
 */
public record LockedQueryCheck(DeclaredSql declared, EntityQueries queries) {

    public void check(SourceFile file, List<MethodState> bodies, FileFindings findings) {
        if (queries.declarations().claims().isEmpty()) {
            return;
        }
        ProgramIndex module = declared.module();
        for (Member method : CallGraph.of(module).members(file)) {
            if (LockedQueries.isLocked(method)) {
                for (SqlUse use : declared.withDerived(module.methods().callee(method))) {
                    WriteContext context = PassedConstants.of(module).contextOf(method, use);
                    texts(use).forEach(text -> check(method, method.method().span(), text, context, findings));
                }
            }
        }
        for (MethodState body : bodies) {
            body.place()
                    .member()
                    .filter(any -> !body.place().claims())
                    .ifPresent(member -> body.callsInOrder().stream()
                            .filter(call ->
                                    !body.executedBy(call).isEmpty() && LockedQueries.isLocked(body.syntax(), call))
                            .flatMap(call -> body.executedBy(call).stream().map(MethodState.Execution::use))
                            .forEach(use -> texts(use)
                                    .forEach(text ->
                                            check(member, use.at(), text, StatementContext.of(body, use), findings))));
        }
    }

    private Stream<String> texts(SqlUse use) {
        return declared.texts(use).map(sql -> sql.text().text());
    }

    private void check(Member member, Span at, String query, WriteContext context, FileFindings findings) {
        SqlText locking =
                SqlText.builder().appendAt(query + " FOR UPDATE", at.start()).build();
        JavaPlace place = RowStatementCheck.placeOf(false, false, context);
        queries.check(member.in().file().path(), declared.module().sql().parse(locking), place).findings().stream()
                .filter(finding -> finding.evidence().order().isPresent())
                .forEach(finding -> findings.add(findings.allowances(member), finding));
    }
}
