package dev.fencing.sqlrules.survey;

import dev.fencing.sql.tables.ClaimTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * One reading of a table: a statement claims a row, by storing a held status, a lease or both.
 *
 * @param status the column, or {@link ClaimTable#NONE}
 * @param lease the column, or {@link ClaimTable#NONE}
 * @param held the status in which the claim leaves its row
 */
record ClaimCandidate(TableStatements table, SurveyedStatement claim, String status, String lease, List<String> held) {

    ClaimCandidate(TableStatements table, SurveyedStatement claim, String status, String lease) {
        this(table, claim, status, lease, claim.value(status).constants());
    }

    boolean hasStatus() {
        return !status.equals(ClaimTable.NONE);
    }

    boolean hasLease() {
        return !lease.equals(ClaimTable.NONE);
    }

    /** If a row is inserted as held, its takeover requires that status and does not store it again. */
    ClaimCandidate withStatusOfInsert() {
        List<String> marks = claim.assigned()
                .filter(ColumnNames.HOLDER.or(ColumnNames.TICKET).or(ColumnNames.EPOCH))
                .toList();
        if (hasStatus() || marks.isEmpty() || claim.tests(lease, ColumnTest.Kind.IS_NULL)) {
            return this;
        }
        return table.all().stream()
                .filter(each -> each.kind() == SurveyedStatement.Kind.INSERT
                        && each.fills(lease)
                        && marks.stream().anyMatch(each::fills))
                .flatMap(insert -> insert.assigned()
                        .filter(column -> insert.stores(column, StoredValue.Kind.CONSTANT)
                                && insert.value(column).constants().equals(claim.accepted(column))))
                .filter(column -> table.changes().stream().anyMatch(each -> each.assigns(column)))
                .findFirst()
                .map(column -> new ClaimCandidate(table, claim, column, lease, claim.accepted(column)))
                .orElse(this);
    }

    /** Whether the statement gives a row up: it clears the holder, or lets an expiry pass at once. */
    boolean isRelease() {
        List<String> marks = claim.assigned()
                .filter(ColumnNames.HOLDER.or(ColumnNames.TICKET))
                .toList();
        if (!marks.isEmpty()) {
            // A claim may clear some other token, but nothing compares that.
            return marks.stream().allMatch(claim::clears)
                    && marks.stream().anyMatch(ColumnNames.HOLDER.or(table::isMark));
        }
        return !hasStatus()
                && claim.stores(lease, StoredValue.Kind.NOW)
                && !claim.testsAge(lease)
                && table.changes().stream().anyMatch(each -> each.stores(lease, StoredValue.Kind.LATER));
    }

    /** Whether a row is taken, and then ended by its holder or taken over. */
    boolean isPlausible() {
        if (isRelease()) {
            return false;
        } else if (!hasLease()) {
            return claim.changesRow() && ((hasStatus() && startsWork()) || leasesToHolder());
        } else if ((!hasStatus() && !claim.fills(lease)) || takeovers().isEmpty() || isOfHolder()) {
            return false;
        }
        boolean isNamed = ColumnNames.LEASE.test(lease);
        if (!hasStatus()) {
            boolean hasHolder = claim.assigned()
                    .filter(ColumnNames.HOLDER)
                    .anyMatch(column -> claim.fills(column)
                            && (isNamed
                                    || claim.testsAge(lease)
                                    || table.choosing(claim).stream()
                                            .anyMatch(each ->
                                                    each.testsAge(lease) && each.tests(column, ColumnTest.Kind.IS_NULL))
                                    || ends().findAny().isPresent()));
            if (claim.kind() == SurveyedStatement.Kind.INSERT) {
                // The time of a next attempt is only ever put off, whereas a lock is given back.
                boolean isGivenBack = ends().anyMatch(each -> !each.stores(lease, StoredValue.Kind.LATER));
                return (isNamed
                                || hasHolder
                                || (isGivenBack && !table.order().jobs(claim).isEmpty()))
                        && isEnded();
            }
            // A login also tests and sets locked_until, but in a request, and for no holder.
            boolean isOfLogin =
                    table.order().jobs(claim).isEmpty() && table.order().isOfRequest(claim);
            boolean storesTime =
                    claim.stores(lease, StoredValue.Kind.NOW) || claim.stores(lease, StoredValue.Kind.LATER);
            return takesFreeLease()
                    && !leavesExpiringStatus()
                    && (hasHolder || isEndedWithToken() || (!isOfLogin && (isNamed || (storesTime && isEnded()))));
        }
        // An order is inserted with its deadline, and an expiry that nothing stores is that of a joined table.
        if (claim.changesRow()
                ? ColumnNames.EXPIRY.test(lease) && table.all().stream().noneMatch(each -> each.assigns(lease))
                : claim.assigns(lease) && !isNamed && !claim.stores(lease, StoredValue.Kind.NOW)) {
            return false;
        }
        return isEnded()
                || (claim.changesRow()
                        && claim.fills(lease)
                        && (isEndedWithToken()
                                || (takesFreeLease() && claim.accepted(status).containsAll(held()))
                                || (isNamed
                                        && (!lease.contains("lock")
                                                || (takesWaiting()
                                                        && !table.order()
                                                                .jobs(claim)
                                                                .isEmpty())))));
    }

    /** Whether more than a status and a due date point to a claim. Orders and subscriptions have those too. */
    boolean showsLease() {
        if (ColumnNames.LEASE.test(lease)
                || isEndedWithToken()
                || claim.assigned().filter(claim::fills).anyMatch(ColumnNames.LEASE.or(ColumnNames.HOLDER))) {
            return true;
        }
        // A request that activates a row says when it is due next, and starts no work on it.
        boolean setsDueDate = hasStatus()
                && ColumnNames.EXPIRY.test(lease)
                && !claim.testsAge(lease)
                && table.changes().stream()
                        .anyMatch(each -> each.value(status).constants().equals(held)
                                && table.order().isOnlyOfRequests(each));
        return hasLease() && !setsDueDate && !isRetention();
    }

    /** Whether old rows are only removed or archived, after some code has marked them as outdated. */
    private boolean isRetention() {
        if (!hasStatus() || !claim.changesRow() || claim.testsAge(lease)) {
            return false;
        }
        List<String> waiting = table.withChoosing(claim)
                .flatMap(each -> each.accepted(status).stream())
                .toList();
        List<SurveyedStatement> takeovers = takeovers();
        // Only a reaper lets a row be claimed again.
        if (table.changes().stream()
                .anyMatch(write ->
                        storesAny(write, waiting) && table.withChoosing(write).anyMatch(takeovers::contains))) {
            return false;
        }
        // What follows an insert is about the new row, and returning a row to where it was finishes no work.
        List<SurveyedStatement> between = new ArrayList<>(takeovers);
        table.all().stream()
                .filter(each -> each.kind() == SurveyedStatement.Kind.INSERT)
                .forEach(between::add);
        List<SurveyedStatement> work = ends().filter(each -> !storesAny(each, waiting) && follows(each, claim, between))
                .toList();
        // A reaper looks only for rows that are in progress, and not for those in their last status.
        List<SurveyedStatement> last = work.stream()
                .filter(each ->
                        work.stream().noneMatch(next -> !next.equals(each) && follows(next, each, List.of(claim))))
                .toList();
        return work.isEmpty()
                || takeovers.stream()
                        .allMatch(takeover -> last.stream().anyMatch(end -> storesAny(end, takeover.accepted(status))));
    }

    private boolean storesAny(SurveyedStatement write, List<String> statuses) {
        return !Collections.disjoint(write.value(status).constants(), statuses);
    }

    private boolean follows(SurveyedStatement later, SurveyedStatement earlier, List<SurveyedStatement> between) {
        return table.order().followsWithoutFailure(later, List.of(earlier), between);
    }

    /** Counts the signs of a claim. A retry also stores a status and a time that another statement waits for. */
    long evidence() {
        return Stream.of(
                        hasStatus(),
                        !hasLease()
                                && claim.assigned().anyMatch(column -> claim.stores(column, StoredValue.Kind.LATER)),
                        claim.fills(lease),
                        takesWaiting(),
                        takesFreeLease(),
                        isEnded(),
                        isEndedWithToken(),
                        ColumnNames.LEASE.test(lease),
                        takeovers().stream()
                                .anyMatch(each ->
                                        hasStatus() && each.accepted(status).equals(held())),
                        ends().anyMatch(each -> each.stores(lease, StoredValue.Kind.NULL)),
                        ends().anyMatch(each ->
                                hasStatus() && each.accepted(status).equals(held())))
                .filter(sign -> sign)
                .count();
    }

    /** Returns the statements that free or take a held row by its age, and the queries that choose one for that. */
    List<SurveyedStatement> takeovers() {
        return table.all().stream()
                .filter(each -> each.testsAge(lease)
                        && (each.mayFind(status, held()) || each.tests(lease, ColumnTest.Kind.ALTERNATIVE)))
                // Many rows are inserted with a deadline, and Java compares times for many reasons.
                .filter(each -> (claim.changesRow()
                                && (each.tests(lease, ColumnTest.Kind.LESS)
                                        || each.equals(claim)
                                        || ColumnNames.LEASE.test(lease)))
                        || (claim.changesRow() ? each.mentioned(status) : each.accepted(status)).containsAll(held()))
                // Purging finished jobs frees none.
                .filter(each -> each.kind() != SurveyedStatement.Kind.DELETE || !hasStatus() || !claim.changesRow())
                // A trigger or the ORM can set updated_at, but then the reaper must ask for the held status.
                .filter(each -> claim.fills(lease)
                        || (!claim.assigns(lease) && each.mentioned(status).containsAll(held())))
                .filter(each -> each.isQuery()
                        ? table.changes().stream()
                                .anyMatch(write -> changesClaim(write)
                                        && table.choosing(write).contains(each))
                        : changesClaim(each))
                .toList();
    }

    /** Without a takeover, only background work or an epoch tells a job from any other row with a status. */
    private boolean startsWork() {
        List<SurveyedStatement> ends = ends().filter(each ->
                        !claim.accepted(status).containsAll(each.value(status).constants())
                                || each.value(status).constants().isEmpty())
                .toList();
        if (ends.isEmpty()
                || table.all().stream()
                        .anyMatch(each -> each.kind() == SurveyedStatement.Kind.INSERT
                                && each.value(status).constants().equals(held()))) {
            return false;
        }
        boolean isProtocol = waits(claim)
                && ends.stream().anyMatch(each -> each.accepted(status).equals(held()));
        if (isProtocol && isEndedWithToken()) {
            return true;
        }
        if (!isProtocol && held.stream().allMatch(ColumnNames.FINAL_STATUS)) {
            return false;
        }
        // A poll asks for any waiting row, and not for those of one customer or order.
        return !table.order().jobs(claim).isEmpty()
                && (isProtocol
                        || withPolls()
                                .anyMatch(each -> waits(each)
                                        && (each.isQuery() || each.skipsLocked())
                                        && each.tested().noneMatch(each::isGiven)))
                && ends.stream()
                        // A status that requests also end, such as that of a free seat, is not held by a worker.
                        .filter(each -> !table.order().isOfRequest(each))
                        .anyMatch(each -> table.order().followsWithoutFailure(each, List.of(claim), List.of()));
    }

    /**
     * Whether it stores an expiry and a holder that another statement compares or clears. The takeover may be out of
     * view.
     */
    private boolean leasesToHolder() {
        return claim.assigned()
                        .anyMatch(column -> ColumnNames.LEASE.test(column)
                                && ColumnNames.EXPIRY.test(column)
                                && claim.fills(column))
                && claim.assigned()
                        .filter(ColumnNames.HOLDER.or(ColumnNames.TICKET))
                        .anyMatch(column -> claim.fills(column)
                                && !claim.compares(column)
                                && table.changes().stream()
                                        .anyMatch(each ->
                                                each.compares(column) || each.stores(column, StoredValue.Kind.NULL)));
    }

    /**
     * Whether it stores the status that an earlier claim waits for, as a retry does. A claim after its reaper does so
     * too, but it asks for a waiting row, and needs no failure.
     */
    boolean givesBackTo(ClaimCandidate earlier) {
        return hasStatus()
                && status.equals(earlier.status())
                && !held.equals(earlier.held())
                && table.withChoosing(earlier.claim())
                        .anyMatch(each -> each.accepted(status).containsAll(held))
                && ((!takesWaiting() && !earlier.claim().testsAge(lease))
                        || !table.order().followsWithoutFailure(claim, List.of(earlier.claim()), List.of()));
    }

    /**
     * Whether it only makes a row wait for another claim, which tests that status itself, and whose reaper returns rows
     * to it. A timer that offers old waiting rows again looks like a reaper too.
     */
    boolean onlyQueuesFor(ClaimCandidate other) {
        boolean isTakenByOther = hasStatus()
                && status.equals(other.status())
                && claim.accepted(status).isEmpty()
                && other.claim().accepted(status).containsAll(held)
                && other.waits(other.claim());
        if (!isTakenByOther) {
            return false;
        }
        List<SurveyedStatement> reapers = other.takeovers();
        return table.changes().stream()
                .anyMatch(write -> storesAny(write, held)
                        && table.withChoosing(write)
                                .anyMatch(each -> reapers.contains(each)
                                        && each.accepted(status).equals(other.held())));
    }

    /** A claim that tests the status again belongs to its poll even if other rows are changed in between. */
    private Stream<SurveyedStatement> withPolls() {
        if (!waits(claim)) {
            return table.withChoosing(claim);
        }
        return table.all().stream()
                .filter(each -> each.equals(claim)
                        || (each.isQuery() && table.order().follows(claim, List.of(each), List.of())));
    }

    private boolean waits(SurveyedStatement statement) {
        return !statement.accepted(status).isEmpty()
                && !statement.accepted(status).containsAll(held());
    }

    /** A reaper may also touch the lease, but it moves the row out of the statuses that expire. */
    private boolean leavesExpiringStatus() {
        return takeovers().stream()
                .anyMatch(each -> each.tested()
                        .anyMatch(column -> claim.stores(column, StoredValue.Kind.CONSTANT)
                                && !each.mayFind(column, claim.value(column).constants())));
    }

    boolean takesWaiting() {
        return hasStatus()
                && table.withChoosing(claim)
                        .flatMap(each -> each.mentioned(status).stream())
                        .anyMatch(each -> !held().contains(each));
    }

    boolean takesFreeLease() {
        return claim.fills(lease)
                && table.withChoosing(claim)
                        .anyMatch(each -> each.testsAge(lease)
                                || each.tests(lease, ColumnTest.Kind.IS_NULL)
                                || claim.assigned()
                                        .anyMatch(column ->
                                                each.tests(column, ColumnTest.Kind.IS_NULL) && claim.fills(column)));
    }

    /** A renewal or release compares what a claim has stored, and does not store it again. */
    boolean isOfHolder() {
        return claim.tested()
                .anyMatch(column -> !column.equals(status)
                        && claim.tests(column, ColumnTest.Kind.EQUALS)
                        && !claim.fills(column)
                        && table.isMark(column)
                        && claim.compares(column)
                        && table.changes().stream()
                                .anyMatch(
                                        other -> other.fills(column) && other.fills(lease) && !other.compares(column)));
    }

    /** Returns the statements that can end the claim before it expires. */
    Stream<SurveyedStatement> ends() {
        return table.changes().stream()
                .filter(each -> !each.equals(claim)
                        && changesClaim(each)
                        && !each.tests(lease, ColumnTest.Kind.LESS)
                        && !each.isPurge()
                        && each.mayFind(status, held()))
                .filter(each -> !hasStatus()
                        || each.kind() == SurveyedStatement.Kind.DELETE
                        || (each.assigns(status)
                                && !each.value(status).constants().equals(held())));
    }

    boolean isEnded() {
        List<SurveyedStatement> others = takeovers();
        return ends().anyMatch(each -> table.order().followsWithoutFailure(each, List.of(claim), others));
    }

    private boolean isEndedWithToken() {
        return claim.assigned()
                .filter(column -> !column.equals(status) && table.isMark(column) && !claim.compares(column))
                .anyMatch(column -> ends().anyMatch(each -> each.compares(column) && !each.fills(column))
                        && (claim.stores(column, StoredValue.Kind.INCREMENT)
                                || (hasLease() && claim.stores(column, StoredValue.Kind.RANDOM))
                                || (ColumnNames.LEASE.test(column) && claim.fills(column))));
    }

    private boolean changesClaim(SurveyedStatement write) {
        return write.kind() == SurveyedStatement.Kind.DELETE || write.assigns(status) || write.assigns(lease);
    }
}
