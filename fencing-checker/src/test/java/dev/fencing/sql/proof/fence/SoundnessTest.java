package dev.fencing.sql.proof.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.sql.proof.ProofFixture;
import dev.fencing.sql.proof.fence.GeneratedCondition.Operand;
import dev.fencing.sql.proof.fence.GeneratedCondition.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import org.jspecify.annotations.Nullable;

/**
 * Checks the soundness of the proofs: if a generated condition is proved to be fenced, it is evaluated for every
 * combination of a few small column and parameter values, including NULL. It must never match a row with a newer epoch.
 */
@Tag("slow")
class SoundnessTest {

    private static final int TRIES = 1_500;

    private static final List<Situation> SITUATIONS = situations();

    @Provide
    Arbitrary<GeneratedCondition> conditions() {
        return GeneratedCondition.any();
    }

    @Provide
    Arbitrary<Operand> stored() {
        return Arbitraries.of(
                GeneratedCondition.CLAIM_EPOCH,
                GeneratedCondition.CLAIM_EPOCH,
                GeneratedCondition.OTHER,
                GeneratedCondition.EPOCH,
                new Operand("0", s -> 0),
                new Operand("GREATEST(writer_epoch, :epoch)", s -> greatest(s.epoch(), s.claimEpoch())),
                new Operand(
                        "CASE WHEN quantity > 0 THEN :epoch ELSE :other END",
                        s -> s.quantity() != null && s.quantity() > 0 ? s.claimEpoch() : s.other()));
    }

    @Property(tries = TRIES, edgeCases = EdgeCasesMode.NONE)
    void fencedDeleteMatchesOnlyOlderRows(@ForAll("conditions") GeneratedCondition condition) {
        String sql = "DELETE FROM inventory WHERE " + condition;
        if (ProofFixture.STRICT.verdict(sql) instanceof Verdict.Fenced fenced) {
            each(
                    condition,
                    s -> assertThat(isOlder(s, fenced)).as("%s: %s", sql, s).isTrue());
        }
        if (ProofFixture.REENTRANT.verdict(sql) instanceof Verdict.Fenced fenced) {
            each(
                    condition,
                    s -> assertThat(isAtMost(s, fenced)).as("%s: %s", sql, s).isTrue());
        }
        if (ProofFixture.SEQUENCED.verdict(sql) instanceof Verdict.Fenced fenced) {
            each(
                    condition,
                    s -> assertThat(isOlder(s, fenced) || isInSequence(s, fenced))
                            .as("%s: %s", sql, s)
                            .isTrue());
        }
    }

    @Property(tries = TRIES, edgeCases = EdgeCasesMode.NONE)
    void fencedUpdateNeverLowersAnEpoch(
            @ForAll("conditions") GeneratedCondition condition, @ForAll("stored") Operand stored) {
        String sql = "UPDATE inventory SET quantity = 0, writer_epoch = " + stored.text() + " WHERE " + condition;
        if (ProofFixture.STRICT.verdict(sql) instanceof Verdict.Fenced fenced) {
            each(
                    condition,
                    s -> assertThat(isOlder(s, fenced) && storesClaimEpoch(s, stored, fenced))
                            .as("%s: %s", sql, s)
                            .isTrue());
        }
        if (ProofFixture.REENTRANT.verdict(sql) instanceof Verdict.Fenced fenced) {
            each(
                    condition,
                    s -> assertThat(isAtMost(s, fenced) && storesClaimEpoch(s, stored, fenced))
                            .as("%s: %s", sql, s)
                            .isTrue());
        }
    }

    @Property(tries = TRIES, edgeCases = EdgeCasesMode.NONE)
    void addingAndKeepsTheVerdictAndAddingOrBreaksTheFence(@ForAll("conditions") GeneratedCondition condition) {
        // Adding a test with AND must not change the verdict. After adding it with OR, the write is never fenced.
        String sql = "DELETE FROM inventory WHERE ";
        boolean alone = ProofFixture.STRICT.verdict(sql + condition) instanceof Verdict.Fenced;
        boolean narrowed =
                ProofFixture.STRICT.verdict(sql + "(quantity > 1) AND (" + condition + ")") instanceof Verdict.Fenced;
        assertThat(narrowed).isEqualTo(alone);
        assertThat(ProofFixture.STRICT.verdict(sql + "(quantity > 1) OR (" + condition + ")"))
                .isNotInstanceOf(Verdict.Fenced.class);
    }

    private static void each(GeneratedCondition condition, java.util.function.Consumer<Situation> check) {
        for (Situation situation : SITUATIONS) {
            if (Boolean.TRUE.equals(condition.value().apply(situation))) {
                check.accept(situation);
            }
        }
    }

    private static boolean isOlder(Situation s, Verdict.Fenced fenced) {
        return s.epoch() == null
                || (epochParameters(fenced).stream().allMatch(t -> s.epoch() < value(t, s))
                        && isNullOrCompared(s, fenced));
    }

    private static boolean isAtMost(Situation s, Verdict.Fenced fenced) {
        return s.epoch() == null
                || (epochParameters(fenced).stream().allMatch(t -> s.epoch() <= value(t, s))
                        && isNullOrCompared(s, fenced));
    }

    private static boolean isInSequence(Situation s, Verdict.Fenced fenced) {
        return s.seq() != null && s.seq() < s.step() && isAtMost(s, fenced);
    }

    /**
     * Whether the row's epoch is NULL or the proof compares it with a parameter. A proof without parameters, as for
     * {@code WHERE writer_epoch IS NULL}, may only match rows whose epoch is NULL.
     */
    private static boolean isNullOrCompared(Situation s, Verdict.Fenced fenced) {
        return s.epoch() == null || !fenced.uses().isEmpty();
    }

    private static boolean storesClaimEpoch(Situation s, Operand stored, Verdict.Fenced fenced) {
        Integer now = stored.value().apply(s);
        if (s.epoch() == null && fenced.uses().isEmpty()) {
            return now != null && now == 0;
        }
        return now != null && epochParameters(fenced).stream().allMatch(t -> now == value(t, s));
    }

    private static Set<String> epochParameters(Verdict.Fenced fenced) {
        return fenced.uses().stream().map(use -> use.token().value()).collect(Collectors.toSet());
    }

    private static int value(String parameter, Situation s) {
        return switch (parameter) {
            case "epoch" -> s.claimEpoch();
            case "other" -> s.other();
            default -> throw new AssertionError(parameter);
        };
    }

    private static @Nullable Integer greatest(@Nullable Integer epoch, int claimEpoch) {
        // MySQL and MariaDB return NULL here, whereas PostgreSQL ignores NULL arguments.
        return epoch == null ? null : Integer.valueOf(Math.max(epoch, claimEpoch));
    }

    private static List<Situation> situations() {
        List<Situation> situations = new ArrayList<>();
        Integer[] epochs = {null, 0, 1, 2, 3};
        Integer[] sequences = {null, 0, 1, 2};
        Integer[] quantities = {null, 0, 1, 2};
        for (Integer epoch : epochs) {
            for (Integer sequence : sequences) {
                for (Integer quantity : quantities) {
                    for (int claimEpoch = 0; claimEpoch <= 3; claimEpoch++) {
                        for (int other = 0; other <= 3; other++) {
                            situations.add(new Situation(epoch, sequence, quantity, claimEpoch, other, 1));
                        }
                    }
                }
            }
        }
        return situations;
    }
}
