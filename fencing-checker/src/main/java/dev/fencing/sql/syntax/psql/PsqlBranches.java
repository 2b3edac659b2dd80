package dev.fencing.sql.syntax.psql;

import dev.fencing.sql.syntax.psql.PsqlValues.Value;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks psql variables through {@code \if} blocks, where any branch may run.
 *
 * <p>After the block, a variable is known only if every branch leaves the same value in it. Each assignment is
 * processed once, however many branches there are.
 */
final class PsqlBranches {

    private final Map<String, Value> values = new HashMap<>();
    private final Deque<IfBlock> open = new ArrayDeque<>();

    /** An {@code \if} block that has not ended yet. */
    private static final class IfBlock {

        /** The values that variables had before the current branch changed them. */
        private final Map<String, Optional<Value>> before = new HashMap<>();

        private final Map<String, BranchResults> results = new HashMap<>();
        private int branches;
        private boolean hasElse;
    }

    /**
     * The value that one variable has at the end of those branches of an {@code \if} block that change it.
     *
     * @param branches the number of branches that change it
     * @param value its value after the first such branch; empty if that branch unsets it
     * @param same whether all such branches leave the same value
     */
    private record BranchResults(int branches, Optional<Value> value, boolean same) {

        BranchResults and(Optional<Value> other) {
            return new BranchResults(branches + 1, value, same && value.equals(other));
        }
    }

    Optional<Value> get(String name) {
        return Optional.ofNullable(values.get(name));
    }

    void set(String name, Optional<Value> value) {
        Optional<Value> old = value.isPresent()
                ? Optional.ofNullable(values.put(name, value.get()))
                : Optional.ofNullable(values.remove(name));
        if (!open.isEmpty()) {
            open.peek().before.putIfAbsent(name, old);
        }
    }

    void begin() {
        open.push(new IfBlock());
    }

    /**
     * Starts the next branch.
     *
     * @param last whether it is the {@code \else} branch
     */
    void next(boolean last) {
        if (!open.isEmpty()) {
            endBranch();
            open.peek().hasElse |= last;
        }
    }

    void end() {
        if (!open.isEmpty()) {
            endBranch();
            IfBlock ended = open.pop();
            ended.results.forEach((name, results) -> set(name, valueAfter(ended, name, results)));
        }
    }

    private Optional<Value> valueAfter(IfBlock ended, String name, BranchResults results) {
        boolean always = ended.hasElse && results.branches == ended.branches;
        boolean same = results.same && (always || results.value.equals(get(name)));
        return same ? results.value : Optional.of(PsqlValues.UNKNOWN);
    }

    /**
     * Records the values of the variables at the end of a branch. Then restores their values from before the
     * {@code \if}, because the next branch starts from those.
     */
    private void endBranch() {
        IfBlock block = open.element();
        block.branches++;
        block.before.forEach((name, before) -> {
            Optional<Value> end = get(name);
            block.results.merge(name, new BranchResults(1, end, true), (known, one) -> known.and(end));
            if (before.isPresent()) {
                values.put(name, before.get());
            } else {
                values.remove(name);
            }
        });
        block.before.clear();
    }
}
