package dev.fencing.code.value;

import dev.fencing.code.value.SqlUse.Bound;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.text.TextExpression;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The entries of a map, parameter source or bean. An entry covers every value that was ever put under its name. */
public final class NamedValues {

    /** A source of further entries, such as a map from elsewhere or the properties of an object. */
    @FunctionalInterface
    public interface Others {
        Optional<Bound> get(String name);
    }

    private final Map<String, Bound> values = new LinkedHashMap<>();
    private final Map<String, TextExpression> texts = new LinkedHashMap<>();
    private final List<Others> others = new ArrayList<>();
    private final List<Bound> nameless = new ArrayList<>();
    private final Mutations mutations;

    /** If this is the join of several objects, those objects. */
    private final Set<NamedValues> joined = new LinkedHashSet<>();

    /** The objects that may be the same as this one. */
    private final List<NamedValues> aliases = new ArrayList<>();

    private boolean open;
    private Predicate<String> constant = name -> false;
    private boolean shared;

    public NamedValues() {
        this(new Memory());
    }

    public NamedValues(Memory memory) {
        this(new Mutations(memory));
    }

    private NamedValues(Mutations mutations) {
        this.mutations = mutations;
    }

    public void put(String name, Bound value) {
        mutations.record(name);
        values.merge(name, value, Bound::or);
        aliases.forEach(alias -> alias.values.merge(name, value, Bound::or));
    }

    /** Puts a value under an unknown name. */
    public void put(Bound value) {
        nameless.add(value);
        open = true;
    }

    public void putAll(NamedValues more) {
        more.values.keySet().stream().filter(more::isDefinite).forEach(mutations::record);
        copy(more);
    }

    private void copy(NamedValues more) {
        List.copyOf(more.values.keySet())
                .forEach(name -> values.merge(name, more.get(name).orElseThrow(), Bound::or));
        more.texts.forEach(this::keep);
        others.addAll(
                more.others.stream().filter(each -> !others.contains(each)).toList());
        nameless.addAll(
                more.nameless.stream().filter(each -> !nameless.contains(each)).toList());
        open |= more.open;
    }

    public void others(Others more) {
        others.add(more);
        open = true;
    }

    /** Whether every known entry is the claim's epoch. */
    public boolean isOfClaims() {
        return others.isEmpty()
                && !(values.isEmpty() && nameless.isEmpty())
                && Stream.concat(values.values().stream(), nameless.stream())
                        .allMatch(each -> each.source() instanceof Source.Claim);
    }

    /** Returns the value for a name that was not put explicitly. */
    public Optional<SqlUse.Bound> other(String name) {
        Optional<SqlUse.Bound> any = nameless.stream()
                .filter(each -> !(each.source() instanceof Source.Other))
                .findFirst();
        if (any.isPresent()) {
            return Optional.of(new SqlUse.Bound(new Source.Unknown(), any.get().at()));
        }
        return others.stream()
                .flatMap(each -> each.get(name).stream())
                .findFirst()
                .or(() -> nameless.stream().findFirst());
    }

    /** The same values, each with this before its name. */
    public NamedValues withPrefix(String prefix) {
        NamedValues all = new NamedValues();
        values.forEach((name, value) -> all.put(prefix + name, value));
        all.others(name -> name.startsWith(prefix) ? other(name.substring(prefix.length())) : Optional.empty());
        return all;
    }

    /** Returns an object that is either this one or the other. */
    public NamedValues or(NamedValues another) {
        if (this == another) {
            return this;
        }
        NamedValues either = new NamedValues(mutations.forJoin());
        for (NamedValues each : List.of(this, another)) {
            either.copy(each);
            either.joined.add(each);
            either.aliases.add(each);
            each.aliases.add(either);
        }
        return either;
    }

    public void keep(String name, TextExpression text) {
        texts.merge(name, text, TextExpression::either);
    }

    public Map<String, TextExpression> texts() {
        return texts;
    }

    /** Notes that there may be unknown entries. */
    public void open() {
        open = true;
    }

    public boolean isOpen() {
        return open;
    }

    /** Whether every path to the current point has put a value under this name. */
    public boolean isDefinite(String name) {
        return mutations.isDefinite(name)
                || (!joined.isEmpty() && joined.stream().allMatch(each -> each.isDefinite(name)));
    }

    public Optional<Bound> get(String name) {
        return Optional.ofNullable(values.get(name))
                .map(value -> shared && !constant.test(name) ? value.unproved() : value)
                .map(value -> isDefinite(name)
                        ? value
                        : other(name).map(earlier -> earlier.or(value)).orElse(value));
    }

    public Map<String, Bound> all() {
        return values;
    }

    /** Whether an entry is the claim's epoch. */
    public boolean hasClaim() {
        return values.values().stream().anyMatch(each -> each.source() instanceof Source.Claim);
    }

    /** Notes that entries may have been replaced by a value. */
    public void mayReplace(Predicate<String> names, Bound value) {
        Stream.concat(Stream.of(this), aliases.stream())
                .forEach(each -> each.values.replaceAll(
                        (name, old) -> names.test(name) && !each.constant.test(name) ? old.or(value) : old));
    }

    /** Notes that code which is not evaluated may replace entries at any time. */
    public void share() {
        Stream.concat(Stream.of(this), aliases.stream()).forEach(each -> each.shared = true);
    }

    /** Notes that no other code can replace these entries. */
    public NamedValues freeze(Predicate<String> names) {
        constant = names;
        return this;
    }

    /** Whether entries come from an object whose contents are not tracked. */
    public boolean hasOthers() {
        return !others.isEmpty();
    }
}
