package dev.fencing.testing;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What the user has set in a {@link TakeoverCheck}. */
record Scenario(
        String table,
        String lease,
        List<String> ignored,
        List<String> epochTables,
        Takeover.Action enqueue,
        Takeover.Action worker,
        Takeover.Action successor,
        Optional<Takeover.Action> reaper,
        Optional<Takeover.Action> cancel,
        Optional<String> expiry,
        boolean mayRunAgain,
        boolean undoes,
        Duration timeout) {

    boolean ignores(Table other) {
        return ignored.stream().anyMatch(other::isNamed);
    }

    boolean hasEpochPredicate(Table other) {
        return epochTables.stream().anyMatch(other::isNamed);
    }
}
