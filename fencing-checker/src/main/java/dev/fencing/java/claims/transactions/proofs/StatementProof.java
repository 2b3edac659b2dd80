package dev.fencing.java.claims.transactions.proofs;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.claimcheck.StatementInRun;
import dev.fencing.java.claims.transactions.interpreter.SiteExecution;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.rows.LockedRowStore;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.Site;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.statements.ExecutedSql;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.tables.RowLock;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Proves that a statement commits only together with a claim check and, if it {@code needsRow}, that it selects the
 * checked row by its key.
 *
 * <pre>{@code
 * if (jobs.renew(job.id(), job.epoch()) == 0) return;
 * jobs.setResult(job.parentId(), result);   // commits with the check, but its row is not held
 * }</pre>
 *
 * <p>The result is the weakest lock of any path and any text of the statement, so it holds whichever of them runs.
 */
final class StatementProof extends RowProof {
    private final Set<Span> calls;
    private final boolean needsRow;
    private RowLock lock = RowLock.OF_HELD_JOB;

    StatementProof(TransactionModel model, Member member, Set<Member> chain, Set<Span> calls, boolean needsRow) {
        super(model, member, chain);
        this.calls = calls;
        this.needsRow = needsRow;
    }

    RowLock lock() {
        return lock;
    }

    @Override
    Optional<Site> siteAt(Member in, Span code) {
        return calls.contains(code) && in.equals(member)
                ? Optional.of(new Site(code, in, code, "", false))
                : Optional.empty();
    }

    /**
     * Like any other write, it must take its values from checked claims only, and keep their locks until it commits.
     */
    @Override
    public State execute(SiteExecution execution, State before) {
        State state = before;
        for (Site site : execution.sites()) {
            met(site);
            if (state.on(execution.connection()).isEmpty()) {
                fail(site, Gap.NO_TRANSACTION);
            }
            state = state.update(execution.connection(), each -> each.write(site, execution.claimsIn(before)));
        }
        return state;
    }

    @Override
    public void sent(StatementInRun statement, LockedRowStore rows, State state) {
        Invocation call = statement.call();
        if (needsRow && !call.sites().isEmpty()) {
            RowLock weakest = statement.texts().stream()
                    .map(text -> lockOf(statement, text, rows, state))
                    .min(Comparator.naturalOrder())
                    .orElse(RowLock.NONE);
            lock = Collections.min(List.of(lock, weakest));
            if (weakest == RowLock.NONE) {
                call.sites().forEach(site -> fail(site, Gap.NO_CHECK));
            }
        } else if (needsRow) {
            // A helper executes the SQL that it is given, and its bindings are not followed.
            call.frame().call().sites().forEach(site -> fail(site, Gap.UNFOLLOWED));
        }
    }

    private RowLock lockOf(StatementInRun statement, ExecutedSql.Sql text, LockedRowStore rows, State state) {
        return text.role().rowWrite().stream()
                .flatMap(write -> rows.withKey(
                        model.sql().tableOf(write.table()),
                        statement.values(text, write.key(), state),
                        statement.connection(),
                        state))
                .map(row -> state.row(row).orElseThrow().lock())
                .max(Comparator.naturalOrder())
                .orElse(RowLock.NONE);
    }

    @Override
    public void giveUp(Span root, Gap reason) {
        model.limitedIn(member, reason);
        super.giveUp(root, reason);
    }

    @Override
    public boolean isLost() {
        return failures() > 0;
    }
}
