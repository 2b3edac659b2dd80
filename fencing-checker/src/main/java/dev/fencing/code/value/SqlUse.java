package dev.fencing.code.value;

import dev.fencing.code.library.Library;
import dev.fencing.code.library.Operation.Language;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.Bindings;
import dev.fencing.table.TableName;
import dev.fencing.text.TextExpression;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One use of a text: where it goes, what is bound to it, and what becomes of its outcome. Filled while code is read.
 */
public final class SqlUse {

    /** A value that is bound, and the statement that binds it. */
    public record Bound(Bindings.Source source, Span at) {

        /** Joins two bindings. Of two that are equally wrong, the later one in the source is reported. */
        public Bound or(Bound next) {
            int order = Comparator.comparingInt((Bound each) -> Lattice.rank(each.source))
                    .thenComparingInt(each -> each.at.start())
                    .compare(this, next);
            return order == 0 ? new Bound(Lattice.join(source, next.source), at) : order > 0 ? this : next;
        }
    }

    private final TextExpression text;
    private final Span at;
    private final boolean run;
    private final Optional<Library> library;
    private final Language language;
    private final NamedValues named = new NamedValues();
    private final PositionalBindings positional = new PositionalBindings();

    private final Set<Span> discarded = new LinkedHashSet<>();
    private boolean escapes;
    private boolean delegated;
    private boolean incomplete;
    private boolean asked;

    private boolean ofProvider;
    private boolean open;
    private boolean told;
    private boolean built;
    private boolean returned;
    private boolean elsewhere;
    private boolean ofSubclasses;
    private Optional<String> generated = Optional.empty();
    private List<TableName> among = List.of();
    private List<TableName> beside = List.of();
    private boolean amongAll;

    /**
     * @param at the call or expression that takes the text
     * @param run whether it is known to be run as SQL
     */
    public SqlUse(TextExpression text, Span at, boolean run, Optional<Library> library) {
        this(text, at, run, library, library.isPresent() ? Language.SQL : Language.UNKNOWN);
    }

    /**
     * A use of a text in a language that is known.
     *
     * @param language what the text is written in
     */
    public SqlUse(TextExpression text, Span at, boolean run, Optional<Library> library, Language language) {
        this.language = language;
        this.text = text;
        this.at = at;
        this.run = run;
        this.library = library;
    }

    public TextExpression text() {
        return text;
    }

    public Span at() {
        return at;
    }

    public boolean isRun() {
        return run;
    }

    public Language language() {
        return language;
    }

    public Optional<Library> library() {
        return library;
    }

    /** Returns the values that are bound by position. */
    public PositionalBindings positions() {
        return positional;
    }

    public void bind(String name, Bound value) {
        named.put(name, value);
    }

    public void bindAll(NamedValues values) {
        named.putAll(values);
    }

    public void bindOthers(NamedValues.Others values) {
        named.others(values);
    }

    /** Notes an execution whose API returns no update count. */
    public void discardCount(Span where) {
        discarded.add(where);
    }

    public Set<Span> discardedCounts() {
        return discarded;
    }

    /** Notes that the SQL is passed to code that is not analysed. */
    public void escape() {
        escapes = true;
    }

    /** Whether no other use of this SQL will show what is bound to it. */
    public boolean needsBindings() {
        return (run || escapes) && !delegated;
    }

    /** Notes that the bindings are checked at another use, or made by a library. */
    public void delegateBindings() {
        delegated = true;
    }

    /** The outcome is asked for apart from the call that runs the statement. */
    public void ask() {
        asked = true;
    }

    public boolean isAsked() {
        return asked;
    }

    /** The provider runs it by itself, so that no place is there to be judged: the text is fenced or it is not. */
    public void ofProvider() {
        ofProvider = true;
    }

    public boolean isOfProvider() {
        return ofProvider;
    }

    /** What it stores is put together elsewhere, so that the epoch may or may not be in it. */
    public void leaveOpen() {
        open = true;
    }

    public boolean isOpen() {
        return open;
    }

    /** The text is judged where it is written; what is bound to it, here. */
    public void checkElsewhere() {
        elsewhere = true;
    }

    /** The text is any of those that the subclasses of a class give. */
    public void ofSubclasses() {
        ofSubclasses = true;
    }

    public boolean isOfSubclasses() {
        return ofSubclasses;
    }

    /** Nobody has judged it where it is written. */
    public void checkHere() {
        elsewhere = false;
    }

    public boolean isCheckedElsewhere() {
        return elsewhere;
    }

    /** The text is there for people. */
    public void tell() {
        told = true;
    }

    public boolean isMessage() {
        return told;
    }

    /** The method gives the text to its callers, and does nothing else with it. */
    public void markReturned() {
        returned = true;
    }

    public boolean isReturned() {
        return returned;
    }

    /** The text is what a statement comes to that is put together call by call. */
    public void built() {
        built = true;
    }

    public boolean isBuilt() {
        return built;
    }

    /** The text stands for a statement that a library makes up; {@code what} is said of the table instead. */
    public void generated(String what) {
        generated = Optional.of(what);
    }

    public Optional<String> generated() {
        return generated;
    }

    /** The unknown table is one of these. */
    public void among(List<TableName> tables) {
        among(tables, List.of());
    }

    /**
     * The table that is written is one of some.
     *
     * @param written those that are written in any case: if one of them is fenced, that is said already
     */
    public void among(List<TableName> tables, List<TableName> written) {
        among = List.copyOf(tables);
        beside = List.copyOf(written);
    }

    public List<TableName> beside() {
        return beside;
    }

    /** The unknown table may be any, mapped to a class or not. */
    public void amongAll() {
        amongAll = true;
    }

    public boolean isAmongAll() {
        return amongAll;
    }

    /** What the unknown table is one of; empty if it may be any. */
    public List<TableName> among() {
        return among;
    }

    /** What is bound to a parameter; see {@link Bindings#boundTo}. */
    public Optional<Bound> bound(String written, int ordinal, int parameters) {
        // Spring's expressions call what others name: :#{#token.epoch()}
        String name = written.replace("(", "").replace(")", "");
        if (!name.isEmpty()) {
            Optional<Bound> byName =
                    named.get(name).or(() -> named.get("$" + name)).or(() -> named.get(":" + name));
            if (byName.isPresent()) {
                return byName;
            }
            return isNumber(name) ? positional.get(Integer.parseInt(name), parameters) : named.other(name);
        }
        return positional.get(ordinal + 1, parameters);
    }

    private static boolean isNumber(String name) {
        return name.length() < 6 && name.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    /** Notes that the SQL may have values which are not checked. */
    public void markIncomplete() {
        incomplete = true;
    }

    public boolean isIncomplete() {
        return incomplete;
    }
}
