package dev.fencing.sql.schema;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Records which tables and views a search has visited. A view may reach one table by several routes, such as two
 * branches of a UNION ALL, and each route may give the epoch column another name. So a second route is visited as one
 * that hides every column, and further routes are skipped, which keeps the search linear.
 */
final class VisitedRelations {

    private final Map<Object, AffectedTable> first = new HashMap<>();
    private final Set<Object> visitedTwice = new HashSet<>();

    /** Returns the entry to visit for a table or name that the search has reached; empty to skip it. */
    @SuppressWarnings("ReferenceEquality") // each route is its own object, and equals would compare all of its views
    Optional<AffectedTable> admit(AffectedTable next) {
        Object key = next.table().<Object>map(Table::id).orElse(next.name());
        AffectedTable earlier = first.putIfAbsent(key, next);
        if (earlier == null) {
            return Optional.of(next);
        }
        if (earlier.through().orElse(null) == next.through().orElse(null) || !visitedTwice.add(key)) {
            return Optional.empty();
        }
        ViewQuery.From from = new ViewQuery.From(next.name(), next.name().name());
        ViewQuery noColumns = new ViewQuery(Optional.empty(), List.of(), List.of(from));
        AffectedTable.View hiding = new AffectedTable.View(noColumns, from, Optional.empty(), Optional.empty());
        return Optional.of(new AffectedTable(next.name(), next.table(), Optional.of(hiding)));
    }
}
