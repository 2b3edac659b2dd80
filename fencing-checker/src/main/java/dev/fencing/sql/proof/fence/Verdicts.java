package dev.fencing.sql.proof.fence;

import dev.fencing.sql.proof.EpochUse;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Combines several verdicts into the most severe one, because a write has only one finding. */
final class Verdicts {

    private Verdicts() {}

    static Verdict mostSevere(List<Verdict> verdicts) {
        Verdict mostSevere = new Verdict.Fenced(List.of());
        Set<EpochUse> uses = new LinkedHashSet<>();
        for (Verdict verdict : verdicts) {
            if (severity(verdict) > severity(mostSevere)) {
                mostSevere = verdict;
            }
            if (verdict instanceof Verdict.Fenced fenced) {
                uses.addAll(fenced.uses());
            }
        }
        return mostSevere instanceof Verdict.Fenced ? new Verdict.Fenced(List.copyOf(uses)) : mostSevere;
    }

    private static int severity(Verdict verdict) {
        if (verdict instanceof Verdict.Fenced) {
            return 0;
        }
        if (verdict instanceof Verdict.NotAdvanced) {
            return 1;
        }
        return verdict instanceof Verdict.NotFromClaim ? 2 : 3;
    }
}
