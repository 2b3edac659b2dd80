package dev.fencing.sql.proof.fence;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.EpochBounds.Bound;
import dev.fencing.sql.proof.EpochRef;
import dev.fencing.sql.proof.EpochUse;
import dev.fencing.sql.proof.Operand;
import dev.fencing.sql.proof.OperandParser;
import dev.fencing.sql.proof.Reason;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.proof.Strength;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.writes.Assignment;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that an update stores the claim's epoch in the row, so that a later stale write is rejected. */
public final class StoredEpoch {

    private final Scope scope;
    private final PredicateResult predicate;
    private final OperandParser values;

    StoredEpoch(Scope scope, PredicateResult predicate) {
        this.scope = scope;
        this.predicate = predicate;
        this.values = new OperandParser(scope);
    }

    /**
     * Checks that an update's SET clause stores the claim's epoch. The update's epoch predicate must already be proved.
     */
    Verdict verdict(List<Assignment> assignments) {
        List<Assignment> epochs =
                assignments.stream().filter(a -> sets(a, scope.epoch())).toList();
        if (epochs.isEmpty()) {
            // The update does not set the epoch. That can be correct with WHERE writer_epoch = :epoch, because the row
            // then already holds the claim's epoch.
            Optional<List<EpochUse>> equalUses =
                    predicate.facts().equal().values().stream().findFirst();
            if (equalUses.isPresent()
                    && predicate.table().comparison() == FencedTable.Comparison.REENTRANT
                    && predicate.facts().sequence().isEmpty()
                    && KeptEpoch.areKnown(assignments)) {
                return new Verdict.Fenced(equalUses.get());
            }
            return notAdvanced(
                    Reason.Kind.NOT_STORED.saying("it compares " + scope.epochInMessages() + " but does not set it"));
        }
        // Check every assignment to the epoch column: if there are several, databases differ in which one takes effect.
        Set<EpochUse> uses = new LinkedHashSet<>();
        for (Assignment epoch : epochs) {
            Verdict verdict = stored(epoch, assignments);
            if (!(verdict instanceof Verdict.Fenced fenced)) {
                return verdict;
            }
            uses.addAll(fenced.uses());
        }
        return new Verdict.Fenced(new ArrayList<>(uses));
    }

    private Verdict stored(Assignment assignment, List<Assignment> all) {
        if (assignment.added().isPresent()) {
            Tokens added = assignment.added().get();
            return new Verdict.NotFromClaim(
                    added,
                    Reason.Kind.ADDS.saying(
                            "it adds " + scope.wording().quote(added) + " to " + scope.epochInMessages()
                                    + " instead of storing the token",
                            scope.wording().quote(added)));
        }
        if (assignment.value().isEmpty()) {
            return notAdvanced(Reason.Kind.STORES_UNKNOWN.saying(
                    "the value that it stores in " + scope.epochInMessages() + " cannot be determined"));
        }
        Operand value = values.parse(assignment.value());
        Optional<EpochRef> ref = value.epoch().or(() -> greatest(value));
        if (ref.isPresent()) {
            return stored(ref.get(), all);
        }
        if (value.term() instanceof Term.Default || scope.isEpoch(value.term())) {
            return notAdvanced(Reason.Kind.UNCHANGED.saying("it leaves " + scope.epochInMessages() + " unchanged"));
        }
        if (predicate.facts().isNull() && isZero(value.term())) {
            return new Verdict.Fenced(List.of());
        }
        return otherValue(value, scope);
    }

    static Verdict otherValue(Operand value, Scope scope) {
        String quoted = scope.wording().quote(value.tokens());
        String reason = "it sets " + scope.epochInMessages() + " to " + quoted + ", which is " + value.kind();
        return new Verdict.NotFromClaim(value.tokens(), Reason.Kind.STORES_OTHER_VALUE.saying(reason, quoted));
    }

    private Verdict stored(EpochRef ref, List<Assignment> all) {
        List<EpochUse> stored = ref.uses(EpochUse.Role.STORED);
        if (predicate.facts().isNull()) {
            return new Verdict.Fenced(stored);
        }
        Bound bound = predicate.proved().get(ref.key());
        if (bound == null) {
            return new Verdict.NotAdvanced(
                    Reason.Kind.STORES_OTHER_EPOCH.saying(
                            "it compares " + scope.epochInMessages() + " with one value and sets it to another"),
                    Stream.concat(predicate.uses().stream(), stored.stream()).toList());
        }
        if (bound.strength() == Strength.IN_SEQUENCE && !storesSequence(bound.sequence(), all)) {
            return notAdvanced(Reason.Kind.SEQUENCE_NOT_STORED.saying("it does not store the "
                    + scope.sequence().map(scope.wording()::column).orElse("sequence number") + " that it compares"));
        }
        return new Verdict.Fenced(
                Stream.concat(bound.uses().stream(), stored.stream()).toList());
    }

    /**
     * For {@code SET epoch = GREATEST(epoch, :epoch)}, returns the reference to {@code :epoch}. That is the value
     * stored, provided that the update's condition proves the row's epoch to be neither NULL nor greater.
     */
    private Optional<EpochRef> greatest(Operand value) {
        if (!(value.term() instanceof Term.Call call)
                || !call.name().equals("greatest")
                || call.arguments().size() != 2
                || !predicate.facts().isNotNull()) {
            return Optional.empty();
        }
        List<Operand> arguments = arguments(value);
        if (arguments.size() != 2) {
            return Optional.empty();
        }
        int epoch = scope.isEpoch(arguments.get(0).term()) ? 0 : 1;
        return scope.isEpoch(arguments.get(epoch).term())
                ? arguments.get(1 - epoch).epoch()
                : Optional.empty();
    }

    private List<Operand> arguments(Operand call) {
        TokenCursor cursor = TokenCursor.of(call.tokens());
        int open = cursor.find(0, call.tokens().size(), "(");
        return cursor.split(open + 1, call.tokens().size() - 1).stream()
                .map(values::parse)
                .toList();
    }

    private boolean storesSequence(Set<String> compared, List<Assignment> all) {
        List<Assignment> sequences = all.stream()
                .filter(a ->
                        scope.sequence().isPresent() && sets(a, scope.sequence().get()))
                .toList();
        return !sequences.isEmpty()
                && sequences.stream()
                        .allMatch(a -> values.parse(a.value())
                                .sequenceKey()
                                .map(compared::contains)
                                .orElse(false));
    }

    private boolean sets(Assignment assignment, String column) {
        return assignment.column().equals(column)
                && scope.isTarget(assignment.qualifier().stream().toList());
    }

    private Verdict notAdvanced(Reason why) {
        return new Verdict.NotAdvanced(why, predicate.uses());
    }

    public static boolean isZero(Term term) {
        return term instanceof Term.Numeral number && number.text().equals("0");
    }
}
