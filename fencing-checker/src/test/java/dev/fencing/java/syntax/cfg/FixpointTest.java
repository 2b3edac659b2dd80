package dev.fencing.java.syntax.cfg;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class FixpointTest {

    private Fixpoint<Integer, Integer> values = new Fixpoint<>(Set::of);
    private int evaluations;
    private Function<Integer, Integer> size = Function.identity();

    @Test
    void anEquationMayReadItsOwnKey() {
        values = new Fixpoint<>(key -> Set.of(Math.min(3, values.get(key).size())));
        assertThat(values.get(0)).containsExactly(0, 1, 2, 3);
    }

    @Test
    void remembersWhatFollowsFromASolutionButNotFromAnApproximation() {
        values = new Fixpoint<>(key -> Set.of(Math.min(3, size.apply(key))));
        size = values.remembering(key -> {
            evaluations++;
            return values.get(key).size();
        });
        assertThat(size.apply(0)).isEqualTo(4);

        evaluations = 0;
        assertThat(size.apply(0)).isEqualTo(4);
        assertThat(evaluations).isZero();
    }

    @Test
    void outsideCyclesOnlyFinalValuesCount() {
        values = new Fixpoint<>(key -> Set.of(key == 0 ? 0 : sum(key - 1) + 1));
        assertThat(values.get(20_000)).containsExactly(20_000);
    }

    @Test
    void aLongCycleTakesLinearWork() {
        int length = 20_000;
        values = new Fixpoint<>(key -> {
            evaluations++;
            Set<Integer> next = values.get((key + 1) % length);
            return key == 0 ? Set.of(7) : next;
        });
        assertThat(values.get(1)).containsExactly(7);
        assertThat(evaluations).isLessThanOrEqualTo(3 * length);
    }

    @Test
    void theFirstRequestDoesNotChangeTheSolution() {
        Random random = new Random(1);
        for (int graph = 0; graph < 200; graph++) {
            List<int[]> edges = IntStream.range(0, 8)
                    .mapToObj(key -> random.ints(random.nextInt(3), 0, 8).toArray())
                    .toList();
            Function<Integer, List<Set<Integer>>> solutionFrom = first -> {
                values = new Fixpoint<>(key -> Set.of(
                        (key + IntStream.of(edges.get(key)).map(this::sum).sum()) % 5));
                values.get(first);
                return IntStream.range(0, 8).mapToObj(values::get).toList();
            };
            assertThat(IntStream.range(0, 8).boxed().map(solutionFrom).distinct())
                    .hasSize(1);
        }
    }

    private int sum(int key) {
        return values.get(key).stream().mapToInt(Integer::intValue).sum();
    }
}
