package dev.fencing.sqlrules.fix;

import dev.fencing.finding.Edit;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Builds the edits that add the epoch to the clauses of one statement. Methods return a list of candidates, each of
 * which is a list of edits.
 *
 * @param operator how the row's epoch must compare with the claim's: {@code <}, {@code <=} or {@code =}
 * @param wrongEpoch the expression that the statement uses instead of the claim's epoch, if any
 */
record EpochClauses(StatementLayout layout, String epochColumn, String operator, Optional<Tokens> wrongEpoch) {

    /**
     * A single candidate with no edits, for a clause that needs no change. An empty list would mean that no fix exists.
     */
    static final List<List<Edit>> NO_CHANGE = List.of(List.of());

    /**
     * Returns every pairing of a candidate from {@code some} with one from {@code others}, with their edits joined. For
     * example, it pairs the fixes for a SET list with the fixes for the WHERE clause.
     */
    static List<List<Edit>> combine(List<List<Edit>> some, List<List<Edit>> others) {
        List<List<Edit>> combined = new ArrayList<>();
        for (List<Edit> one : some) {
            for (List<Edit> other : others) {
                List<Edit> together = new ArrayList<>(one);
                together.addAll(other);
                combined.add(together);
            }
        }
        return combined;
    }

    /** Returns the epoch column, qualified with the table's name or alias as the statement spells it. */
    String column(String table) {
        return layout.spelled(table).orElse(table) + "." + epochColumn;
    }

    /**
     * Returns the candidates that make the WHERE clause compare the epoch.
     *
     * @param whereOffset where a WHERE clause can be inserted if there is none
     * @param column the epoch column, qualified if necessary
     */
    List<List<Edit>> withEpochPredicate(Condition condition, OptionalInt whereOffset, String column, String epoch) {
        String predicate = column + " " + operator + " " + epoch;
        Optional<Tokens> where = condition.parts().stream()
                .filter(part -> layout.precedes("WHERE", part))
                .findFirst();
        if (where.isPresent()) {
            return restrict(where.get(), predicate, epoch);
        }
        return whereOffset.isPresent()
                ? List.of(List.of(FixEdits.insert(whereOffset.getAsInt(), " WHERE " + predicate)))
                : List.of();
    }

    /**
     * Returns the candidates that make an existing condition compare the epoch, least invasive first: correct an
     * operator, replace a wrong value by {@code epoch}, or append {@code AND predicate}.
     */
    List<List<Edit>> restrict(Tokens condition, String predicate, String epoch) {
        List<List<Edit>> candidates = new ArrayList<>();
        comparison(condition).ifPresent(edit -> candidates.add(List.of(edit)));
        wrongEpoch
                .filter(c -> isWithin(c, condition))
                .ifPresent(c -> candidates.add(List.of(FixEdits.replace(c, epoch))));

        candidates.add(and(condition, predicate));
        return candidates;
    }

    /**
     * Turns {@code a OR b OR epoch < ?} into {@code (a OR b) AND epoch < ?}. The comparison must be the first or the
     * last branch, so that the parameters keep their order.
     */
    List<List<Edit>> withoutOr(Tokens condition) {
        int from = layout.indexAt(condition.start());
        int to = from + condition.size();
        List<Integer> ors = layout.indexesOf("OR").stream()
                .filter(i -> from < i && i < to - 1)
                .toList();
        List<Integer> epochs = IntStream.range(from, to)
                .filter(i -> layout.isNamed(i, epochColumn))
                .boxed()
                .toList();
        Optional<Edit> comparison = comparison(condition);
        if (ors.isEmpty() || epochs.size() != 1 || comparison.isEmpty()) {
            return List.of();
        }
        boolean isFirst = epochs.get(0) < ors.get(0);
        int or = ors.get(isFirst ? 0 : ors.size() - 1);
        List<Edit> edits = new ArrayList<>(List.of(
                comparison.get(), FixEdits.replace(layout.tokens().part(or, or + 1), "AND")));
        if (ors.size() > 1) {
            Tokens rows =
                    isFirst ? layout.tokens().part(or + 1, to) : layout.tokens().part(from, or);
            edits.addAll(List.of(FixEdits.insert(rows.start(), "("), FixEdits.insert(rows.end(), ")")));
        }
        boolean isWholeBranch =
                isFirst ? !layout.has(from, or, "AND") : epochs.get(0) > or && !layout.has(or, to, "AND");
        return isWholeBranch ? List.of(edits) : List.of();
    }

