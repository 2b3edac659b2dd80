package dev.fencing.java.claims.transactions.state;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.sql.tables.RowLock;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one path has tested and changed in a job's row since it locked it. Together, that is one {@code RowStatement}.
 *
 * @param facts what keeps two paths apart
 * @param sites the expressions that have changed its entity
 * @param others the SQL value of each changed attribute that the table's declaration does not name
 */
public record LockedRow(Set<Fact> facts, Set<Site> sites, Map<String, String> others) {
    /** Stands for a value that is not known. */
    public static final String ANY_VALUE = ":value";

    public sealed interface Fact {}

    /** The status is, or is not, this SQL literal. */
    public record Status(String literal, boolean isEqual) implements Fact {}

    /** Another test has passed, which is given in SQL. */
    public record Passed(String condition) implements Fact {}

    /** The epoch equals that of a claim. It {@code mayBeNull} if that test also passes for two nulls. */
    public record Compared(Position at, boolean mayBeNull) implements Fact {}

    /** These claims count as checked as soon as the status has been tested too. */
    public record Awaits(Set<ClaimId> claims) implements Fact {}

    /** A claim check has succeeded. */
    public record Held(RowLock lock) implements Fact {}

    /** The epoch, status, lease or holder has been assigned. {@code value} is what the code reads there from now on. */
    public record Stored(String attribute, String sql, TrackedValue value) implements Fact {}

    /** The object may differ from the row. */
    record Stale(Gap why) implements Fact {}

    /** JPA writes no change of the entity. */
    public record ReadOnly(Gap why) implements Fact {}

    /** Further changes of the entity are not written. */
    public record Detached(Gap why) implements Fact {}

    /** An epoch or ticket has been stored that an earlier claim may have. */
    public record WrongEpoch(Gap why) implements Fact {}

    /** The operation at this place has selected other rows of the batch. */
    public record Skipped(int place) implements Fact {}

    public enum Flag implements Fact {
        STATUS_USED_OTHERWISE,
        IN_CLAIM_METHOD,
        DELETED,
        /** A field has been assigned outside any site, so the call that saves the entity answers for it. */
        STORED_ELSEWHERE
    }

    public static final LockedRow NEW = new LockedRow(Set.of(), Set.of(), Map.of());

    public <T extends Fact> Stream<T> all(Class<T> kind) {
        return facts.stream().filter(kind::isInstance).map(kind::cast);
    }

    public boolean has(Fact fact) {
        return facts.contains(fact);
    }

    public LockedRow with(Fact fact) {
        return new LockedRow(ClaimId.union(facts, Set.of(fact)), sites, others);
    }

    public LockedRow without(Predicate<Fact> isGone) {
        return new LockedRow(facts.stream().filter(isGone.negate()).collect(Collectors.toSet()), sites, others);
    }

    public LockedRow changedAt(Set<Site> more) {
        return new LockedRow(facts, ClaimId.union(sites, more), others);
    }

    public LockedRow withOther(String attribute, String sql) {
        Map<String, String> all = new HashMap<>(others);
        all.put(attribute, sql);
        return new LockedRow(facts, sites, all);
    }

    public RowLock lock() {
        return all(Held.class).map(Held::lock).findFirst().orElse(RowLock.NONE);
    }

    public Optional<Gap> stale() {
        return all(Stale.class).map(Stale::why).findFirst();
    }

    public LockedRow spoiled(Gap why) {
        return stale().isPresent() ? this : with(new Stale(why));
    }

    public Optional<Stored> stored(String attribute) {
        return all(Stored.class)
                .filter(each -> each.attribute().equals(attribute))
                .findFirst();
    }

    /** Returns the status that the query has read, if a test has shown it. */
    public Optional<String> status() {
        return all(Status.class).filter(Status::isEqual).map(Status::literal).findFirst();
    }

    LockedRow join(LockedRow other) {
        Map<String, String> all = new HashMap<>(others);
        all.putAll(other.others);
        all.replaceAll((attribute, sql) ->
                Objects.equals(others.get(attribute), other.others.get(attribute)) ? sql : ANY_VALUE);
        return new LockedRow(facts, ClaimId.union(sites, other.sites), all);
    }
}
