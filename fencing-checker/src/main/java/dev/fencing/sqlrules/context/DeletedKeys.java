package dev.fencing.sqlrules.context;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects what the deletes and inserts of one claim table show together: whether a key can come back with an epoch
 * that it has had before. Each answer rests on the statements so far, so a later one may call for a second pass.
 */
public final class DeletedKeys {

    /** Whether an inserted key was deleted before. */
    public enum Reuse {
        NEVER,
        POSSIBLE,
        SHOWN
    }

    private record Insert(String place, List<Set<String>> key) {}

    private boolean isDeleted;
    private boolean hasConstantClaim;
    private boolean hasAcceptedDelete;
    private boolean usesSequence;
    private boolean hasSharedCounter;
    private boolean hasCountingClaim;
    private final Set<String> held = new HashSet<>();
    private final Map<Insert, Reuse> answers = new HashMap<>();

    /** Notes a claim that inserts its row with a constant epoch. */
    public void addConstantClaim() {
        hasConstantClaim = true;
    }

    /** Notes a claim that takes its epoch from a sequence, which issues none twice. */
    public void addSequence() {
        usesSequence = true;
    }

    /** Notes that the runtime's claims take their epochs from a shared counter. */
    public void addSharedCounter() {
        hasSharedCounter = true;
    }

    /** Notes a claim in SQL that takes its epoch from the row. */
    public void addCountingClaim() {
        hasCountingClaim = true;
    }

    /** Notes a delete, and returns whether the next claim inserts the row again with an epoch that was already used. */
    public boolean addDelete(boolean runsOnce) {
        isDeleted |= !runsOnce;
        hasAcceptedDelete |= !hasConstantClaim;
        return hasConstantClaim;
    }

    /** Notes the key by which a held row is deleted: for each column, the names of the values that it may have. */
    public void addHeld(List<Set<String>> key) {
        key.forEach(held::addAll);
    }

    /**
     * Judges the key of a row that is inserted with a first epoch. Beside a constant claim, the delete has the finding.
     */
    public Reuse ofInsert(String place, List<Set<String>> key) {
        Reuse reuse = judge(key);
        // If an insert is checked again, only the later answer is reported.
        answers.put(new Insert(place, key), reuse);
        return reuse;
    }

    boolean hasOutdatedAnswer() {
        return (hasConstantClaim && hasAcceptedDelete)
                || answers.entrySet().stream()
                        .anyMatch(each -> judge(each.getKey().key()) != each.getValue());
    }

    private Reuse judge(List<Set<String>> key) {
        if (!isDeleted || usesSequence || (hasSharedCounter && !hasCountingClaim) || hasConstantClaim) {
            return Reuse.NEVER;
        }
        return key.stream().anyMatch(column -> Collections.disjoint(column, held)) ? Reuse.POSSIBLE : Reuse.SHOWN;
    }
}
