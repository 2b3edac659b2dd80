package dev.fencing.java.claims.transactions.claimcheck;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.Identity;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.flow.evaluation.ClaimTypes;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.StaticType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * Decides whether a check is given the key of the claim whose epoch it compares. Two jobs can have the same epoch, so
 * with another key a stale worker can pass. A ticket finds no row of another claim, but it can be that of a whole
 * batch. Each row of such a batch then counts as a claim of its own.
 *
 * <pre>{@code
 * jobs.complete(job.id(), job.epoch());     // one claim
 * jobs.complete(other.id(), job.epoch());   // may find a row that this worker never had
 * }</pre>
 *
 * <p>If the table has an epoch rather than a ticket, a key is accepted if the claim was made with it, or if it comes
 * from the object that has the epoch. Two parameters become a {@link Pairing}, which every caller must show in turn.
 * Two things are assumed: that a fixed name is that of the claimed lock, and that a part of the claim's object is its
 * key unless {@code KeyFields} knows another.
 */
public final class ClaimKeys {

    /** A key column of a claim table. */
    public record Column(String name, boolean hasTicket) {}

    /** A part of an operand of a call. The position is that of an argument, or {@link TypedBody#RECEIVER}. */
    public record Operand(int position, List<Identity.Step> path) {}

    /** What the callers of the first method must show: that these are the key and the epoch of one claim. */
    public record Pairing(Column column, Operand key, Operand epoch) {}

    /** What is known at one time. Batches and rows are only ever added, so their numbers stand for them. */
    public record Snapshot(Map<ClaimId, Set<Identity>> claimedBy, Set<ClaimId> lookedUp, int batches, int rows) {}

    private final TransactionModel model;
    private final BuiltObjects built;
    private final PairingListener pairings;

    /** The position of each parameter of the first method, by its origin. */
    private final Map<Integer, Integer> parameters = new HashMap<>();

    /** The arguments of the call that has made a claim. */
    private final Map<ClaimId, Set<Identity>> claimedBy = new HashMap<>();

    /** The collections from which a check takes its key. No check ever covers the claim that stands for one. */
    private final Map<Identity, ClaimId> batches = new HashMap<>();

    private final Set<ClaimId> rows = new HashSet<>();
    private final Set<ClaimId> lookedUp = new HashSet<>();

    public ClaimKeys(TransactionModel model, BuiltObjects built, PairingListener pairings) {
        this.model = model;
        this.built = built;
        this.pairings = pairings;
    }

    public TrackedValue parameter(int position, int place, TrackedValue value) {
        parameters.put(place, position);
        return value.named(Optional.of(Identity.at(place)));
    }

    /** Returns the position of the first method's operand that has an origin. */
    public Optional<Integer> positionOf(int origin) {
        return Optional.ofNullable(parameters.get(origin));
    }

    public void claimed(Set<ClaimId> claims, List<TrackedValue> arguments) {
        claims.forEach(claim -> setArguments(
                claim,
                arguments.stream().flatMap(each -> each.identity().stream()).collect(Collectors.toSet())));
    }

    /** Whether a value depends on a claim only because that was made with it. */
    public boolean isOnlyArgument(TrackedValue value) {
        return value.identity().filter(argumentsOf(value.claims())::contains).isPresent();
    }

    /** Notes that a claim is one of those that a call has returned together. */
    public void taken(ClaimId claim, Set<ClaimId> from) {
        setArguments(claim, argumentsOf(from));
        lookedUp.remove(claim);
    }

    /** Notes that a value was taken from a field, a map or the like, so that its claim may be the same as another. */
    public State.Result lookedUp(State.Result result) {
        lookedUp.addAll(result.value().claims());
        return result;
    }

    public boolean isLookedUp(ClaimId claim) {
        return claim.equals(ClaimId.EARLIER) || lookedUp.contains(claim);
    }

    private void setArguments(ClaimId claim, Set<Identity> arguments) {
        claimedBy.compute(claim, (key, old) -> arguments.isEmpty() ? null : arguments);
    }

    /**
     * Returns what concerns some code: the claims that it is given, those that it makes, and those whose keys it
     * renews. {@code isOwn} selects its places. It may ask whether any claim up to {@code lastPlace} is looked up.
     */
    public Snapshot snapshot(Set<ClaimId> given, IntPredicate isOwn, int lastPlace) {
        Budget.spend(claimedBy.size() + (long) lookedUp.size());
        Map<ClaimId, Set<Identity>> found = new HashMap<>();
        claimedBy.forEach((claim, arguments) -> {
            if (given.contains(claim)
                    || isOwn.test(claim.origin())
                    || arguments.stream().anyMatch(each -> each.dependsOnAny(isOwn))) {
                found.put(claim, arguments);
            }
        });
        return new Snapshot(
                found,
                lookedUp.stream().filter(each -> each.origin() <= lastPlace).collect(Collectors.toSet()),
                batches.size(),
                rows.size());
    }

    /** Once a variable holds the next key, the claim that was made with the previous one no longer belongs to it. */
    State withoutClaimsOf(int place, State before) {
        State state = before;
        for (Map.Entry<ClaimId, Set<Identity>> each : claimedBy.entrySet()) {
            if (each.getValue().stream().anyMatch(argument -> argument.dependsOn(place))) {
                state = state.retire(each.getKey());
            }
        }
        return state;
    }

    /** The method must be run again if this grows, because its earlier code did not know the batch. */
    public int knownBatches() {
        return batches.size();
    }

