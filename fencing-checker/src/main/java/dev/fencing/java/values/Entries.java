package dev.fencing.java.values;

import dev.fencing.finding.Provenance;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse.Bound;
import dev.fencing.java.values.strings.TextExpression;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The immutable contents of a map, parameter source or bean. */
public final class Entries {

    private static final Set<Predicate<String>> NO_CONSTANTS = Set.of(name -> false);

    public static final Entries NONE = new Entries();

    /** Supplies the entries that were not put explicitly, such as the properties of an object from elsewhere. */
    @FunctionalInterface
    public interface Others {
        Optional<Bound> get(String name);
    }

    private static final Bound UNKNOWN = new Bound(new Provenance.Unknown(), new Span(0, 0));

    private final Map<String, Bound> values = new LinkedHashMap<>();
    private final Set<String> definite = new HashSet<>();
    private final Map<String, TextExpression> texts = new LinkedHashMap<>();
    private final Set<Others> others = new LinkedHashSet<>();
    private final Map<Predicate<String>, Bound> nameless = new LinkedHashMap<>();
    /** An entry is constant if all of these hold for its name. */
    private Set<Predicate<String>> constant = NO_CONSTANTS;

    private boolean escaped;

    private Entries() {}

    /** Whether an entry is unknown only because the object may be one from elsewhere. */
    public static boolean isUntracked(Bound entry) {
        return entry.source() instanceof Provenance.Unknown && entry.at().equals(UNKNOWN.at());
    }

