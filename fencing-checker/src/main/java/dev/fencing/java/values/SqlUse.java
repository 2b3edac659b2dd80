package dev.fencing.java.values;

import dev.fencing.finding.Bindings;
import dev.fencing.finding.Provenance;
import dev.fencing.finding.WriteSite.Effect;
import dev.fencing.java.libraries.Library;
import dev.fencing.java.libraries.Operation.Language;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.parse.BindParameters;
import dev.fencing.sqlrules.parse.ParsedSql;
import dev.fencing.sqlrules.parse.SqlParser;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One use of a SQL string, with the bindings that are recorded during evaluation. */
public final class SqlUse {

    /**
     * A value that is bound, and the statement that binds it.
     *
     * @param exact whether no other statement may bind the parameter
     * @param constant the value, if every path binds the same constant
     */
    public record Bound(Provenance source, Span at, boolean exact, Optional<BoundValue.Constant> constant) {

        public Bound(Provenance source, Span at) {
            this(source, at, false, Optional.empty());
        }

        /** Returns this binding where another one may replace it. */
        public Bound inexact() {
            return new Bound(source, at);
        }

        public Bound unproved() {
            return or(new Bound(new Provenance.Unknown(), at));
        }

        Bound blur(Bound other) {
            return new Bound(Lattice.blur(source, other.source), at);
        }

        /** Joins two bindings. Of two that are equally wrong, the later one in the source is reported. */
        public Bound or(Bound next) {
            int order = Comparator.comparingInt((Bound each) -> Lattice.rank(each.source))
                    .thenComparingInt(each -> each.at.start())
                    .compare(this, next);
            Bound worse = order >= 0 ? this : next;
            return new Bound(
                    order == 0 ? Lattice.join(source, next.source) : worse.source,
                    worse.at,
                    exact && next.exact && at.equals(next.at),
                    constant.equals(next.constant) ? constant : Optional.empty());
        }
    }

    /** What the analysis has learned about a use. */
    public enum Trait {
        /** The SQL is passed to code that is not analysed. */
        ESCAPES,
        /** The bindings are checked at another use. */
        BOUND_ELSEWHERE,
        /** The SQL is checked where it is declared, and only its bindings are checked here. */
        CHECKED_ELSEWHERE,
        /** An array of epochs is bound to it, in which an element may be null or 0. */
        EPOCHS_WITH_GAPS,
        /** It stands for a script file, whose statements all run. */
        SCRIPT,
        /** A call that may return an update count executes it. */
        COUNTED,
        /** The update count is fetched by a separate call. */
        COUNT_QUERIED,
        /** The JPA provider executes it for any caller. */
        RUN_BY_PROVIDER,
        /** It stores columns that cannot be determined. */
        UNKNOWN_COLUMNS,
        /** It is the result of any override of an abstract method. */
        FROM_SUBCLASSES,
        /** The string is a message, such as a label or a log line. */
        MESSAGE,
        /** The method only returns the string. */
        RETURNED,
        /** It was rendered from the calls of a query builder. */
        BUILT,
        /** It was built across methods. Baselines know such a statement by what its own method shows. */
        OF_HELPER,

        /** Its bind values may change before it is executed. */
        REBOUND,
        /** It stands for a call that receives the table, and that is not known to write it. */
        POSSIBLE,
        /** It may have values that are not checked. */
        INCOMPLETE;

        public void mark(SqlUse use) {
            use.mark(this);
        }
    }

    private final Set<Trait> traits = EnumSet.noneOf(Trait.class);
    private final TextExpression text;
    private final Span at;
    private final boolean run;
    private final Optional<Library> library;
    private final Language language;
    private Entries named = Entries.NONE;
    private final Map<Value.Keyed, String> sources = new LinkedHashMap<>();
    private final PositionalBindings positional = new PositionalBindings();

    private final List<SqlUse> rows = new ArrayList<>();
    private final Set<Span> discarded = new LinkedHashSet<>();
    private Optional<String> generated = Optional.empty();
    private Optional<String> kind = Optional.empty();
    private Optional<Effect> effect = Optional.empty();
    private List<TableName> among = List.of();
    private List<TableName> beside = List.of();
    private boolean amongAll;
    private int sampleSize;
    private TextExpression operands = TextExpression.hole(0);

    private final Rebinding rebinding = new Rebinding();

    /** Creates a use at a call or expression. {@code run} is whether it is known to be executed. */
    public SqlUse(TextExpression text, Span at, boolean run, Optional<Library> library) {
        this(text, at, run, library, library.isPresent() ? Language.SQL : Language.UNKNOWN);
    }

    /** Creates a use in a known query language. */
    public SqlUse(TextExpression text, Span at, boolean run, Optional<Library> library, Language language) {
        this.language = language;
        this.text = text;
        this.at = at;
        this.run = run;
        this.library = library;
    }

    /** Returns SQL that names all that a builder's condition reads, with a hole for what is unknown. */
    public TextExpression operands() {
        return operands;
    }

    void setOperands(TextExpression all) {
        operands = all;
    }

    /** Returns this use as a caller sees it, which has filled in its parameters. */
    public SqlUse atCallSite(TextExpression filled, Span call) {
        SqlUse use =
                new SqlUse(filled, call, run, Optional.empty(), generated.isPresent() ? language : Language.UNKNOWN);
        use.generated = generated;
        use.kind = kind;
        use.effect = effect;
        use.amongAll = amongAll;
        return use;
    }

    public TextExpression text() {
        return text;
    }

