package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.claimcheck.FlawListener;
import dev.fencing.java.claims.transactions.claimcheck.GapListener;
import dev.fencing.java.claims.transactions.claimcheck.MissListener;
import dev.fencing.java.claims.transactions.claimcheck.PairingListener;
import dev.fencing.java.claims.transactions.rows.ComparisonJudge;
import dev.fencing.java.claims.transactions.rows.ComparisonListener;
import dev.fencing.java.claims.transactions.rows.EntityListener;
import dev.fencing.java.claims.transactions.rows.RowHooks;
import dev.fencing.java.claims.transactions.rows.RowListener;
import dev.fencing.java.claims.transactions.state.Site;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import java.util.Optional;
import java.util.Set;

/** Lists the interfaces that a {@link Goal} may implement, each with what happens if it does not. */
final class Hooks {

    final SiteGoal sites;
    final OperandGoal operands;
    final PairingListener pairings;
    final GapListener gaps;
    final FlawListener flaws;
    final MissListener misses;
    final RowHooks rows;

    /** {@code listed} knows the claim checks in Java that have been found already. */
    Hooks(Goal goal, ComparisonJudge listed) {
        sites = goal instanceof SiteGoal own ? own : new NoSites();
        operands = goal instanceof OperandGoal own ? own : (call, keys) -> {};
        pairings = goal instanceof PairingListener own ? own : pairing -> {};
        gaps = goal instanceof GapListener own ? own : (site, fault) -> {};
        flaws = goal instanceof FlawListener own ? own : fault -> {};
        misses = goal instanceof MissListener own ? own : (connection, checked, result) -> result.state();
        rows = new RowHooks(
                gaps,
                flaws,
                misses,
                goal instanceof ComparisonJudge own ? own : listed,
                goal instanceof ComparisonListener own ? own : (frame, test, table, epoch, state) -> {},
                goal instanceof RowListener own ? own : field -> {},
                goal instanceof EntityListener own ? Optional.of(own) : Optional.empty());
    }

    private record NoSites() implements SiteGoal {

        @Override
        public boolean isReachedFrom(Member member) {
            return false;
        }

        @Override
        public Set<Site> sitesAt(Span root, TypedBody body, Optional<Expression> code) {
            return Set.of();
        }

        @Override
        public void giveUp(Span root, Gap limit) {}
    }
}
