package dev.fencing.sql.mybatis;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.mybatis.MapperTree.Choice;
import dev.fencing.sql.mybatis.MapperTree.Decision;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Enumerates the SQL strings (variants) that a dynamic statement can produce.
 *
 * <p>A choice is an element such as {@code <if>} or {@code <choose>}. With few choices, every combination is generated.
 * With many, each choice is varied twice: once with all other choices included, and once with all others omitted. That
 * still finds an {@code <if>} that can omit the epoch predicate, and an {@code <if>} that can add an OR to it. A
 * statement that never writes needs only one variant.
 */
final class MapperVariants {

    private static final int MAX_COMBINATIONS = 64;
    private static final int MAX_CHOICES = 200;
    private static final int MAX_TOTAL_LENGTH = 4_000_000;

    private MapperVariants() {}

    static List<SqlText> of(MapperTree text, Consumer<String> gaps) {
        if (PlainQuery.is(text)) {
            return List.of(text.expand(choice -> 0));
        }
        List<Choice> choices = MapperTree.choices(text);
        List<Map<Integer, Integer>> decisions = combinations(choices) <= MAX_COMBINATIONS
                ? all(choices)
                : choices.size() <= MAX_CHOICES ? oneAtATime(choices) : List.of();
        Map<String, SqlText> variants = new LinkedHashMap<>();
        int size = 0;
        for (Map<Integer, Integer> decision : decisions) {
            SqlText variant = text.expand(choice -> decision.getOrDefault(choice.number(), 0));
            size += variant.length();
            if (size > MAX_TOTAL_LENGTH) {
                break;
            }
            variants.putIfAbsent(variant.text(), variant);
        }
        if (size > MAX_TOTAL_LENGTH || decisions.isEmpty()) {
            // There are too many variants. Treat the SQL of every choice as unknown, so that no proof relies on it.
            SqlText withHoles = text.expand(choice -> Decision.UNKNOWN);
            variants.put(withHoles.text(), withHoles);
            if (choices.stream().anyMatch(PlainQuery::writes)) {
                gaps.accept("it has more than " + MAX_CHOICES + " conditions, or its variants exceed "
                        + MAX_TOTAL_LENGTH + " characters");
            }
        }
        return List.copyOf(variants.values());
    }

    private static long combinations(List<Choice> choices) {
        long combinations = 1;
        for (Choice choice : choices) {
            combinations = Math.min(
                    MAX_COMBINATIONS + 1L, combinations * choice.alternatives().size());
        }
        return combinations;
    }

    private static List<Map<Integer, Integer>> all(List<Choice> choices) {
        List<Map<Integer, Integer>> decisions = List.of(Map.of());
        for (Choice choice : choices) {
            List<Map<Integer, Integer>> extended = new ArrayList<>();
            for (Map<Integer, Integer> decision : decisions) {
                for (int i = 0; i < choice.alternatives().size(); i++) {
                    extended.add(with(decision, choice, i));
                }
            }
            decisions = extended;
        }
        return decisions;
    }

    private static List<Map<Integer, Integer>> oneAtATime(List<Choice> choices) {
        Map<Integer, Integer> first = new HashMap<>();
        Map<Integer, Integer> last = new HashMap<>();
        choices.forEach(
                choice -> last.put(choice.number(), choice.alternatives().size() - 1));
        List<Map<Integer, Integer>> decisions = new ArrayList<>(List.of(first, last));
        for (Choice choice : choices) {
            for (int i = 0; i < choice.alternatives().size(); i++) {
                decisions.add(with(first, choice, i));
                decisions.add(with(last, choice, i));
            }
        }
        return decisions;
    }

    private static Map<Integer, Integer> with(Map<Integer, Integer> decision, Choice choice, int alternative) {
        Map<Integer, Integer> extended = new HashMap<>(decision);
        extended.put(choice.number(), alternative);
        return extended;
    }
}
