package dev.fencing.code.commit.rows;

import dev.fencing.code.commit.claimcheck.FlawListener;
import dev.fencing.code.commit.claimcheck.GapListener;
import dev.fencing.code.commit.claimcheck.MissListener;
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
