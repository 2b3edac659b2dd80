package dev.fencing.java.values;

import dev.fencing.java.libraries.Library;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Value.Fragment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Conditions and assignments that are collected before their table is known. {@code AND} binds tighter than {@code OR}.
 */
public final class Wrapper implements Mutable {

    /** A part of the statement, and what replaces it unless every path adds it. */
    private record Part(Object change, Fragment definite, Optional<Fragment> otherwise) {}

    private Span at;
    private final Memory memory;
    private final Library library;
    private final Mutations mutations;
    private final List<Part> assignments = new ArrayList<>();
    private final List<List<Part>> groups = new ArrayList<>();

    private Fragment suffix = Fragment.NONE;
    private boolean escaped;
    private boolean isOfHelper;

    public Wrapper(Span at, Memory memory, Library library) {
        this.at = at;
        this.memory = memory;
        this.library = library;
        this.mutations = new Mutations(memory);
        groups.add(new ArrayList<>());
    }

    public void assign(Fragment target, Fragment value) {
        assignments.add(part(target.then(value), Optional.of(target.then(Fragment.unknown(at)))));
    }

    public void restrict(Fragment condition) {
        groups.get(groups.size() - 1).add(part(condition.enclosed(at), Optional.empty()));
    }

    /**
     * Adds text without parentheses. Even if only some paths add it, an {@code OR} in it bypasses the other conditions.
     */
    public void paste(Fragment sql, boolean sure) {
        Fragment perhaps = sql.or(Fragment.of("1 = 1", at));
        groups.get(groups.size() - 1).add(part(sure ? sql : perhaps, Optional.of(perhaps)));
    }

    /** Sets the text after all conditions. A later call may replace it. */
    public void endWith(Fragment sql) {
        suffix = suffix.or(Fragment.of(" ", at).then(sql));
    }

    public boolean hasSuffix() {
        return !suffix.equals(Fragment.NONE);
    }

    /** Adds a condition that proves nothing. */
    public void narrow() {
        groups.get(groups.size() - 1).add(new Part(new Object(), Fragment.NONE, Optional.empty()));
    }

    /** Starts an {@code OR} alternative. */
    public void nextGroup() {
        groups.add(new ArrayList<>());
    }

    /** Accounts for an unknown operation, which may select any rows. */
    @Override
    public void escape() {
        escaped = true;
    }

    /** Notes that it has been followed through a helper or its callback. */
    public void passHelper() {
        isOfHelper = true;
    }

    public boolean isOfHelper() {
        return isOfHelper;
    }

    /** Moves the positions of all parts to the call of a helper in another file. */
    public void moveTo(String helper, Span call) {
        UnaryOperator<Part> moved = part -> new Part(
                part.change(),
                part.definite().from(helper, call),
                part.otherwise().map(each -> each.from(helper, call)));
        at = call;
        passHelper();
        assignments.replaceAll(moved);
        groups.forEach(group -> group.replaceAll(moved));
        suffix = hasSuffix() ? suffix.from(helper, call) : suffix;
    }

    public Optional<Fragment> condition() {
        return groups.stream()
                .filter(group -> !group.isEmpty())
                .map(group -> resolve(group)
                        .reduce((one, other) -> one.then(" AND ", at).then(other))
                        .orElse(Fragment.unknown(at)))
                .reduce((one, other) -> one.then(" OR ", at).then(other))
                .or(() -> escaped ? Optional.of(Fragment.unknown(at)) : Optional.empty())
                .map(all -> escaped ? all.then(" OR ", at).then(Fragment.unknown(at)) : all);
    }

    /** Returns the statement for a table. */
    public BuiltStatement of(Fragment table, Operation.Verb verb, Span run) {
        BuiltStatement statement = new BuiltStatement(run, memory, verb, table, library, Operation.Language.SQL);
        resolve(assignments).forEach(each -> statement.change(parts -> parts.assign(each)));
        condition().ifPresent(all -> statement.restrict(List.of(hasSuffix() ? all.enclosed(at) : all), "AND"));
        Fragment end = suffix;
        statement.change(parts -> parts.endWith(end));
        if (mutations.isShared()) {
            statement.escape();
        }
        return statement;
    }

    private Part part(Fragment definite, Optional<Fragment> otherwise) {
        Object change = new Object();
        mutations.record(change);
        return new Part(change, definite, otherwise);
    }

    private Stream<Fragment> resolve(List<Part> parts) {
        return parts.stream()
                .flatMap(part ->
                        mutations.isDefinite(part.change()) ? Stream.of(part.definite()) : part.otherwise().stream());
    }

    @Override
    public void share() {
        mutations.share();
    }
}
