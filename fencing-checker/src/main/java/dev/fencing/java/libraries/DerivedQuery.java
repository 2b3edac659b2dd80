package dev.fencing.java.libraries;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The condition in the name of a Spring Data method. That of {@code findByStatusAndLeaseUntilBeforeOrderById} is
 * {@code StatusAndLeaseUntilBefore}, and has the <em>parts</em> {@code Status} and {@code LeaseUntilBefore}. Only the
 * entity can tell a part's attribute from its operator, so that is left to the caller.
 *
 * <p>The factory methods agree on such a name. They differ in the verbs and unusual names that they accept, because a
 * proof must not guess, while the survey should miss nothing.
 */
public record DerivedQuery(String condition) {
    private static final String READS = "find|read|get|query";
    private static final String DELETES = "delete|remove";
    private static final Pattern FINDER = Pattern.compile("(?U)(?:" + READS + ")\\w*?By(\\p{Lu}\\w*)");
    private static final Pattern FINDER_OR_DELETE =
            Pattern.compile("(?U)(?:" + READS + "|" + DELETES + ")\\w*?By(\\p{Lu}\\w*?)(?:OrderBy\\p{Lu}\\w*)?");
    private static final Pattern LIKELY_QUERY =
            Pattern.compile("(?U)(?:" + READS + "|stream|" + DELETES + ")\\w*?By(\\w+?)(?:OrderBy\\w+)?");

    /** A keyword ends before a capital letter or one outside ASCII, so {@code Origin} does not contain {@code Or}. */
    private static final String WORD_END = "(?=\\p{Lu}|\\P{InBasicLatin})";

    /** Parses the name of a method that only reads rows. */
    public static Optional<DerivedQuery> ofFinder(String method) {
        return parse(FINDER, withoutOrder(method));
    }

    /** Parses the name of a method that reads or deletes rows. */
    public static Optional<DerivedQuery> ofFinderOrDelete(String method) {
        return parse(FINDER_OR_DELETE, method);
    }

    /** Parses a name that looks like that of a query, for the survey. No proof may rely on the result. */
    public static Optional<DerivedQuery> ofLikelyQuery(String method) {
        return parse(LIKELY_QUERY, method);
    }

    /** Parses a name with any verb, such as {@code selectById}, if its types have shown that the method loads rows. */
    public static Optional<DerivedQuery> ofKnownQuery(String method) {
        return method.contains("By")
                ? Optional.of(new DerivedQuery(withoutOrder(method).replaceFirst(".*?By", "")))
                : Optional.empty();
    }

    /** Splits a whole name into the text before {@code By}, the parts of its condition, and those of its order. */
    public static String[] splitAtKeywords(String method) {
        return method.split("(?:OrderBy|By|And|Or|Asc|Desc)" + WORD_END, -1);
    }

    /** Returns the alternatives that {@code Or} separates, each as the parts that {@code And} joins. */
    public List<List<String>> alternatives() {
        return Stream.of(condition.split("Or" + WORD_END, -1))
                .map(each -> List.of(each.split("And" + WORD_END, -1)))
                .toList();
    }

    /** Returns the parts that every selected row satisfies. A condition with {@code Or} has none. */
    public List<String> requiredParts() {
        List<List<String>> alternatives = alternatives();
        return alternatives.size() == 1 ? alternatives.get(0) : List.of();
    }

    /** Returns all parts in the order of their parameters, however they are joined. */
    public List<String> parts() {
        return List.of(condition.split("(?<=.)(?:And|Or)" + WORD_END, -1));
    }

    private static Optional<DerivedQuery> parse(Pattern form, String method) {
        Matcher name = form.matcher(method);
        return name.matches() ? Optional.of(new DerivedQuery(name.group(1))) : Optional.empty();
    }

    private static String withoutOrder(String method) {
        return method.replaceFirst("OrderBy.*", "");
    }
}
