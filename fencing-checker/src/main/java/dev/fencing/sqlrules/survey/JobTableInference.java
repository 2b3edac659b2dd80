package dev.fencing.sqlrules.survey;

import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.tables.TableOptions;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognises a table of jobs or locks by its moves. Code takes a waiting row into a held state, and later ends it. Some
 * statement frees or takes a held row by its age, and the column that it compares is the lease.
 */
public final class JobTableInference {
    private final TableStatements table;
    private final ClaimCandidate best;
    private final SurveyedStatement claim;

    private JobTableInference(ClaimCandidate best) {
        this.table = best.table();
        this.best = best;
        this.claim = best.claim();
    }

    /** Judges one table. */
    public static Optional<InferredTable> of(TableName name, TableStatements table, Supplier<TableKeys> keys) {
        List<String> leases = withNone(table.aged().stream());
        Set<String> tested =
                table.all().stream().flatMap(SurveyedStatement::tested).collect(Collectors.toSet());
        List<ClaimCandidate> candidates = table.all().stream()
                .filter(each -> each.changesRow() || leases.size() > 1)
                .flatMap(write -> withNone(write.assigned()
                                .filter(column -> tested.contains(column)
                                        && !leases.contains(column)
                                        && write.value(column).constants().size() == 1))
                        .stream()
                        .flatMap(status ->
                                leases.stream().map(lease -> new ClaimCandidate(table, write, status, lease))))
                .filter(ClaimCandidate::isPlausible)
                .toList();
        // Weighing a candidate reads all statements, and each is compared with all the others.
        IdentityHashMap<ClaimCandidate, Long> weights = new IdentityHashMap<>();
        ToLongFunction<ClaimCandidate> evidence = each -> weights.computeIfAbsent(each, ClaimCandidate::evidence);
        List<ClaimCandidate> readings = candidates.stream()
                .filter(each -> !continuesAnother(each, candidates, evidence))
                .filter(each -> candidates.stream().noneMatch(each::onlyQueuesFor))
                .toList();
        return readings.stream()
                .max(Comparator.comparing((ClaimCandidate each) -> each.claim().changesRow())
                        .thenComparing(ClaimCandidate::hasLease)
                        .thenComparingLong(evidence))
                .map(ClaimCandidate::withStatusOfInsert)
                .map(best ->
                        new JobTableInference(best).inferred(name, keys.get().usedBy(best), readings));
    }

    /**
     * Returns the likely claims among statements whose table's name is computed, and whose queries are therefore
     * unknown.
     */
    public static List<SurveyedStatement> claimsAmong(List<SurveyedStatement> statements) {
        Predicate<String> isLease = ColumnNames.LEASE.or(column -> statements.stream()
                .anyMatch(each -> each.kind() == SurveyedStatement.Kind.UPDATE && each.testsAge(column)));
        return statements.stream()
                .filter(SurveyedStatement::changesRow)
                .filter(each -> each.skipsLocked()
                        || each.assigned()
                                .filter(isLease)
                                .anyMatch(column ->
                                        each.fills(column) && !each.stores(column, StoredValue.Kind.INCREMENT)))
                .toList();
    }

    /** Whether a claim whose table's name is computed stores a holder, and only columns that a known table has. */
    public static boolean fits(SurveyedStatement claim, List<SurveyedStatement> table) {
        return claim.assigned().anyMatch(ColumnNames.HOLDER.or(ColumnNames.TICKET))
                && claim.assigned().allMatch(column -> table.stream().anyMatch(each -> each.assigns(column)));
    }

    private static List<String> withNone(Stream<String> columns) {
        return Stream.concat(columns, Stream.of(ClaimTable.NONE)).toList();
    }

    /** What a worker does after its claim, such as a retry, is no claim. */
    private static boolean continuesAnother(
            ClaimCandidate one, List<ClaimCandidate> all, ToLongFunction<ClaimCandidate> evidence) {
        // A retry stores when it is due. If a row is chosen by any other time, the statement before is its reaper.
        boolean mayBeRetry = !one.hasLease()
                || (one.claim().fills(one.lease()) && !one.claim().stores(one.lease(), StoredValue.Kind.NOW));
        return all.stream()
                .anyMatch(other -> (one.givesBackTo(other)
                                || ((mayBeRetry || other.hasLease())
                                        && evidence.applyAsLong(other) >= evidence.applyAsLong(one)))
                        && other.claim().changesRow()
                        && !other.claim().equals(one.claim())
                        && !other.onlyQueuesFor(one)
                        && !one.takeovers().contains(one.claim())
                        && one.table().order().follows(one.claim(), List.of(other.claim()), List.of())
                        && !one.table().order().follows(other.claim(), List.of(one.claim()), List.of()));
    }