    /**
     * Finds a comparison of the epoch column with a parameter and corrects its operator, for example from {@code epoch
     * = ?} to {@code epoch < ?}.
     */
    private Optional<Edit> comparison(Tokens condition) {
        int from = layout.indexAt(condition.start());
        int to = from + condition.size();
        for (int i = from; i < to; i = layout.next(i)) {
            if (!layout.isNamed(i, epochColumn)) {
                continue;
            }
            if (EpochSpelling.isComparison(layout, i + 1) && layout.isParameter(i + 2)) {
                return Optional.of(FixEdits.replace(layout.tokens().part(i + 1, i + 2), operator));
            }
            int name = layout.tokens().is(i - 1, ".") ? i - 2 : i;
            if (EpochSpelling.isComparison(layout, name - 1) && layout.isParameter(name - 2)) {
                return Optional.of(FixEdits.replace(layout.tokens().part(name - 1, name), operator.replace('<', '>')));
            }
        }
        return Optional.empty();
    }

    /** Appends {@code AND predicate}. A condition that contains OR is first put in parentheses. */
    List<Edit> and(Tokens condition, String predicate) {
        int from = layout.indexAt(condition.start());
        int to = from + condition.size();
        if (!layout.has(from, to, "OR", "||", "XOR")) {
            return List.of(FixEdits.insert(condition.end(), " AND " + predicate));
        }
        return List.of(FixEdits.insert(condition.start(), "("), FixEdits.insert(condition.end(), ") AND " + predicate));
    }

    /**
     * Returns the candidate that makes a SET list assign {@code value} to the epoch column. The result is empty if the
     * SET list is empty or has an assignment without a value.
     */
    List<List<Edit>> stores(List<Assignment> assignments, String value) {
        return stores(assignments, epochColumn, value);
    }

    /** The same, with the column as it is written if the last assignment has no qualifier to copy. */
    List<List<Edit>> stores(List<Assignment> assignments, String written, String value) {
        List<Edit> edits = new ArrayList<>();
        boolean assigned = false;
        for (Assignment assignment : assignments) {
            if (assignment.value().isEmpty()) {
                return List.of();
            }
            if (assignment.column().equals(epochColumn)) {
                assigned = true;
                if (!assignment.value().asWritten().equals(value)) {
                    edits.add(FixEdits.replace(assignment.value(), value));
                }
            }
        }
        if (!assigned && !assignments.isEmpty()) {
            Assignment last = assignments.get(assignments.size() - 1);
            String column = last.qualifier().map(this::column).orElse(written);
            edits.add(FixEdits.insert(layout.endOfAssignment(last.value().end()), ", " + column + " = " + value));
        }
        return assignments.isEmpty() ? List.of() : List.of(edits);
    }

    /** Returns the offset after a SET list at which a WHERE clause can be inserted. */
    OptionalInt whereOffsetAfter(List<Assignment> assignments) {
        if (assignments.isEmpty()) {
            return OptionalInt.empty();
        }
        int end = layout.endOfAssignment(
                assignments.get(assignments.size() - 1).value().end());
        return layout.endsBeforeWhere(end) ? OptionalInt.of(end) : OptionalInt.empty();
    }

    private static boolean isWithin(Tokens inner, Tokens outer) {
        return inner.text() == outer.text() && inner.start() >= outer.start() && inner.end() <= outer.end();
    }
}
