package dev.fencing.code.checks.claims;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.checks.file.FileFindings;
import dev.fencing.code.models.orm.EntityQueries;
import dev.fencing.code.models.orm.LockedQueries;
import dev.fencing.code.queries.DeclaredSql;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.summary.ClaimContext;
import dev.fencing.code.summary.PassedConstants;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.JavaPlace;
import dev.fencing.rule.WriteContext;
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
 * <p>This claim check still passes after a cancel that changes only the status. To find that, the query goes to the SQL
 * engine with {@code FOR UPDATE} appended. Only findings about the order of statements are kept, and no write is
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
                                            check(member, use.at(), text, ClaimContext.of(body, use), findings))));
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