    private InferredTable inferred(TableName name, List<String> key, List<ClaimCandidate> readings) {
        List<String> marks = claim.assigned()
                .filter(column -> !key.contains(column)
                        && !column.equals(best.lease())
                        && !column.equals(best.status())
                        && !claim.stores(column, StoredValue.Kind.NULL))
                .toList();
        Optional<String> token = marks.stream()
                .filter(this::isToken)
                .max(Comparator.comparing(this::staysDuringClaim)
                        .thenComparingLong(this::comparisons)
                        .thenComparing(ColumnNames.LEASE::test));
        Optional<String> holder = marks.stream()
                .filter(column -> !token.equals(Optional.of(column)))
                .filter(column -> ColumnNames.HOLDER.test(column)
                        || ((claim.changesRow() || !key.isEmpty())
                                && staysDuringClaim(column)
                                && !isToken(column)
                                && claim.stores(column, StoredValue.Kind.UNKNOWN)))
                .max(Comparator.comparing(ColumnNames.HOLDER::test));
        String lease = best.hasLease()
                ? best.lease()
                : marks.stream()
                        .filter(column -> claim.stores(column, StoredValue.Kind.LATER)
                                || ColumnNames.LEASE.and(ColumnNames.EXPIRY).test(column))
                        .findFirst()
                        .orElse(ClaimTable.NONE);
        boolean isHeartbeat = best.hasLease()
                && !claim.stores(lease, StoredValue.Kind.LATER)
                && (claim.stores(lease, StoredValue.Kind.NOW) || !ColumnNames.EXPIRY.test(lease));
        List<SurveyedStatement> claims =
                table.all().stream().filter(each -> claims(each, key)).toList();
        return new StatementActors(
                        best,
                        claims,
                        new ClaimTable(
                                name,
                                token.orElse(TableOptions.CLAIM_EPOCH_COLUMN),
                                best.status(),
                                held(),
                                lease,
                                key,
                                holder,
                                isHeartbeat ? ClaimTable.LeaseKind.HEARTBEAT : ClaimTable.LeaseKind.UNKNOWN,
                                token.filter(this::isTicket).isPresent()),
                        token.isPresent())
                .table(doubts(key, lease, isHeartbeat, readings));
    }

    /** Says why a setting may be wrong: the statements do not show it, or another reading has as much evidence. */
    private Map<String, String> doubts(
            List<String> key, String lease, boolean isHeartbeat, List<ClaimCandidate> readings) {
        Map<String, String> doubts = new HashMap<>();
        for (String column : key) {
            // An entity's own statements use its key.
            if (table.all().stream()
                    .noneMatch(each -> each.isOfEntity() || each.tested().anyMatch(column::equals))) {
                doubts.put("keyColumns", "no statement is seen to select a job by " + column);
            }
        }
        if (!best.hasLease()) {
            doubts.put("leaseColumn", "no statement tests the age of a held job");
        } else if (!claim.assigns(lease)) {
            doubts.put("leaseColumn", "the claim is not seen to store it");
        } else if (isHeartbeat && !claim.stores(lease, StoredValue.Kind.NOW)) {
            doubts.put("leaseKind", "remove it if the claim stores a time in the future");
        }
        for (ClaimCandidate other : readings) {
            if (other.evidence() < best.evidence()) {
                continue;
            }
            if (other.hasLease() && !other.lease().equals(lease)) {
                doubts.put("leaseColumn", "it may be " + other.lease());
            }
            if (other.hasStatus() && !other.status().equals(best.status())) {
                doubts.put("statusColumn", "it may be " + other.status());
            } else if (!held().containsAll(other.held())) {
                doubts.put("claimedStatuses", "a job may be held in " + String.join(" or ", other.held()));
            }
        }
        return doubts;
    }

