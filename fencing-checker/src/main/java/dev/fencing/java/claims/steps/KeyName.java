package dev.fencing.java.claims.steps;

import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.proof.claim.RowKeys;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The symbolic name of a key, or of a value from which keys are taken. {@link KeyNames} gives each expression one.
 *
 * <pre>{@code
 * void claim(List<Job> jobs) {
 *     for (Job job : jobs) take(job.id());   // {0}.id
 *     take(jobs.get(0).id());                // {0}[get('0)].id
 * }
 * }</pre>
 *
 * <p>A collection has the name of its elements, so the first name {@linkplain #covers covers} {@code jobs}, and the
 * second does not.
 *
 * <p>Names pass through {@link RowKeys} as text, beside the literals of the SQL. The relations below compare that text,
 * and so only approximate how a key was computed.
 */
public record KeyName(String text) {
    static final KeyName UNKNOWN = new KeyName(RowKeys.UNKNOWN);

    private static final Pattern PARAMETER = Pattern.compile("\\{(\\d{1,3})}");
    private static final String LIST_ELEMENT = "[";
    private static final String LOOKUP = ".get(";

    /** Returns the names of the values that a statement requires in its key columns. */
    public static Stream<KeyName> allIn(RowKeys keys) {
        return keys.names().map(KeyName::new);
    }

    static RowKeys replaceIn(RowKeys keys, UnaryOperator<KeyName> replacement) {
        return keys.renamed(name -> replacement.apply(new KeyName(name)).text);
    }

    static KeyName parameter(int position) {
        return new KeyName("{" + position + "}");
    }

    /** Returns the name that {@link RowKeys} gives the same literal in SQL. */
    static KeyName literal(String value) {
        return new KeyName("'" + value);
    }

    static KeyName field(String name) {
        return new KeyName(name);
    }

    /** Names a value by its position in a class, because nothing else is known about it. */
    static KeyName opaque(String className, Span at) {
        return new KeyName("<" + className + ":" + at.start() + "-" + at.end() + ">");
    }

    /** Names the value that a variable has after a number of assignments. */
    static KeyName variable(String name, long assignments, KeyName declaration) {
        return new KeyName("<" + name + assignments + declaration.text);
    }

    /** Names an array or a concatenation. */
    static KeyName tuple(List<KeyName> parts) {
        return new KeyName(parts.stream().map(KeyName::text).collect(Collectors.joining(",", "(", ")")));
    }

    /** Names a conversion, such as {@code UUID.fromString(id)}. */
    static KeyName function(String method, List<KeyName> arguments) {
        return new KeyName(method + tuple(arguments).text);
    }

    KeyName property(String name) {
        return new KeyName(text + "." + name);
    }

    KeyName arrayElement(KeyName index) {
        return new KeyName(text + LOOKUP + index.text + ")");
    }

    KeyName listElement(String method, List<KeyName> arguments) {
        return new KeyName(text + LIST_ELEMENT + function(method, arguments).text + "]");
    }

    /** Names an entry of a map or a column of a row, such as {@code row.getLong("id")}. */
    KeyName entry(String method, List<KeyName> arguments) {
        return property(function(method, arguments).text);
    }

    /** Translates a name in a callee to its caller, given the name of the argument at each position. */
    KeyName withArguments(IntFunction<KeyName> arguments) {
        return new KeyName(PARAMETER.matcher(text).replaceAll(parameter -> {
            int position = Integer.parseInt(parameter.group(1));
            return Matcher.quoteReplacement(arguments.apply(position).text);
        }));
    }

    /**
     * Whether these keys count as taken from every element of a collection: their name mentions it, and selects no
     * single element. A {@linkplain #function function} that may drop some is named as if it selected one.
     */
    public boolean covers(KeyName collection) {
        return text.contains(collection.text) && !selectsFrom(collection);
    }

    /** Whether these keys are taken from only some elements of a collection. */
    public boolean selectsFrom(KeyName collection) {
        return text.contains(collection.text + LIST_ELEMENT) || text.contains(collection.text + LOOKUP);
    }

    /** Whether it is the same in each call of its method, as a literal or a field is. */
    public boolean isFixed() {
        return !text.contains("<") && !PARAMETER.matcher(text).find();
    }

    /** Whether this name begins with that of a value, as those of its properties and elements do. */
    public boolean isRootedAt(KeyName value) {
        return text.startsWith(value.text);
    }

    /** Whether this key and an element come from different positions in one list. */
    public boolean isOfOtherElementThan(KeyName element) {
        int bracket = element.text.indexOf(LIST_ELEMENT);
        if (bracket < 0 || !element.text.endsWith("]")) {
            return false;
        }
        boolean isOfSameList = text.startsWith(element.text.substring(0, bracket + 1));
        return isOfSameList && !isRootedAt(element);
    }

    /** Returns {@code id} if this names {@code owner.id}. */
    public Optional<String> propertyOf(KeyName owner) {
        return Names.parent(text).equals(owner.text) ? Optional.of(Names.simple(text)) : Optional.empty();
    }
}