    public Optional<Bound> get(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /** Like {@link #get}, but also considers the entries that were not put under a known name. */
    public Optional<Bound> find(String name) {
        if (values.containsKey(name)) {
            return get(name);
        }
        Budget.spend(1 + nameless.size() + others.size());
        if (!isConstant(name)
                && nameless.values().stream().anyMatch(each -> !(each.source() instanceof Provenance.Other))) {
            return Optional.of(UNKNOWN);
        }
        return Stream.concat(
                        others.stream().flatMap(each -> each.get(name).stream()),
                        escaped && !isConstant(name) ? Stream.of(UNKNOWN) : Stream.empty())
                .reduce(Bound::or)
                .or(() -> nameless.values().stream().findFirst());
    }

    private boolean isConstant(String name) {
        return constant.stream().allMatch(each -> each.test(name));
    }

    public Map<String, Bound> all() {
        return Collections.unmodifiableMap(values);
    }

    public Map<String, TextExpression> texts() {
        return Collections.unmodifiableMap(texts);
    }

    /** Whether every path has put a value under this name. */
    public boolean isDefinite(String name) {
        return definite.contains(name);
    }

    public boolean hasClaim() {
        return values.values().stream().anyMatch(each -> each.source() instanceof Provenance.Claim);
    }

    boolean keepsClaimsIn(Entries next) {
        return values.entrySet().stream()
                .filter(each -> each.getValue().source() instanceof Provenance.Claim)
                .allMatch(each -> next.get(each.getKey())
                        .filter(now -> now.source() instanceof Provenance.Claim)
                        .isPresent());
    }

    /** Whether every entry is the claim's epoch. */
    public boolean isOfClaims() {
        return !hasOthers()
                && !(values.isEmpty() && nameless.isEmpty())
                && Stream.concat(values.values().stream(), nameless.values().stream())
                        .allMatch(each -> each.source() instanceof Provenance.Claim);
    }

    /** Whether entries come from code or an object that is not tracked. */
    public boolean hasOthers() {
        return escaped || !others.isEmpty();
    }

    /** Whether there may be entries with unknown names. */
    public boolean isOpen() {
        return hasOthers() || !nameless.isEmpty();
    }

    public Entries put(String name, Bound value) {
        if (values.size() >= Sequences.MAX_SIZE && !values.containsKey(name)) {
            return escaped ? this : edit(next -> next.escaped = true);
        }
        return edit(next -> {
            next.values.put(name, value);
            next.definite.add(name);
            next.texts.remove(name);
        });
    }

    /** Puts a value under an unknown one of these names. Equal predicates share one entry. */
    public Entries put(Predicate<String> names, Bound value) {
        return inexact(names).edit(next -> next.nameless.merge(names, value.inexact(), Bound::blur));
    }

    /** Puts a value, but keeps the origin of the one that was put before. */
    public Entries merge(String name, Bound value) {
        return put(name, get(name).map(value::or).orElse(value));
    }

    /** Does the same for all entries of another object. */
    public Entries merge(Entries more) {
        return edit(next -> next.add(more));
    }

    /** Puts all entries of another object. Where that may lack an entry, the present one may remain. */
    public Entries putAll(Entries more) {
        return mayReplace(name ->
                        (more.hasOthers() || more.nameless.keySet().stream().anyMatch(names -> names.test(name)))
                                && !more.isDefinite(name))
                .edit(next -> {
                    next.add(more);
                    more.values.forEach((name, value) -> next.values.put(
                            name,
                            more.isDefinite(name)
                                    ? value
                                    : find(name).map(value::or).orElse(value)));
                });
    }

    /** Notes that some entries may have been replaced by unknown values. */
    public Entries mayReplace(Predicate<String> names) {
        Predicate<String> replaced = names.and(name -> !isConstant(name));
        return edit(next -> {
            next.values.replaceAll((name, value) -> replaced.test(name) ? value.unproved() : value);
            next.texts.keySet().removeIf(replaced);
        });
    }

    /** Keeps only the origins of some entries, and forgets their exact values. */
    Entries inexact(Predicate<String> names) {
        return edit(next -> next.values.replaceAll((name, value) -> names.test(name) ? value.inexact() : value));
    }

    /** Notes that any entry may have been added or replaced. */
    public Entries unproved() {
        return mayReplace(any -> true).edit(next -> next.escaped = true);
    }

    public Entries withText(String name, TextExpression text) {
        return values.containsKey(name) ? edit(next -> next.texts.put(name, text)) : this;
    }

    public Entries mapTexts(UnaryOperator<TextExpression> change) {
        return edit(next -> next.texts.replaceAll((name, text) -> change.apply(text)));
    }

    public Entries withOthers(Others more) {
        return edit(next -> next.others.add(more));
    }

    /** Notes that no other code can replace these entries. */
    public Entries freeze(Predicate<String> names) {
        return edit(next -> next.constant = Set.of(names));
    }

    Entries withPrefix(String prefix) {
        return prefix.isEmpty()
                ? this
                : NONE.edit(next -> {
                    values.forEach((name, value) -> next.values.put(prefix + name, value));
                    next.others.add(
                            name -> name.startsWith(prefix) ? find(name.substring(prefix.length())) : Optional.empty());
                });
    }

    /** Joins two paths. An entry that one path lacks is harmless, because a statement fails without its parameter. */
    public Entries join(Entries other) {
        return edit(next -> {
            next.add(other);
            for (Entries side : List.of(this, other)) {
                next.values.replaceAll((name, value) -> value.source() instanceof Provenance.Other
                                && !value.source().equals(Lattice.NULL)
                        ? (side.find(name)
                                        .filter(each -> !each.or(value).equals(value))
                                        .isPresent()
                                ? value.inexact()
                                : value)
                        : side.find(name).map(value::or).orElse(value));
                next.definite.retainAll(side.definite);
                next.texts.keySet().removeIf(name -> side.values.containsKey(name) && !side.texts.containsKey(name));
            }
            next.constant = Stream.concat(constant.stream(), other.constant.stream())
                    .collect(Collectors.toCollection(LinkedHashSet::new));
        });
    }

    /** Returns what a further pass through a loop must leave unchanged. It has finitely many values. */
    List<?> signature() {
        return List.of(values, definite, texts.keySet(), Set.copyOf(nameless.values()), hasOthers());
    }

    private Entries edit(Consumer<Entries> change) {
        Entries next = new Entries();
        next.add(this);
        next.constant = constant;
        change.accept(next);
        return next;
    }

    private void add(Entries more) {
        Budget.spend(5 + more.values.size() + more.texts.size() + more.others.size() + more.nameless.size());
        more.values.forEach((name, value) -> values.merge(name, value, Bound::or));
        more.texts.forEach((name, text) -> texts.merge(name, text, TextExpression::either));
        definite.addAll(more.definite);
        others.addAll(more.others);
        more.nameless.forEach((names, value) -> nameless.merge(names, value, Bound::blur));
        escaped |= more.escaped;
    }
}
