package dev.fencing.java.values;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.libraries.Library;
import dev.fencing.java.libraries.Operation.Language;
import dev.fencing.java.libraries.Operation.Verb;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Value.Fragment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The recorded steps of a query builder. A step that only some paths take proves nothing. */
public final class BuiltStatement implements Mutable {

    /** A step. {@code sure} is whether every path to the execution takes it. */
    @FunctionalInterface
    interface Change {
        void in(StatementParts parts, boolean sure);
    }

    private Span at;
    private Optional<Span> continuation = Optional.empty();
    private final Mutations mutations;
    private final Verb verb;
    private final Fragment table;
    private final Library library;
    private final Language language;
    private final List<Change> steps = new ArrayList<>();
    private int batches;
    private boolean enclosesConditions = true;
    private List<Boolean> sure = List.of();
    private Optional<SqlUse> use = Optional.empty();
    private Optional<SqlUse> batched = Optional.empty();

    /**
     * Starts a statement.
     *
     * @param language what the names in it are: entities or tables
     */
    public BuiltStatement(Span at, Memory memory, Verb verb, Fragment table, Library library, Language language) {
        this.mutations = new Mutations(memory);
        this.at = at;
        this.verb = verb;
        this.table = table;
        this.library = library;
        this.language = language;
    }

    /** Notes that the library joins conditions without parentheses, so that one {@code OR} bypasses all others. */
    public BuiltStatement withoutParentheses() {
        enclosesConditions = false;
        return this;
    }

    public Library library() {
        return library;
    }

    /** Notes that a helper has returned the statement to this call, which is its position once a step is added. */
    public void returnTo(Span call) {
        continuation = Optional.of(call);
        use = Optional.empty();
    }

    private void add(Change change) {
        at = continuation.orElse(at);
        mutations.record(batches + ":" + steps.size());
        steps.add(change);
        use = Optional.empty();
    }

    /** Assigns a column. The value is unknown unless {@code known} is set and every path assigns it. */
    public void assign(Fragment column, Fragment value, boolean known) {
        add((parts, always) -> parts.assign(column, value, known && always));
    }

    /** Adds conditions with {@code AND} or {@code OR}. An empty joiner replaces the earlier ones. */
    public void restrict(List<Fragment> more, String joiner) {
        restrict(more, () -> more, joiner);
    }

    /** The same for conditions of which more is known than their SQL. Only an upsert asks for their operands. */
    public void restrict(List<Fragment> more, Supplier<List<Fragment>> operands, String joiner) {
        List<Fragment> read = verb == Verb.INSERT ? operands.get() : List.of();
        add((parts, always) -> parts.restrict(more, read, joiner, always));
    }

    /** Makes a change whose effect does not depend on whether every path makes it. */
    public void change(Consumer<StatementParts> change) {
        add((parts, always) -> change.accept(parts));
    }

    /** Adds the statement to a batch and starts a new one. */
    public void batch() {
        batched = Optional.of(use());
        steps.clear();
        batches++;
        use = Optional.empty();
    }

    /** Returns the SQL and its bindings; the same instance until the builder changes. */
    public SqlUse use() {
        if (steps.isEmpty() && batched.isPresent()) {
            return batched.get();
        }
        Budget.spend(5L * steps.size());
        List<Boolean> now = IntStream.range(0, steps.size())
                .mapToObj(step -> mutations.isDefinite(batches + ":" + step))
                .toList();
        if (use.isEmpty() || !now.equals(sure)) {
            sure = now;
            use = Optional.of(made());
        }
        return use.get();
    }

    private SqlUse made() {
        StatementParts parts = new StatementParts(at, verb, table);
        for (int i = 0; i < steps.size(); i++) {
            steps.get(i).in(parts, sure.get(i));
        }
        if (mutations.isShared()) {
            parts.widen();
        }
        Fragment all = parts.whole();
        SqlUse made = new SqlUse(all.text(), at, true, Optional.of(library), language);
        all.bound().forEach(made::bind);
        made.mark(SqlUse.Trait.BUILT);
        made.setOperands(parts.operands().text());
        if (parts.isOpen()) {
            made.mark(SqlUse.Trait.UNKNOWN_COLUMNS);
        }
        return made;
    }

    @Override
    public void escape() {
        change(enclosesConditions ? StatementParts::widen : StatementParts::loosen);
    }

    @Override
    public void share() {
        mutations.share();
        use = Optional.empty();
    }
}
