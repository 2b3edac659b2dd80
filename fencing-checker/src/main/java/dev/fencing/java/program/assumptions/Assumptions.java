package dev.fencing.java.program.assumptions;

import dev.fencing.finding.Rule;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Span;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells the analyses whether the user has assumed a premise, and records which verdicts depend on it.
 *
 * <p>An analysis may ask only about what it does not know, and never about a fault that it has found. After a failed
 * build, a <em>trial</em> checks the program again with every premise granted. Its results only explain the errors, and
 * decide nothing.
 */
public final class Assumptions {

    /** Code that would break a rule without some assumptions. */
    public record Reliance(Rule rule, Member member, Span at, Set<Doubt> doubts) {}

    private final List<Assumption> declared;
    private final Set<Doubt> granted = new HashSet<>();
    private final Set<Reliance> reliances = new LinkedHashSet<>();
    private @Nullable Set<Doubt> ofProof;
    private final boolean isTrial;

    private Assumptions(ProgramIndex module, boolean isTrial) {
        this.isTrial = isTrial;
        this.declared = Assumption.in(module);
    }

    public static Assumptions of(ProgramIndex module) {
        return module.shared(Assumptions.class, "", () -> new Assumptions(module, false));
    }

    public List<Assumption> declared() {
        return declared;
    }

    public Set<Reliance> reliances() {
        return reliances;
    }

    /** Returns a new index for a trial. The program itself is unchanged, so that no verdict can rely on a trial. */
    public static ProgramIndex grantedInCopyOf(ProgramIndex module) {
        ProgramIndex copy = module.fresh();
        copy.shared(Assumptions.class, "", () -> new Assumptions(copy, true));
        return copy;
    }

    public boolean isTrial() {
        return isTrial;
    }

    /** Whether a premise is assumed anywhere. Ask this before a search that only an assumption needs. */
    public boolean mayCover(Premise premise) {

        return isTrial || declared.stream().anyMatch(each -> each.premises().contains(premise));
    }

    public boolean covers(Premise premise, Member member) {
        return mayCover(premise)
                && !member.isCompiled()
                && (isTrial || find(premise, member).isPresent());
    }

    /** Returns the innermost annotation that states a premise for a member. */
    public Optional<Assumption> find(Premise premise, Member member) {
        return declared.stream()
                .filter(each -> each.covers(premise, member))
                .max(Comparator.comparingInt(each -> each.scope().start()));
    }

    public boolean isUsed(Assumption assumption, Premise premise) {
        return granted.stream()
                .anyMatch(each -> each.premise() == premise
                        && find(premise, each.member()).equals(Optional.of(assumption)));
    }

    /** Runs a proof, and adds to a set what it is granted. Without a set, it is granted nothing. */
    public boolean during(Optional<Set<Doubt>> assumed, BooleanSupplier proof) {
        Set<Doubt> outer = ofProof;
        ofProof = assumed.orElse(null);
        try {
            return proof.getAsBoolean();
        } finally {
            ofProof = outer;
        }
    }

    /** Whether the running proof may go on, because all doubts are covered. If there are none, no assumption helps. */
    public boolean grant(Set<Doubt> doubts) {
        if (ofProof == null || !use(doubts)) {
            return false;
        }
        ofProof.addAll(doubts);
        return true;
    }

    /** Records that some code is accepted because of assumptions. Returns false if there is none, or one is missing. */
    public boolean settle(Rule rule, Member member, Span at, Set<Doubt> doubts) {
        boolean isSettled = use(doubts);
        if (isSettled) {
            reliances.add(new Reliance(rule, member, at, Set.copyOf(doubts)));
        }
        return isSettled;
    }

    private boolean use(Set<Doubt> doubts) {
        boolean areCovered =
                !doubts.isEmpty() && doubts.stream().allMatch(each -> covers(each.premise(), each.member()));
        if (areCovered) {
            granted.addAll(doubts);
        }
        return areCovered;
    }
}
