package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Limit;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.writes.Write;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects the parts of a statement's dynamic SQL that were not evaluated because a limit was reached. */
final class SkippedDynamicSql {

    private final Set<List<Tokens>> parts = Collections.newSetFromMap(new IdentityHashMap<>());
    private Optional<Limit> first = Optional.empty();

    void add(Limit limit, List<Tokens> skipped) {
        first = first.or(() -> Optional.of(limit));
        parts.add(skipped);
    }

    /**
     * If anything was skipped, adds a {@link Write.Unread} for the statement and returns true.
     *
     * @param executed see {@link Write.Unread#executed()}
     */
    boolean report(ParseContext context, Tokens statement, boolean executed) {
        first.ifPresent(limit ->
                context.add(new Write.Unread(statement, context.writeScope(), limit, List.copyOf(parts), executed)));
        return first.isPresent();
    }
}
