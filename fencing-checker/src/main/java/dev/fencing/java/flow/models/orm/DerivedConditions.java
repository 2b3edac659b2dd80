package dev.fencing.java.flow.models.orm;

import dev.fencing.java.libraries.DerivedQuery;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.tree.Method;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Translates the name of a Spring Data method, such as {@code findByStatusAndLeaseUntilBefore}, into a JPQL condition
 * on {@code e}.
 */
final class DerivedConditions {

    private static final Map<String, String> OPERATORS = Map.ofEntries(
            Map.entry("", "= ?"),
            Map.entry("Equals", "= ?"),
            Map.entry("Not", "<> ?"),
            Map.entry("Before", "< ?"),
            Map.entry("LessThan", "< ?"),
            Map.entry("LessThanEqual", "<= ?"),
            Map.entry("After", "> ?"),
            Map.entry("GreaterThan", "> ?"),
            Map.entry("GreaterThanEqual", ">= ?"),
            Map.entry("In", "IN (?)"),
            Map.entry("NotIn", "NOT IN (?)"),
            Map.entry("Null", "IS NULL"),
            Map.entry("NotNull", "IS NOT NULL"),
            Map.entry("True", "= TRUE"),
            Map.entry("False", "= FALSE"));

    private DerivedConditions() {}

    /**
     * Returns nothing if the parameters do not fit. A part with an unknown operator names no attribute, and so proves
     * nothing.
     */
    static Optional<String> of(Method method, Predicate<String> isAttribute) {
        Optional<DerivedQuery> query = DerivedQuery.ofFinderOrDelete(method.name());
        if (query.isEmpty()) {
            return Optional.empty();
        }
        String[] pieces = query.get().alternatives().stream()
                .map(parts ->
                        parts.stream().map(part -> test(part, isAttribute)).collect(Collectors.joining(" AND ")))
                .collect(Collectors.joining(" OR "))
                .split("\\?", -1);
        long values = method.parameters().stream()
                .takeWhile(each ->
                        !Set.of("Pageable", "PageRequest", "Sort", "Limit").contains(Names.simple(each.type())))
                .count();
        if (values != pieces.length - 1) {
            return Optional.empty();
        }
        return Optional.of(IntStream.range(0, pieces.length)
                .mapToObj(i -> (i == 0 ? "" : "?" + i) + pieces[i])
                .collect(Collectors.joining()));
    }

    private static String test(String part, Predicate<String> isAttribute) {
        for (int end = part.length(); end > 0; end--) {
            String operator = OPERATORS.get(part.substring(end).replaceFirst("^Is", ""));
            if (operator != null && isAttribute.test(Character.toLowerCase(part.charAt(0)) + part.substring(1, end))) {
                return "e." + part.substring(0, end) + " " + operator;
            }
        }
        return "e." + part + " = ?";
    }
}