    /** Whether a statement makes the same move as the best claim. */
    private boolean claims(SurveyedStatement other, List<String> key) {
        ClaimCandidate same = new ClaimCandidate(table, other, best.status(), best.lease());
        if (other.equals(claim)) {
            return true;
        } else if (releases(other) || same.isRelease()) {
            return false;
        } else if (other.isQuery() || !same.held().equals(best.held())) {
            return other.changesRow()
                    && other.fills(best.lease())
                    && other.tests(best.lease(), ColumnTest.Kind.LESS)
                    && !other.assigns(best.status())
                    && !same.isOfHolder();
        } else if (other.kind() == SurveyedStatement.Kind.INSERT) {
            // The first claim of a lock stores all that a takeover does. An enqueued job has no holder yet.
            return best.hasStatus()
                    || (other.fills(best.lease())
                            && claim.assigned()
                                    .filter(column ->
                                            !key.contains(column) && claim.stores(column, StoredValue.Kind.UNKNOWN))
                                    .allMatch(other::fills));
        }
        // A renewal leaves the holder as it is.
        return !same.isOfHolder()
                && claim.assigned().filter(ColumnNames.HOLDER).allMatch(other::assigns)
                && (other.fills(best.lease()) || !claim.fills(best.lease()))
                && (same.takesWaiting()
                        || same.takesFreeLease()
                        || (best.hasStatus()
                                && best.hasLease()
                                && other.accepted(best.status()).isEmpty()
                                && !table.order().follows(other, List.of(claim), List.of())));
    }

    /** A job is also held in the statuses to which its worker moves it, if a reaper waits for its lease there. */
    private List<String> held() {
        Stream<String> later = best.takeovers().stream()
                .flatMap(each -> each.accepted(best.status()).stream())
                .distinct()
                .filter(status -> table.changes().stream()
                        .filter(move -> move.value(best.status()).constants().contains(status)
                                && !releases(move)
                                && isAfterClaim(move))
                        .anyMatch(move -> table.changes().stream().anyMatch(next -> worksOn(next, move, status))));
        return Stream.concat(best.held().stream(), later).distinct().toList();
    }

    /** Whether a worker runs {@code next} on a job to which it has given a status. After a retry, it runs nothing. */
    private boolean worksOn(SurveyedStatement next, SurveyedStatement move, String status) {
        if (next.testsAge(best.lease()) || !isAfterClaim(next)) {
            return false;
        }
        boolean requiresIt = next.accepted(best.status()).contains(status);
        boolean follows =
                !next.equals(move) && table.order().followsWithoutFailure(next, List.of(move), List.of(claim));
        // A claim names both the statuses that wait and those that expire.
        boolean mayWait = table.withChoosing(claim)
                .anyMatch(each -> each.accepted(best.status()).contains(status));
        return requiresIt
                ? follows || !claim.accepted(best.status()).contains(status)
                : follows && !mayWait && next.mayFind(best.status(), List.of(status));
    }

    private boolean isAfterClaim(SurveyedStatement move) {
        return !move.equals(claim) && table.order().follows(move, List.of(claim), List.of());
    }

    private boolean releases(SurveyedStatement move) {
        return claim.assigned().anyMatch(column -> move.clears(column) && claim.fills(column));
    }

    /** A version that each write raises identifies no claim, if a ticket beside it does. */
    private boolean staysDuringClaim(String column) {
        return table.changes().stream().anyMatch(each -> each.compares(column) && !each.fills(column));
    }

    private boolean isToken(String column) {
        boolean isNamed = ColumnNames.EPOCH.or(ColumnNames.TICKET).test(column);
        // Many tables count their attempts. That count is an epoch only if a statement compares it, and none resets it.
        boolean isUsed = comparisons(column) > 0
                || (isNamed && ColumnNames.LEASE.test(column))
                || column.matches(".*(epoch|fenc).*");
        return switch (claim.value(column).kind()) {
            case RANDOM -> isUsed || isNamed || ColumnNames.HOLDER.test(column);
            case INCREMENT ->
                isUsed && table.changes().stream().noneMatch(each -> each.stores(column, StoredValue.Kind.CONSTANT));
            case UNKNOWN -> isUsed && isNamed;
            default -> false;
        };
    }

    private boolean isTicket(String column) {
        return claim.stores(column, StoredValue.Kind.RANDOM)
                || (claim.stores(column, StoredValue.Kind.UNKNOWN) && !ColumnNames.EPOCH.test(column));
    }

    private long comparisons(String column) {
        return table.changes().stream()
                .filter(each -> !each.equals(claim) && table.withChoosing(each).anyMatch(test -> test.compares(column)))
                .count();
    }
}