    /** Returns the possible values of the text, parsed. */
    public Stream<ParsedSql> parsed(SqlParser parser) {
        return Expansion.of(text).stream().map(each -> parser.parse(each.atUse()));
    }

    /** The answer is kept, because the finding of each value asks for it. */
    public boolean hasSeveralValues() {
        if (sampleSize == 0) {
            sampleSize = Expansion.of(text).size();
        }
        return sampleSize > 1;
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
        named = named.merge(name, value);
    }

    /** Adds a row to a batch, and returns the use that takes its values. It inherits none from the other rows. */
    public SqlUse addRow() {
        SqlUse row = new SqlUse(text, at, run, library, language);
        rows.add(row);
        return row;
    }

    public Rebinding rebinding() {
        return rebinding;
    }

    /** Notes that a value is bound under a name that is not constant. */
    public void mayRebind(Predicate<String> names) {
        named = named.mayReplace(names);
    }

    /** Takes the bindings as they are when the statement is executed or batched. */
    public void complete() {
        rows.forEach(SqlUse::complete);
        // A library may read a parameter source only now.
        sources.forEach((source, prefix) -> source.entries().all().forEach((name, value) -> {
            if (named.find(prefix + name)
                    .map(bound -> bound.source() instanceof Provenance.Claim)
                    .orElse(true)) {
                bind(prefix + name, value);
            } else if (named.get(prefix + name)
                    .filter(bound -> !bound.equals(value))
                    .isPresent()) {
                named = named.put(
                        prefix + name, named.get(prefix + name).orElseThrow().inexact());
            }
        }));
        positional.complete();
        rebinding.execute();
    }

    public void bindAll(Value.Keyed source) {
        bindAll(source, "");
    }

    public void bindAll(Value.Keyed source, String prefix) {
        sources.put(source, prefix);
        // Only the epoch of a bean is followed through every change.
        Entries values = (source instanceof Value.Bean ? source.entries().inexact(any -> true) : source.entries())
                .withPrefix(prefix);
        if (values.hasOthers()) {
            rebinding.open();
            mayRebind(name -> values.find(name)
                    .filter(other -> !(other.source() instanceof Provenance.Claim))
                    .isPresent());
        }
        named = named.merge(values);
    }

    public void bindOthers(Entries.Others values) {
        named = named.withOthers(values);
    }

    /** Notes an execution whose API returns no update count. */
    public void discardCount(Span where) {
        discarded.add(where);
    }

    public Set<Span> discardedCounts() {
        return discarded;
    }

    /** Whether no other use of this SQL will show what is bound to it. */
    public boolean needsBindings() {
        return (run || is(Trait.ESCAPES)) && !is(Trait.BOUND_ELSEWHERE);
    }

    public void mark(Trait trait) {
        traits.add(trait);
    }

    public void unmark(Trait trait) {
        traits.remove(trait);
    }

    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** Notes that the string represents generated SQL. {@code what} describes the write in messages. */
    public void generated(String what, Effect does) {
        generated = Optional.of(what);
        effect = Optional.of(does);
    }

    /** Returns what the generated SQL does, which its stand-in does not show. */
    public Optional<Effect> effect() {
        return effect;
    }

    public Optional<String> generated() {
        return generated;
    }

    public void kind(String call) {
        kind = Optional.of(call);
    }

    /** Returns the call that reports show instead of the verb, if the SQL is only a stand-in for a library's write. */
    public Optional<String> kind() {
        return kind.or(() -> generated);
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

    /** Returns the candidates for an unknown table; none if it may be any. */
    public List<TableName> among() {
        return among;
    }

    /** Returns the binding of a parameter; see {@link Bindings#boundTo}. */
    public Optional<Bound> bound(String written, int ordinal, BindParameters parameters) {
        return find(written, ordinal, parameters)
                .map(found -> rebinding.isUnproved() || is(Trait.REBOUND) ? found.unproved() : found);
    }

    /** Whether it is a built statement that its method returns without executing it. */
    public boolean isUnfinished() {
        return is(Trait.BUILT) && is(Trait.RETURNED) && !is(Trait.COUNTED);
    }

    /** Returns every value that is known to be bound. */
    public Stream<Bound> allBound(SqlParser parser) {
        if (!rows.isEmpty()) {
            return rows.stream().flatMap(row -> row.allBound(parser));
        }
        return Stream.concat(
                named.all().values().stream(),
                parsed(parser)
                        .map(BindParameters::in)
                        .distinct()
                        .flatMap(parameters -> IntStream.rangeClosed(1, parameters.count())
                                .boxed()
                                .flatMap(index -> positional.get(index, parameters).stream())));
    }

    private Optional<Bound> find(String written, int ordinal, BindParameters parameters) {
        if (!rows.isEmpty()) {
            return rows.stream()
                    .map(row -> row.bound(written, ordinal, parameters)
                            .orElseGet(() -> new Bound(new Provenance.Unknown(), at)))
                    .reduce(Bound::or);
        }
        // An expression may call an accessor instead of naming a property: :#{#token.epoch()}
        String name = written.replace("(", "").replace(")", "");
        if (!name.isEmpty()) {
            Optional<Bound> byName =
                    named.get(name).or(() -> named.get("$" + name)).or(() -> named.get(":" + name));
            if (byName.isPresent()) {
                return byName;
            }
            return isNumber(name) ? positional.get(Integer.parseInt(name), parameters) : named.find(name);
        }
        return positional.get(ordinal + 1, parameters);
    }

    private static boolean isNumber(String name) {
        return name.length() < 6 && name.chars().allMatch(c -> c >= '0' && c <= '9');
    }
}
