package dev.fencing.java.claims.transactions.rows;

import dev.fencing.java.claims.transactions.claimcheck.FlawListener;
import dev.fencing.java.claims.transactions.claimcheck.GapListener;
import dev.fencing.java.claims.transactions.claimcheck.MissListener;
import java.util.Optional;

/** Those hooks of a question that the code for locked rows calls. */
public record RowHooks(
        GapListener gaps,
        FlawListener flaws,
        MissListener misses,
        ComparisonJudge judge,
        ComparisonListener comparisons,
        RowListener rows,
        Optional<EntityListener> entities) {}
