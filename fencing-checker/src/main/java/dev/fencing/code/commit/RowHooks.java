package dev.fencing.code.commit;

import java.util.Optional;

/** Those hooks of a question that the code for locked rows calls. */
record RowHooks(
        GapListener gaps,
        FlawListener flaws,
        MissListener misses,
        ComparisonJudge judge,
        ComparisonListener comparisons,
        RowListener rows,
        Optional<EntityListener> entities) {}