    /** Makes a batch, and the object around it, depend on all of its rows. The other parts of that object do not. */
    public TrackedValue ofValue(TrackedValue value) {
        if (batches.isEmpty() || value.identity().isEmpty()) {
            return value;
        }
        Identity name = value.identity().get();
        Set<ClaimId> claims = new HashSet<>(value.claims());
        batches.forEach((batch, claim) -> {
            if (batch.isWithin(name)) {
                claims.add(claim);
            } else if (batch.origin() == name.origin() && isSingleField(name)) {
                claims.remove(claim);
            }
        });
        return value.with(claims);
    }

    State.Result ofElement(Identity element, State.Result result) {
        if (element.collection().filter(batches::containsKey).isEmpty()) {
            return result;
        }
        ClaimId row = new ClaimId(element.origin(), false);
        rows.add(row);
        return result.state().retire(row).giving(result.value().with(Set.of(row)));
    }

    /** Returns the claims that a check of this key holds beside that of its epoch. */
    Set<ClaimId> rowsOf(TrackedValue key) {
        return key.claim().filter(rows::contains).map(Set::of).orElse(Set.of());
    }

    /** Whether the operands of a call are what its callee has left to be shown. */
    public boolean holds(Pairing pairing, TrackedValue receiver, List<TrackedValue> arguments) {
        return isKey(
                pairing.column(),
                valueOf(pairing.key(), receiver, arguments),
                valueOf(pairing.epoch(), receiver, arguments));
    }

    boolean isKey(Column column, TrackedValue key, TrackedValue epoch) {
        boolean isOfClaim =
                key.exact() && !key.claims().isEmpty() && epoch.claims().containsAll(key.claims());
        if (key.identity().isEmpty()) {
            return column.hasTicket();
        }
        Identity name = key.identity().get();
        if (argumentsOf(epoch.claims()).stream().anyMatch(name::isWithin)) {
            return true;
        }
        boolean isOfSameObject =
                epoch.identity().filter(each -> each.origin() == name.origin()).isPresent();
        boolean isOfClaimObject =
                isOfSameObject || (isOfClaim && name.path().stream().anyMatch(step -> holdsClaim(step.owner())));
        if (!isOfClaimObject && name.collection().isPresent()) {
            return isOfBatch(column, name.collection().get(), epoch);
        }
        boolean isLeftToCallers = leaveToCallers(column, name, epoch);
        if (column.hasTicket()) {
            return true;
        } else if (isOfClaimObject) {
            return isKeyField(column, name, epoch);
        }
        // A lock is claimed and checked by its name.
        return isLeftToCallers || (name.isFixed() && !key.constant().isNumber());
    }

    private boolean isOfBatch(Column column, Identity collection, TrackedValue epoch) {
        batches.putIfAbsent(collection, ClaimId.ofBatch(batches.size()));
        return column.hasTicket()
                || argumentsOf(epoch.claims()).contains(collection)
                || leaveToCallers(column, collection, epoch)
                || epoch.identity()
                        .filter(each -> each.origin() == collection.origin())
                        .isPresent();
    }

    private boolean leaveToCallers(Column column, Identity key, TrackedValue epoch) {
        Optional<Pairing> pairing = operand(key)
                .flatMap(first ->
                        epoch.identity().flatMap(this::operand).map(second -> new Pairing(column, first, second)));
        pairing.ifPresent(pairings::assume);
        return pairing.isPresent();
    }

    /**
     * If the class that has the epoch is known to have the key in some field, no other part of the object is the key.
     */
    private boolean isKeyField(Column column, Identity key, TrackedValue epoch) {
        Set<Identity.Step> known = epoch.identity().stream()
                .flatMap(each -> each.path().stream())
                .filter(step -> holdsClaim(step.owner()))
                .flatMap(step -> model.keyFields().of(step.owner(), column.name()).stream())
                .collect(Collectors.toSet());
        return !epoch.identity().equals(Optional.of(key))
                && (known.isEmpty() || key.path().stream().anyMatch(known::contains));
    }

    private boolean isSingleField(Identity name) {
        return name.path().stream()
                .anyMatch(step -> model.module()
                        .field(step.owner(), step.name())
                        .filter(each -> Containers.isValue(each.field().type()))
                        .isPresent());
    }

    private boolean holdsClaim(String type) {
        return model.types().of(StaticType.of(type)) == ClaimTypes.Count.ONE;
    }

    private Set<Identity> argumentsOf(Set<ClaimId> claims) {
        return claims.size() == 1 ? claimedBy.getOrDefault(claims.iterator().next(), Set.of()) : Set.of();
    }

    private Optional<Operand> operand(Identity value) {
        return Optional.ofNullable(parameters.get(value.origin())).map(position -> new Operand(position, value.path()));
    }

    private TrackedValue valueOf(Operand operand, TrackedValue receiver, List<TrackedValue> arguments) {
        if (operand.position() >= arguments.size()) {
            return TrackedValue.UNKNOWN;
        }
        TrackedValue whole = operand.position() == TypedBody.RECEIVER ? receiver : arguments.get(operand.position());
        // An operand without a name is still the same as itself, and no other.
        Identity name = whole.identity().orElse(Identity.at(Integer.MIN_VALUE + 1 + operand.position()));
        for (Identity.Step step : operand.path()) {
            name = built.then(name, step);
        }
        return whole.named(Optional.of(name));
    }
}
